import { CannotRunError } from "@receipts/command-line/context.ts";
import type { RelayReport } from "@receipts/formats/ledger/relay.ts";
import { encodeRelay } from "@receipts/formats/ledger/relay.ts";
import { checkTransactionIds, rebaseOutbox } from "../delivery/outbox.ts";
import { relayRound } from "../delivery/relay.ts";
import { formatForeignIdsProblem, formatRelayReport } from "../report/relay-text.ts";
import type { Database } from "../store/database.ts";
import type { LedgerCommandContext } from "./context.ts";
import { withLedgerMode } from "./open-ledger.ts";
import type { LocationFlags } from "./open-location.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, requireLocation } from "./output.ts";

type RelayOptions = LocationFlags &
  OutputOptions & { readonly follow: boolean; readonly every: number; readonly batch: number };

/**
 * Runs `evenly relay`: delivers the events in the outbox and, with `--follow`, those that arrive later. Returns exit
 * code 1 if an event could not be applied and was parked, because that needs an operator's attention.
 */
export async function relayCommand(
  context: LedgerCommandContext,
  options: RelayOptions,
): Promise<number> {
  const location = requireLocation(context, options);
  const report = await withLedgerMode("create", context, location, async (database) => {
    const transactionIdCheck = await checkTransactionIds(database);
    if (!transactionIdCheck.ok)
      throw new CannotRunError(formatForeignIdsProblem(transactionIdCheck.error));
    return relayAll(context, database, options);
  });
  emitReport(context, { text: formatRelayReport(report), json: encodeRelay(report) }, options);
  return report.parked === 0 ? 0 : 1;
}

async function relayAll(
  context: LedgerCommandContext,
  database: Database,
  { follow, every: pollIntervalMs, batch: batchSize }: RelayOptions,
): Promise<RelayReport> {
  // `known` counts the events that had already been delivered.
  let totals = { read: 0, applied: 0, known: 0, waiting: 0, parked: 0 };
  for (;;) {
    const round = await relayRound(database, { idsAndClock: context.idsAndClock, size: batchSize });
    totals = {
      read: totals.read + round.read,
      applied: totals.applied + round.applied,
      known: totals.known + round.known,
      waiting: round.waiting,
      parked: totals.parked + round.parked,
    };
    context.progress(`delivered ${totals.read} events`);
    if (round.read === batchSize) continue;
    if (!follow || !(await context.pause(pollIntervalMs)))
      return { schema: "evenly.relay/1", ...totals };
  }
}

/**
 * Runs `evenly relay rebase`, which resumes delivery after the database was restored from a dump. Only the ledger's
 * owner may run it.
 */
export async function rebaseCommand(
  context: LedgerCommandContext,
  options: LocationFlags,
): Promise<number> {
  const location = requireLocation(context, options);
  const epoch = await withLedgerMode("change", context, location, (database) =>
    rebaseOutbox(database, "rebased onto the transaction ids of this cluster"),
  );
  context.out(`the outbox is in epoch ${epoch}: the next relay run delivers the pending events\n`);
  return 0;
}
