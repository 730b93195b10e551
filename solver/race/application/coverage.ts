import { changesOf } from "../explore/changes.ts";
import { columnKey, type Varying } from "../explore/varying.ts";
import type { Judge } from "../race-level.ts";
import { statusesNote } from "../report/notes.ts";
import type { RanOrder, TakenTurn } from "../run/run-order.ts";
import type { Schema } from "../run/schema.ts";
import type { Ended } from "../run/side.ts";
import { type ApplicationCall, statusOf } from "./callers.ts";

/** What the calls did in the orders that ran. A request that is rejected in all of them proves nothing. */
export type Coverage = {
  readonly watched: (judge: Judge) => Judge;
  /** Returns why a pass would mean nothing. */
  readonly emptiness: () => string | undefined;
  /** Returns whether an order has run to its end. */
  readonly hasRun: () => boolean;
  /** Lists the statuses of each call. */
  readonly note: () => string;
};

export function watchCoverage(calls: readonly ApplicationCall[]): Coverage {
  const ends = calls.map(() => new Set<string>());
  const succeeded = new Set<number>();
  let hasWritten = false;
  const record = ({ ended, turns }: RanOrder) => {
    for (const [who, end] of ended.entries()) {
      if (end !== undefined) ends[who]?.add(wordsOf(end));
      if (end?.ok === true && statusOf(end.returned) < 400) succeeded.add(who);
    }
    hasWritten ||= turns.some(writes);
  };
  const note = () => {
    const lists = calls.map(
      ({ name }, who) => `${name}: ${[...(ends[who] ?? [])].sort().join(", ")}`,
    );
    return `${statusesNote} ${lists.join("; ")}.`;
  };
  return {
    watched: (judge) => (ran) => {
      record(ran);
      return judge(ran);
    },
    emptiness: () => {
      const failing = calls.find((_, who) => !succeeded.has(who));
      if (failing !== undefined) {
        return `${failing.name} fails in every interleaving, so nothing was tested. It last ended with ${failing.lastEnd()}`;
      }
      if (hasWritten) return undefined;
      return `No call changes a table in any interleaving, so nothing was tested. Check that the requests are authenticated and valid. ${note()}`;
    },
    hasRun: () => ends.some(({ size }) => size > 0),
    note,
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
function writes({ answers, seen }: TakenTurn): boolean {
  const tag = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) [1-9]/;
  const { before = [], after = [] } = seen?.committed ?? {};
  return (
    answers.some(([, answer]) => "done" in answer && tag.test(answer.done)) ||
    after.some(
      (rows, at) =>
        rows !== before[at] && Object.values(changesOf(before[at], rows)).flat().length > 0,
    )
  );
}

function wordsOf(end: Ended): string {
  if (!end.ok) return end.thrown instanceof Error ? end.thrown.message : String(end.thrown);
  const status = statusOf(end.returned);
  return status === 0 ? "exit code 0" : `HTTP ${status}`;
}
