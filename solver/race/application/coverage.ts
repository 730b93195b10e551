import { changesOf } from "../explore/changes.ts";
import { columnKey, type Varying } from "../explore/varying.ts";
import type { Judge } from "../race-level.ts";
import type { RanOrder, TakenTurn } from "../run/run-order.ts";
import type { Schema } from "../run/schema.ts";
import type { Ended } from "../run/side.ts";
import { type ApplicationCall, statusOf } from "./callers.ts";

/** What the calls did in the orders that ran. A request that is rejected in all of them proves nothing. */
export type Coverage = {
  readonly watched: (judge: Judge) => Judge;
  /** Returns why a pass would mean nothing. */
  readonly emptiness: () => string | undefined;
  /** Names the calls that never wrote. Some APIs reject a request with the status 200. */
  readonly notes: () => readonly string[];
};

export function watchCoverage(calls: readonly ApplicationCall[]): Coverage {
  const seen = calls.map((call) => ({ call, statuses: new Set<number>(), hasWritten: false }));
  const record = ({ ended, turns }: RanOrder) => {
    for (const [who, each] of seen.entries()) {
      const end = ended[who];
      if (end?.ok === true) each.statuses.add(statusOf(end.returned));
      each.hasWritten ||= turns.some((turn) => writes(turn, who));
    }
  };
  return {
    watched: (judge) => (ran) => {
      record(ran);
      return judge(ran);
    },
    emptiness: () => {
      // A redirect without a write is how a login page rejects a request.
      const { call } =
        seen.find(({ statuses, hasWritten }) =>
          [...statuses].every((status) => status >= (hasWritten ? 400 : 300)),
        ) ?? {};
      if (call !== undefined) {
        return `${call.name} fails or is redirected in every interleaving, so nothing was tested. It last ended with ${call.lastEnd()}`;
      }
      if (seen.some(({ hasWritten }) => hasWritten)) return undefined;
      return `No call writes to a table in any interleaving, so nothing was tested. ${calls[0]?.name} last ended with ${calls[0]?.lastEnd()}`;
    },
    notes: () =>
      seen.flatMap(({ call, hasWritten }) =>
        hasWritten
          ? []
          : `${call.name} wrote to no table in any interleaving. If it should, check that its request is accepted.`,
      ),
  };
}

/** Names the columns that the default rule does not compare because they vary, apart from serial ids. */
export function maskedColumnsNote(
  { tables, numbered }: Schema,
  { columns }: Varying,
): readonly string[] {
  const names = tables.flatMap(({ name, oid, numbers, columns: own }) =>
    own.flatMap((column, at) => {
      const key = columnKey(oid, numbers[at] ?? 0);
      return columns.has(key) && !numbered.has(key) ? `${name}.${column}` : [];
    }),
  );
  if (names.length === 0) return [];
  return [
    `These columns differ between runs, and were not compared with serial orders: ${names.join(", ")}.`,
  ];
}

/** A command tag shows a write that changes no value, and the rows show one that a function makes. */
function writes({ answers, seen }: TakenTurn, who: number): boolean {
  const tag = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) [1-9]/;
  const { before = [], after = [] } = seen?.committed ?? {};
  const own = answers.filter(([whose]) => whose === who);
  return (
    own.some(([, answer]) => "done" in answer && tag.test(answer.done)) ||
    (own.length > 0 &&
      after.some(
        (rows, at) =>
          rows !== before[at] && Object.values(changesOf(before[at], rows)).flat().length > 0,
      ))
  );
}

/** Returns how a call ended, such as `HTTP 409` or `exit code 0`. */
export function statusText(end: Ended): string {
  if (!end.ok) return end.thrown instanceof Error ? end.thrown.message : String(end.thrown);
  const status = statusOf(end.returned);
  return status === 0 ? "exit code 0" : `HTTP ${status}`;
}
