import type { Hazard, Hazards } from "./hazards.ts";
import type { ServerLock, SessionProbe } from "./locks.ts";
import type { RaceSchema } from "./schema.ts";
import type { StatementKind } from "./sql-text.ts";

/**
 * What one participant did in a step: the relations that a statement touched, including through functions, triggers
 * and foreign keys, or the relations that the end of a transaction unlocked. An autocommit statement has one access
 * set of each kind.
 */
export type AccessSet = {
  readonly participantIndex: number;
  readonly kind: "statement" | "end" | "nothing";
  /** Whether its effects are not known for certain. Such a step is never swapped. */
  readonly dependsOnAll: boolean;
  readonly mayBeSerializable: boolean;
  /** Whether it began a transaction, which fixes the value of `now()`. */
  readonly starts: boolean;
  readonly readsClock: boolean;
  /** Whether it sees the latest commits, and whether that snapshot is still used after this step. */
  readonly takesSnapshot: boolean;
  readonly keepsSnapshot: boolean;
  /** Whether it joined or reordered the queue for a lock. */
  readonly queues: boolean;
  /** Whether it acquired or released a transaction id, which other participants can observe. */
  readonly movesId: boolean;
  /** Whether its transaction has written anything so far. */
  readonly hasWritten: boolean;
  /**
   * Relation oids. `reads` includes `writes`, which includes `excludes`, the relations that are also locked against
   * readers.
   */
  readonly reads: ReadonlySet<number>;
  readonly writes: ReadonlySet<number>;
  readonly excludes: ReadonlySet<number>;
  /** The tables in `reads` whose rows were locked at most for a foreign key check. They are not in `writes`. */
  readonly shares: ReadonlySet<number>;
  /** The log tables that it only inserted into, and their sequences. They are not among the other sets. */
  readonly appends: ReadonlySet<number>;
};

/** The observations of one session in a step. */
export type SessionObservation = {
  readonly participantIndex: number;
  readonly kind: StatementKind;
  /** The hazards of the statement's text. */
  readonly hazards: Hazards;
  readonly outcome: "answered" | "refused" | "waits";
  /** Whether the statement was sent in an earlier step, and waited. */
  readonly isResumed: boolean;
  readonly starts: boolean;
  /** Whether the transaction ended with the statement. */
  readonly ends: boolean;
  /** Whether an earlier statement of the transaction was opaque. */
  readonly wasOpaque: boolean;
  /** The session's locks before and after the step. */
  readonly before: readonly ServerLock[];
  readonly after: readonly ServerLock[];
  /** The transaction's probes before and after the statement, where they could be taken. */
  readonly baseline: SessionProbe | undefined;
  readonly probe: SessionProbe | undefined;
};

const noRelations: ReadonlySet<number> = new Set();

/** Returns an access set that touches nothing, or that depends on everything. */
export function createEmptyAccessSet(participantIndex: number, dependsOnAll: boolean): AccessSet {
  return {
    participantIndex,
    kind: "nothing",
    dependsOnAll,
    mayBeSerializable: true,
    starts: false,
    readsClock: false,
    takesSnapshot: false,
    keepsSnapshot: false,
    queues: false,
    movesId: false,
    hasWritten: false,
    reads: noRelations,
    writes: noRelations,
    excludes: noRelations,
    shares: noRelations,
    appends: noRelations,
  };
}

