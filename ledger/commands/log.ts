import { encodeBalanceExplanation, encodeLog } from "@receipts/formats/ledger/log.ts";
import type { WhyQuery } from "../input-types.ts";
import { explainBalance, readLog } from "../operations/explain-balance.ts";
import { formatBalanceExplanations, formatLog } from "../report/log-text.ts";
import type { LedgerCommandContext } from "./context.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import type { OutputOptions } from "./output.ts";
import { emitReport, requireLedger, unwrapOrThrow } from "./output.ts";

type LogOptions = LedgerOptions & OutputOptions & { readonly group?: string | undefined };

/** Runs `evenly log`: lists the entries, newest first. */
export async function logCommand(
  context: LedgerCommandContext,
  options: LogOptions,
): Promise<number> {
  const location = requireLedger(context, options);
  const logs = unwrapOrThrow(
    await withLedger(context, location, (database) => readLog(database, options)),
  );
  const groups = logs.map(({ group, groupName, entries }) => ({
    group,
    name: groupName,
    entries: entries.map(({ number, date, text, parts, undoes, undoneBy, stands }) => ({
      number,
      date,
      text,
      parts: parts.map(({ text: _, ...part }) => part),
      undoes,
      undoneBy,
      stands,
    })),
  }));
  const json = encodeLog({ schema: "evenly.log/1", groups });
  emitReport(context, { text: formatLog(logs), json }, options);
  return 0;
}

/** Runs `evenly why MEMBER`: lists the entries that make up each of the member's balances. */
export async function whyCommand(
  context: LedgerCommandContext,
  options: LogOptions & WhyQuery,
): Promise<number> {
  const location = requireLedger(context, options);
  const explanations = unwrapOrThrow(
    await withLedger(context, location, (database) => explainBalance(database, options)),
  );
  const balances = explanations.map(({ text: _, parts, ...explanation }) => ({
    ...explanation,
    parts: [...parts],
  }));
  const json = encodeBalanceExplanation({ schema: "evenly.why/1", balances });
  emitReport(context, { text: formatBalanceExplanations(explanations), json }, options);
  return 0;
}
