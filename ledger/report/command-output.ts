import type { ApplyReport } from "@receipts/formats/ledger/application.ts";
import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import type { RebuildReport } from "@receipts/formats/ledger/rebuild.ts";
import {
  loadWidthMeasure,
  padToWidth,
  type WidthMeasure,
} from "@receipts/formats/text/align-text.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import type { ApplyResult } from "../delivery/apply.ts";
import type { BalanceChange } from "../import-export/balance-changes.ts";
import { compareNames } from "../messages/name-order.ts";
import { formatLedgerProblem, formatMoney } from "../messages/problem-messages.ts";
import type { NameLookup } from "../reads/names.ts";

/** Converts the outcomes to an `evenly.application/1` document. */
export function toApplicationsDocument(applyResults: readonly ApplyResult[]): ApplyReport {
  return {
    schema: "evenly.application/1",
    events: applyResults.map((applyResult) => {
      const { event, tag: outcome } = applyResult;
      const problem = getProblem(applyResult);
      return {
        event: event.id,
        type: event.type,
        outcome,
        journals: applyResult.tag === "applied" ? [...applyResult.journals] : [],
        problem:
          problem === undefined
            ? null
            : { code: problem.code, message: formatLedgerProblem(problem) },
      };
    }),
  };
}

function getProblem(
  applyResult: ApplyResult,
): Parameters<typeof formatLedgerProblem>[0] | undefined {
  switch (applyResult.tag) {
    case "applied":
      return undefined;
    case "parked":
      return applyResult.reason;
    case "refused":
      return applyResult.problem;
  }
}

export function formatApplications({ events }: ApplyReport): string {
  const lines = events.map((each) => {
    const { event, type, outcome, journals, problem } = each;
    if (problem !== null) return `${outcome}  ${type} ${event}: ${problem.message}`;
    const keys = journals.map(({ key }) => key).join(", ");
    return `${isDuplicate(each) ? "known  " : "applied"}  ${type} ${event}: ${keys}`;
  });
  const countOutcome = (outcome: string) =>
    events.filter((each) => each.outcome === outcome).length;
  const duplicateCount = events.filter(isDuplicate).length;
  const duplicateSuffix = duplicateCount === 0 ? "" : `, ${duplicateCount} known`;
  return [
    ...lines,
    `${countOutcome("applied") - duplicateCount} applied${duplicateSuffix}, ${countOutcome("parked")} parked, ${countOutcome("refused")} refused`,
    "",
  ].join("\n");
}

/** Returns whether the event was a duplicate: all its journals already existed. */
function isDuplicate({ outcome, journals }: ApplyReport["events"][number]): boolean {
  return outcome === "applied" && journals.every(({ replayed }) => replayed);
}

export function formatRebuild({ groups, rows, changed }: RebuildReport, names: NameLookup): string {
  const lines = changed.map(({ group, member, currency, before, after }) => {
    const memberLabel = `${names.member(member)} in ${names.group(group)}`;
    const formatBalance = (amount: bigint | null) =>
      amount === null ? `no ${currency} balance` : formatMoney(amount, currency);
    return before === after
      ? `  ${memberLabel}: ${formatBalance(after)}, last journal corrected`
      : `  ${memberLabel}: ${formatBalance(before)} became ${formatBalance(after)}`;
  });
  return [
    `rebuilt ${rows} balances of ${formatCount(groups, "group")}: ${changed.length} changed`,
    ...lines,
    "",
  ].join("\n");
}

/** Lists each group's balances by currency, and then by name. */
export async function formatBalances({
  asOf,
  recordedUntil,
  groups,
}: Pick<Balances, "asOf" | "recordedUntil" | "groups">): Promise<string> {
  const measure = await loadWidthMeasure(
    groups.flatMap(({ balances }) => balances.map(({ name }) => name ?? "")),
  );
  const lines = groups.flatMap(({ group, name, balances }) => [
    name ?? group,
    ...alignColumns(
      balances
        .map((balance) => ({ ...balance, name: balance.name ?? balance.member }))
        .sort((a, b) => compareNames(a.currency, b.currency) || compareNames(a.name, b.name))
        .map((balance) => [balance.name, formatMoney(balance.minor, balance.currency)]),
      measure,
    ).map((line) => `  ${line}`),
  ]);
  const heading = [
    ...(asOf === null ? [] : [`at the end of ${asOf}`]),
    ...(recordedUntil === null ? [] : [`as recorded at ${recordedUntil}`]),
  ];
  return [...heading, ...(lines.length === 0 ? ["no balances"] : lines), ""].join("\n");
}

/** Lists the balances that a dry run predicts, as in `Ann  0.00 EUR -> 417.00 EUR`. */
export async function formatBalanceChanges(
  changes: readonly BalanceChange[],
): Promise<readonly string[]> {
  if (changes.length === 0) return [];
  const afterWidth = Math.max(
    ...changes.map(({ after, currency }) => formatMoney(after, currency).length),
  );
  const lines = alignColumns(
    changes.map(({ name, currency, before, after }) => [
      name,
      `${formatMoney(before, currency)} -> ${formatMoney(after, currency).padStart(afterWidth)}`,
    ]),
    await loadWidthMeasure(changes.map(({ name }) => name)),
  );
  return ["balances before and after the import:", ...lines.map((line) => `  ${line}`)];
}

export function formatFeed({ groups }: Feed): string {
  const lines = groups.flatMap(({ group, name, entries }) => [
    name ?? group,
    ...entries.map(({ date, text }) => `  ${date}  ${text}`),
  ]);
  return [...lines, ""].join("\n");
}

/** Aligns names to the left, amounts to the right. */
function alignColumns(
  rows: readonly (readonly [string, string])[],
  measure: WidthMeasure,
): readonly string[] {
  const nameWidth = Math.max(0, ...rows.map(([name]) => measure(name)));
  const amountWidth = Math.max(0, ...rows.map(([, amount]) => amount.length));
  return rows.map(
    ([name, amount]) => `${padToWidth(name, nameWidth, measure)}  ${amount.padStart(amountWidth)}`,
  );
}