/** Returns a session's footprint in a step, and the hazards of the code that it may have run. */
export function computeFootprint(
  observation: SessionObservation,
  schema: RaceSchema,
): { readonly accessSets: readonly AccessSet[]; readonly hazards: Hazards } {
  const { participantIndex, kind, ends, before, after, baseline, probe } = observation;
  const locks = kind === "end" ? before : (probe?.locks ?? after);
  const lockedRelations = getLockedRelations(locks, schema);
  const hazards = collectHazards(observation, lockedRelations, schema);
  const hasChanged = (toKey: (locks: readonly ServerLock[]) => string) =>
    toKey(before) !== toKey(locks) || toKey(locks) !== toKey(after);
  if (
    hazards.has("opaque") ||
    hasChanged(toAdvisoryLockKey) ||
    isFootprintUnknown(observation, lockedRelations, schema)
  ) {
    // Its locks may not show the tables that it touched.
    return {
      accessSets: [createEmptyAccessSet(participantIndex, true)],
      hazards: new Set([...hazards, ...schema.code.anywhere]),
    };
  }
  const level = (probe ?? baseline)?.level;
  const baseAccess: AccessSet = {
    ...createEmptyAccessSet(participantIndex, false),
    mayBeSerializable: level === undefined || level === "serializable",
    // For an autocommit statement, the start time matters only if the statement itself reads it.
    starts: observation.starts && !(ends && !hazards.has("start time")),
    movesId: hasChanged(toTransactionIdKey),
    hasWritten: lockedRelations.writes.size > 0,
  };
  const { reads, writes, excludes } = lockedRelations;
  const end: AccessSet = { ...baseAccess, kind: "end", reads, writes, excludes };
  const commitAccessSets = [...getDeferredKeyChecks(baseAccess, lockedRelations, schema), end];
  if (kind === "end") return { accessSets: commitAccessSets, hazards };
  if (kind !== "query")
    return { accessSets: [{ ...baseAccess, queues: kind === "release" }], hazards };
  const statement = {
    ...baseAccess,
    ...getStatementAccess({ ...observation, hazards }, lockedRelations, schema),
  };
  return { accessSets: ends ? [statement, ...commitAccessSets] : [statement], hazards };
}

/** Returns the queries with which a commit may check deferred foreign keys, as one statement. */
function getDeferredKeyChecks(
  baseAccess: AccessSet,
  lockedRelations: LockedRelations,
  { deferredKeys }: RaceSchema,
): readonly AccessSet[] {
  const reads = new Set([...lockedRelations.changes].flatMap((oid) => deferredKeys.get(oid) ?? []));
  if (reads.size === 0) return [];
  return [{ ...baseAccess, kind: "statement", takesSnapshot: true, reads, shares: reads }];
}

/** Returns whether a footprint is unknown, because locks were released unobserved or code other than the statement ran. */
function isFootprintUnknown(
  observation: SessionObservation,
  lockedRelations: LockedRelations,
  { tablesWithDeferredChecks }: RaceSchema,
): boolean {
  const { kind, outcome, ends, probe, wasOpaque } = observation;
  if (lockedRelations.hasUnknownObjects || outcome === "refused") return true;
  // An autocommit query that waits after its probe is waiting in a deferred check.
  if (outcome === "waits") return kind !== "query" || probe !== undefined;
  if (kind === "query" && probe === undefined) return true;
  return ends && (wasOpaque || intersects(lockedRelations.writes, tablesWithDeferredChecks));
}

function getStatementAccess(
  observation: SessionObservation,
  lockedRelations: LockedRelations,
  schema: RaceSchema,
): Partial<AccessSet> {
  const { outcome, isResumed, ends, baseline, probe } = observation;
  const { reads, writes, excludes } = lockedRelations;
  const level = (probe ?? baseline)?.level;
  const hasOneSnapshot = level === "repeatable read" || level === "serializable";
  const waits = outcome === "waits";
  return {
    // A wait also depends on the locks that the transaction already has, through the deadlock check.
    ...(waits || isResumed
      ? { reads, writes, excludes }
      : getTouchedRelations(observation, lockedRelations, schema)),
    kind: "statement",
    readsClock: observation.hazards.has("clock"),
    takesSnapshot: !hasOneSnapshot || baseline === undefined,
    keepsSnapshot: waits || (hasOneSnapshot && baseline === undefined && !ends),
    queues: waits,
  };
}

export function intersects(one: ReadonlySet<number>, other: ReadonlySet<number>): boolean {
  for (const oid of one) if (other.has(oid)) return true;
  return false;
}

/** The relations that a transaction has locked so far, or waits for. */
type LockedRelations = Pick<AccessSet, "reads" | "writes" | "excludes"> & {
  /** Whether it has locked, for more than reading, an object that the setup did not create. */
  readonly hasUnknownObjects: boolean;
  /** The relations in `writes` that it may have changed, as opposed to only locking their rows. */
  readonly changes: ReadonlySet<number>;
};

