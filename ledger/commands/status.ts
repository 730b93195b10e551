import { encodeStatus } from "@receipts/formats/ledger/status.ts";
import { checkTransactionIds } from "../delivery/epochs.ts";
import { readOutboxOrder } from "../delivery/order.ts";
import { readStatus } from "../reads/status.ts";
import {
  formatForeignIdsProblem,
  formatRelayStatus,
  formerOrderWarning,
} from "../report/relay-text.ts";
import type { LedgerCommandContext } from "./context.ts";
import { withLedger } from "./open-ledger.ts";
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
  const { status, idCheck, order } = await withLedger(context, location, async (database) => ({
    status: await readStatus(database),
    idCheck: await checkTransactionIds(database),
    order: await database.transaction("snapshot", readOutboxOrder),
  }));
  emitReport(context, { text: formatRelayStatus(status), json: encodeStatus(status) }, options);
  if (!order.hasPositions) context.error(`warning: ${formerOrderWarning}\n`);
  if (!idCheck.ok) context.error(`${formatForeignIdsProblem(idCheck.error)}\n`);
  return !idCheck.ok || (status.oldestMs ?? 0) > options.alertAfter || status.parked > 0 ? 1 : 0;
}
