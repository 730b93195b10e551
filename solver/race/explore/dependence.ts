import { meet, type Part } from "../run/footprint.ts";

/** The facts about a race that decide which turns depend on each other. */
export type Strictness = {
  /** Whether its code reads transaction ids or snapshots, which reveal the order of first writes. */
  readonly areIdsRead: boolean;
  /** Whether its code reads `now()`, which reveals the order in which transactions began. */
  readonly areStartsRead: boolean;
};

/** Returns whether swapping two adjacent turns may change the outcome; true when in doubt. */
export function isDependent(
  one: readonly Part[],
  other: readonly Part[],
  strictness: Strictness,
): boolean {
  const isAlone = (part: Part) => part.isAlone || (strictness.areIdsRead && part.movesId);
  const isTimed = (part: Part) => part.readsClock || (strictness.areStartsRead && part.starts);
  return one.some((part) =>
    other.some(
      (against) =>
        part.side === against.side ||
        isAlone(part) ||
        isAlone(against) ||
        (isTimed(part) && isTimed(against)) ||
        // The order of waits decides who is resumed first, and who completes a deadlock.
        (part.queues && against.queues) ||
        clash(part, against) ||
        clash(against, part),
    ),
  );
}

/** Returns whether `one` can affect `other` through locks or rows. */
function clash(one: Part, other: Part): boolean {
  if (one.what === "nothing" || other.what === "nothing") return false;
  // Serialization failures depend on all earlier reads and on the order of commits, whatever the tables.
  const areSerializable = one.mayBeSerializable && other.mayBeSerializable;
  if (areSerializable && (one.what === "end" || one.hasWritten)) return true;
  return clashOnTables(one, other);
}

function clashOnTables(one: Part, other: Part): boolean {
  // Without deferred checks, two ends only release locks and publish their writes.
  if (one.what === "end" && other.what === "end") return false;
  if (meet(one.excludes, other.reads) || meet(one.excludes, other.appends)) return true;
  if (other.what === "end") return false;
  if (meet(one.writes, other.writes) || meet(one.writes, other.shares)) return true;
  if (one.what === "statement") return meet(one.writes, other.appends);
  if (one.writes.size > 0 && other.keepsSnapshot) return true;
  return other.takesSnapshot && meet(one.writes, other.reads);
}