function getLockedRelations(
  locks: readonly ServerLock[],
  { relations }: RaceSchema,
): LockedRelations {
  // Skip the predicate locks of serializable transactions.
  const relationLocks = locks
    .filter(({ kind, mode }) => (kind === "relation" || kind === "object") && mode !== "SIReadLock")
    .map(({ mode, relation }) => ({ mode, ...relations.get(relation ?? 0) }));
  const getOwnerOids = (subset: typeof relationLocks) =>
    new Set(subset.flatMap(({ owner }) => owner ?? []));
  // Sequences are not transactional, so even reading one conflicts with an uncommitted write.
  const writeLocks = relationLocks.filter(
    ({ mode, kind }) => mode !== "AccessShareLock" || kind === "S",
  );
  return {
    reads: getOwnerOids(relationLocks),
    writes: getOwnerOids(writeLocks),
    changes: getOwnerOids(writeLocks.filter(({ mode }) => mode !== "RowShareLock")),
    excludes: getOwnerOids(relationLocks.filter(({ mode }) => mode === "AccessExclusiveLock")),
    hasUnknownObjects:
      writeLocks.some(({ kind }) => kind === undefined) ||
      relationLocks.some(({ kind }) => kind === "f"),
  };
}

/**
 * Collects a statement's hazards. A trigger can run without a trace in the counters, so this includes every relation
 * that the transaction has locked.
 */
function collectHazards(
  { kind, hazards }: SessionObservation,
  lockedRelations: LockedRelations,
  { code, logs }: RaceSchema,
): Hazards {
  if (kind === "quiet" || kind === "release") return hazards;
  const isTime = (hazard: Hazard) => hazard === "clock" || hazard === "start time";
  return new Set([
    ...hazards,
    ...code.always,
    ...[...lockedRelations.reads].flatMap((oid) => [...(code.onRead.get(oid) ?? [])]),
    ...[...lockedRelations.writes].flatMap((oid) =>
      [...(code.onWrite.get(oid) ?? [])].filter((hazard) => !(logs.has(oid) && isTime(hazard))),
    ),
  ]);
}

/**
 * Narrows a transaction's relations to those of its last statement: the ones with a new lock, and the ones whose
 * activity counters moved.
 */
function getTouchedRelations(
  { baseline, probe, hazards }: SessionObservation,
  lockedRelations: LockedRelations,
  { relations, logs }: RaceSchema,
): Pick<AccessSet, "reads" | "writes" | "excludes" | "shares" | "appends"> {
  const [touched, scanned] = [new Set<number>(), new Set<number>()];
  for (const lock of probe?.locks ?? []) {
    const owner = relations.get(lock.relation ?? 0)?.owner;
    if (owner === undefined || lock.kind !== "relation" || lock.mode === "SIReadLock") continue;
    const earlier = baseline?.locks.find(({ name }) => name === lock.name);
    if (earlier?.activity !== lock.activity) touched.add(owner);
    const isOtherLock = earlier === undefined && lock.mode !== "RowExclusiveLock";
    if (isOtherLock || (earlier?.scans ?? 0) !== lock.scans) scanned.add(owner);
  }
  const appends = new Set([...touched].filter((oid) => logs.has(oid) && !scanned.has(oid)));
  const narrow = (oids: ReadonlySet<number>) =>
    new Set([...oids].filter((oid) => touched.has(oid) && !appends.has(oid)));
  const writes = narrow(
    hazards.has("row locks") ? lockedRelations.writes : lockedRelations.changes,
  );
  return {
    reads: narrow(lockedRelations.reads),
    writes,
    shares: new Set([...narrow(lockedRelations.writes)].filter((oid) => !writes.has(oid))),
    excludes: narrow(lockedRelations.excludes),
    appends,
  };
}

function toAdvisoryLockKey(locks: readonly ServerLock[]): string {
  const advisory = locks.filter(({ kind }) => kind === "advisory");
  return advisory
    .map(({ name, isGranted }) => `${name} ${isGranted}`)
    .sort()
    .join();
}

/**
 * Returns the number of transaction id locks, as a key. A transaction and each of its subtransactions lock their own
 * ids.
 */
function toTransactionIdKey(locks: readonly ServerLock[]): string {
  const idLocks = locks.filter(
    ({ kind, mode }) => kind === "transactionid" && mode === "ExclusiveLock",
  );
  return String(idLocks.length);
}
