import type { Applications } from "@receipts/formats/ledger/application.ts";
import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { Feed } from "@receipts/formats/ledger/feed.ts";
import type { Rebuild } from "@receipts/formats/ledger/rebuild.ts";
import type { Application } from "../delivery/apply.ts";
import type { Names } from "../reads/names.ts";
import { amountText, inWords } from "./words.ts";

/** Converts the outcomes to an `evenly.application/1` document. */
export function applicationsOf(applications: readonly Application[]): Applications {
  return {
    schema: "evenly.application/1",
    events: applications.map((application) => {
      const { event, tag: outcome } = application;
      const problem = problemOf(application);
      return {
        event: event.id,
        type: event.type,
        outcome,
        journals: application.tag === "applied" ? [...application.journals] : [],
        problem: problem === undefined ? null : { code: problem.code, message: inWords(problem) },
      };
    }),
  };
}

function problemOf(application: Application): Parameters<typeof inWords>[0] | undefined {
  switch (application.tag) {
    case "applied":
      return undefined;
    case "parked":
      return application.reason;
    case "refused":
      return application.problem;
  }
}

export function applicationsText({ events }: Applications): string {
  const lines = events.map((each) => {
    const { event, type, outcome, journals, problem } = each;
    if (problem !== null) return `${outcome}  ${type} ${event}: ${problem.message}`;
    const keys = journals.map(({ key }) => key).join(", ");
    return `${isKnown(each) ? "known  " : "applied"}  ${type} ${event}: ${keys}`;
  });
  const set = (outcome: string) => events.filter((each) => each.outcome === outcome).length;
  const known = events.filter(isKnown).length;
  const before = known === 0 ? "" : `, ${known} known`;
  return [
    ...lines,
    `${set("applied") - known} applied${before}, ${set("parked")} parked, ${set("refused")} refused`,
    "",
  ].join("\n");
}

/** Returns whether the event added no new journal. */
function isKnown({ outcome, journals }: Applications["events"][number]): boolean {
  return outcome === "applied" && journals.every(({ replayed }) => replayed);
}

export function rebuildText({ groups, rows, changed }: Rebuild, names: Names): string {
  const lines = changed.map(({ group, member, currency, before, after }) => {
    const who = `${names.member(member)} in ${names.group(group)}`;
    const text = (amount: bigint | null) =>
      amount === null ? `no ${currency} balance` : amountText(amount, currency);
    return before === after
      ? `  ${who}: ${text(after)}, last journal corrected`
      : `  ${who}: ${text(before)} became ${text(after)}`;
  });
  return [
    `rebuilt ${rows} balances of ${groups} ${groups === 1 ? "group" : "groups"}: ${changed.length} changed`,
    ...lines,
    "",
  ].join("\n");
}

export function balancesText({ asOf, recordedUntil, groups }: Balances): string {
  const lines = groups.flatMap(({ group, name, balances }) => [
    name ?? group,
    ...columns(
      balances.map((balance) => [
        balance.name ?? balance.member,
        amountText(balance.minor, balance.currency),
      ]),
    ).map((line) => `  ${line}`),
  ]);
  const heading = [
    ...(asOf === null ? [] : [`at the end of ${asOf}`]),
    ...(recordedUntil === null ? [] : [`as recorded at ${recordedUntil}`]),
  ];
  return [...heading, ...(lines.length === 0 ? ["no balances"] : lines), ""].join("\n");
}

export function feedText({ groups }: Feed): string {
  const lines = groups.flatMap(({ group, name, entries }) => [
    name ?? group,
    ...entries.map(({ date, text }) => `  ${date}  ${text}`),
  ]);
  return [...lines, ""].join("\n");
}

/** Aligns names to the left, amounts to the right. */
function columns(rows: readonly (readonly [string, string])[]): readonly string[] {
  const width = (column: 0 | 1) => Math.max(0, ...rows.map((row) => [...row[column]].length));
  return rows.map(([left, right]) => {
    const gap = width(0) - [...left].length;
    return `${left}${" ".repeat(gap)}  ${right.padStart(width(1))}`;
  });
}
