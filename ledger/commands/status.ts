import { encodeStatus } from "@receipts/formats/ledger/status.ts";
import { checkTransactionIds } from "../delivery/epochs.ts";
import { readStatus } from "../reads/status.ts";
import { formatForeignIdsProblem, formatRelayStatus } from "../report/relay-text.ts";
import type { LedgerCommandContext } from "./context.ts";
import { assertWritable, withLedger } from "./open-ledger.ts";
import type { LocationFlags } from "./open-location.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, requireLocation } from "./output.ts";

/**
 * Runs `evenly status`. Returns exit code 1 if the oldest undelivered event is older than `--alert-after`, if an
 * event is parked (it could not be applied and was set aside), or if a move has stopped the relay or a consumer.
 */
export async function statusCommand(
  context: LedgerCommandContext,
  options: LocationFlags & OutputOptions & { readonly alertAfter: number },
): Promise<number> {
  const location = requireLocation(context, options);
  const { status, idCheck } = await withLedger(context, location, async (database) => {
    await assertWritable(database);
    return { status: await readStatus(database), idCheck: await checkTransactionIds(database) };
  });
  emitReport(context, { text: formatRelayStatus(status), json: encodeStatus(status) }, options);
  if (!idCheck.ok) context.error(`${formatForeignIdsProblem(idCheck.error)}\n`);
  return !idCheck.ok || (status.oldestMs ?? 0) > options.alertAfter || status.parked > 0 ? 1 : 0;
}
