import { type AccessSet, intersects } from "../database/footprint.ts";
import { conflictsOnRows, type RowKnowledge } from "./row-dependence.ts";

/** The facts about a race that decide which steps depend on each other. */
export type DependenceStrictness = {
  /**
   * Whether the code under test reads transaction ids or snapshots, which reveal the order in which transactions first
   * wrote.
   */
  readonly areIdsRead: boolean;
  /** Whether the code under test reads `now()`, which reveals the order in which transactions began. */
  readonly areStartsRead: boolean;
  /** The log tables in which a call may delete or update rows. An insert can wait for such a transaction to end. */
  readonly changedLogs: ReadonlySet<number>;
  /** Decides whether steps that access different rows of a table are independent. */
  readonly rows: RowKnowledge;
  /** If set, such steps still depend on each other until the exploration has taken this many runs. */
  readonly tableRuns?: number | undefined;
};

/** Returns whether swapping two adjacent steps may change the outcome. Returns true when in doubt. */
export function isDependent(
  one: readonly AccessSet[],
  other: readonly AccessSet[],
  strictness: DependenceStrictness,
): boolean {
  const dependsOnAll = (access: AccessSet) =>
    access.dependsOnAll || (strictness.areIdsRead && access.changesTransactionIds);
  const dependsOnTime = (access: AccessSet) =>
    access.readsClock || (strictness.areStartsRead && access.startsTransaction);
  return one.some((access) =>
    other.some(
      (otherAccess) =>
        access.participantIndex === otherAccess.participantIndex ||
        dependsOnAll(access) ||
        dependsOnAll(otherAccess) ||
        (dependsOnTime(access) && dependsOnTime(otherAccess)) ||
        // The order of waits decides which session resumes first, and which one completes a deadlock.
        (access.affectsLockQueue && otherAccess.affectsLockQueue) ||
        conflicts(access, otherAccess, strictness) ||
        conflicts(otherAccess, access, strictness),
    ),
  );
}

/** Returns whether `one` can affect `other` through locks or rows. */
function conflicts(one: AccessSet, other: AccessSet, strictness: DependenceStrictness): boolean {
  if (one.kind === "nothing" || other.kind === "nothing") return false;
  // Serialization failures depend on all earlier reads and on the order of commits, whatever the tables.
  const areSerializable = one.mayBeSerializable && other.mayBeSerializable;
  if (areSerializable && (one.kind === "end" || one.hasWritten)) return true;
  return conflictsOnTables(one, other, strictness);
}

function conflictsOnTables(
  one: AccessSet,
  other: AccessSet,
  { changedLogs, rows, tableRuns }: DependenceStrictness,
): boolean {
  // Without deferred checks, two transaction ends only release locks and publish their writes.
  if (one.kind === "end" && other.kind === "end") return false;
  if (intersects(one.exclusiveLocks, other.reads) || intersects(one.exclusiveLocks, other.appends))
    return true;
  if (other.kind === "end") return false;
  const isEnd = one.kind === "end";
  if (isEnd ? one.writes.size > 0 && other.keepsSnapshot : intersects(one.writes, other.appends))
    return true;
  if ([...changedLogs].some((oid) => one.writes.has(oid) && other.appends.has(oid))) return true;
  const shared = [...one.writes].filter(
    (oid) =>
      other.writes.has(oid) ||
      other.keyShareLocks.has(oid) ||
      (isEnd && other.takesSnapshot && other.reads.has(oid)),
  );
  if (shared.length === 0) return false;
  if (!rows.isUsable || shared.some((oid) => conflictsOnRows(one, other, oid, rows))) return true;
  rows.hasHelped = true;
  return tableRuns !== undefined;
}
