import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import type { Part } from "../run/footprint.ts";

/** The facts about a race that decide which turns depend on each other. */
export type Strictness = {
  readonly level: RaceLevel["level"];
  /** Whether its code reads transaction ids or snapshots, which reveal the order of first writes. */
  readonly areIdsRead: boolean;
};

/** Returns whether swapping two adjacent turns may change the outcome; true when in doubt. */
export function isDependent(
  one: readonly Part[],
  other: readonly Part[],
  strictness: Strictness,
): boolean {
  return one.some((part) =>
    other.some((against) => part.side === against.side || clash(part, against, strictness)),
  );
}

function clash(one: Part, other: Part, { level, areIdsRead }: Strictness): boolean {
  if ([one, other].some((part) => part.isAlone || (areIdsRead && part.movesId))) return true;
  const isEnd = one.what === "end" || other.what === "end";
  if (level === "serializable") return isEnd || one.writes.size > 0 || other.writes.size > 0;
  // Without deferred checks, two ends only release locks and publish their writes.
  if (one.what === "end" && other.what === "end") return false;
  if (meet(one.excludes, other.reads) || meet(other.excludes, one.reads)) return true;
  if (!isEnd) return meet(one.writes, other.writes);
  const [end, statement] = one.what === "end" ? [one, other] : [other, one];
  if (end.writes.size === 0) return false;
  if (level === "read committed") return meet(end.writes, statement.reads);
  return statement.isFirst || meet(end.writes, statement.writes);
}

function meet(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  return [...one].some((name) => other.has(name));
}
