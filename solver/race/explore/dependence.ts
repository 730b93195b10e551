import { type AccessSet, intersects } from "../run/footprint.ts";

/** The facts about a race that decide which steps depend on each other. */
export type DependenceStrictness = {
  /**
   * Whether the code under test reads transaction ids or snapshots, which reveal the order in which transactions first
   * wrote.
   */
  readonly areIdsRead: boolean;
  /** Whether the code under test reads `now()`, which reveals the order in which transactions began. */
  readonly areStartsRead: boolean;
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
        conflicts(access, otherAccess) ||
        conflicts(otherAccess, access),
    ),
  );
}

/** Returns whether `one` can affect `other` through locks or rows. */
function conflicts(one: AccessSet, other: AccessSet): boolean {
  if (one.kind === "nothing" || other.kind === "nothing") return false;
  // Serialization failures depend on all earlier reads and on the order of commits, whatever the tables.
  const areSerializable = one.mayBeSerializable && other.mayBeSerializable;
  if (areSerializable && (one.kind === "end" || one.hasWritten)) return true;
  return conflictsOnTables(one, other);
}

function conflictsOnTables(one: AccessSet, other: AccessSet): boolean {
  // Without deferred checks, two transaction ends only release locks and publish their writes.
  if (one.kind === "end" && other.kind === "end") return false;
  if (intersects(one.exclusiveLocks, other.reads) || intersects(one.exclusiveLocks, other.appends))
    return true;
  if (other.kind === "end") return false;
  if (intersects(one.writes, other.writes) || intersects(one.writes, other.keyShareLocks))
    return true;
  if (one.kind === "statement") return intersects(one.writes, other.appends);
  if (one.writes.size > 0 && other.keepsSnapshot) return true;
  return other.takesSnapshot && intersects(one.writes, other.reads);
}
