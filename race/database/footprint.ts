import type { StatementKind } from "../sql/describe.ts";
import type { Hazard, Hazards } from "../sql/hazards.ts";
import type { ServerLock, SessionProbe } from "./locks.ts";
import { noRowAccess, type RowFootprint } from "./row-access.ts";
import type { RaceSchema } from "./schema.ts";

/**
 * What one participant accessed in a step: the relations that a statement touched, including through functions,
 * triggers and foreign keys, or the relations that the end of a transaction unlocked. An autocommit statement has both
 * a `statement` and an `end` access set. The access sets of a step form its footprint.
 */
export type AccessSet = {
  readonly participantIndex: number;
  readonly kind: "statement" | "end" | "nothing";
  /** Whether the step's effects are not known for certain. Such a step is never reordered with another one. */
  readonly dependsOnAll: boolean;
  readonly mayBeSerializable: boolean;
  /** Whether it began a transaction, which fixes the value of `now()`. */
  readonly startsTransaction: boolean;
  readonly readsClock: boolean;
  /** Whether the step takes a new snapshot, and therefore sees the latest commits. */
  readonly takesSnapshot: boolean;
  /** Whether that snapshot is still used after this step. */
  readonly keepsSnapshot: boolean;
  /** Whether it joined or reordered the queue for a lock. */
  readonly affectsLockQueue: boolean;
  /** Whether it acquired or released a transaction id, which other participants can observe. */
  readonly changesTransactionIds: boolean;
  /** Whether its transaction has written anything so far. */
  readonly hasWritten: boolean;
  /**
   * Relation oids. `reads` includes `writes`, which includes `exclusiveLocks`, the relations that are also locked
   * against readers.
   */
  readonly reads: ReadonlySet<number>;
  readonly writes: ReadonlySet<number>;
  readonly exclusiveLocks: ReadonlySet<number>;
  /** The tables in `reads` whose rows were locked at most for a foreign key check. They are not in `writes`. */
  readonly keyShareLocks: ReadonlySet<number>;
  /**
   * The log tables (whose row order does not matter) that the step only inserted into, and their sequences. They are
   * not in the other sets.
   */
  readonly appends: ReadonlySet<number>;
  /** The relations that a finished statement wrote itself. After a wait, `writes` has those of its whole transaction. */
  readonly ownWrites?: ReadonlySet<number>;
  /** The rows that it accessed in some of these relations. In the others, it may have accessed any row. */
  readonly rows?: RowFootprint | undefined;
};

/** The observations of one session in a step. */
export type SessionObservation = {
  readonly participantIndex: number;
  readonly kind: StatementKind;
  /** The hazards of the statement's text: its possible effects that locks do not show. */
  readonly hazards: Hazards;
  readonly outcome: "succeeded" | "failed" | "waits";
  /** Whether the statement was sent in an earlier step, and waited. */
  readonly isResumed: boolean;
  readonly startsTransaction: boolean;
  /** Whether the transaction ended with the statement. */
  readonly endsTransaction: boolean;
  /** Whether an earlier statement of the transaction was opaque, meaning that its effects are unknown. */
  readonly wasOpaque: boolean;
  /** The session's locks before and after the step. */
  readonly before: readonly ServerLock[];
  readonly after: readonly ServerLock[];
  /**
   * The session's own report of its locks and activity counters before (`baseline`) and after (`probe`) the statement,
   * where one could be taken.
   */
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
    startsTransaction: false,
    readsClock: false,
    takesSnapshot: false,
    keepsSnapshot: false,
    affectsLockQueue: false,
    changesTransactionIds: false,
    hasWritten: false,
    reads: noRelations,
    writes: noRelations,
    exclusiveLocks: noRelations,
    keyShareLocks: noRelations,
    appends: noRelations,
  };
}

/** Returns a session's footprint in a step, and the hazards of the code that it may have run. */
export function computeFootprint(
  observation: SessionObservation,
  schema: RaceSchema,
): { readonly accessSets: readonly AccessSet[]; readonly hazards: Hazards } {
  const { participantIndex, kind, endsTransaction, before, after, baseline, probe } = observation;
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
      hazards: new Set([...hazards, ...schema.code.combined]),
    };
  }
  const level = (probe ?? baseline)?.level;
  const baseAccess: AccessSet = {
    ...createEmptyAccessSet(participantIndex, false),
    mayBeSerializable: level === undefined || level === "serializable",
    // For an autocommit statement, the start time matters only if the statement itself reads it.
    startsTransaction:
      observation.startsTransaction && !(endsTransaction && !hazards.has("start time")),
    changesTransactionIds: hasChanged(toTransactionIdKey),
    hasWritten: lockedRelations.writes.size > 0,
  };
  const { reads, writes, exclusiveLocks } = lockedRelations;
  const end: AccessSet = { ...baseAccess, kind: "end", reads, writes, exclusiveLocks };
  const commitAccessSets = [...getDeferredKeyChecks(baseAccess, lockedRelations, schema), end];
  if (kind === "end") return { accessSets: commitAccessSets, hazards };
  if (kind !== "query")
    return { accessSets: [{ ...baseAccess, affectsLockQueue: kind === "release" }], hazards };
  const statement = {
    ...baseAccess,
    ...getStatementAccess({ ...observation, hazards }, lockedRelations, schema),
  };
  return { accessSets: endsTransaction ? [statement, ...commitAccessSets] : [statement], hazards };
}

/**
 * Returns one access set for the queries with which a commit may check deferred foreign keys, or none if there are no
 * such checks.
 */
function getDeferredKeyChecks(
  baseAccess: AccessSet,
  lockedRelations: LockedRelations,
  { deferredKeys }: RaceSchema,
): readonly AccessSet[] {
  const reads = new Set([...lockedRelations.changes].flatMap((oid) => deferredKeys.get(oid) ?? []));
  if (reads.size === 0) return [];
  const rows = new Map([...reads].map((oid) => [oid, { ...noRowAccess, checksKeys: true }]));
  return [
    { ...baseAccess, kind: "statement", takesSnapshot: true, reads, keyShareLocks: reads, rows },
  ];
}

/** Returns whether a footprint is unknown, because locks were released unobserved or code other than the statement ran. */
function isFootprintUnknown(
  observation: SessionObservation,
  lockedRelations: LockedRelations,
  { tablesWithDeferredChecks }: RaceSchema,
): boolean {
  const { kind, outcome, endsTransaction, probe, wasOpaque } = observation;
  if (lockedRelations.hasUnknownObjects || outcome === "failed") return true;
  // An autocommit query that waits after its probe is waiting in a deferred check.
  if (outcome === "waits") return kind !== "query" || probe !== undefined;
  if (kind === "query" && probe === undefined) return true;
  return (
    endsTransaction && (wasOpaque || intersects(lockedRelations.writes, tablesWithDeferredChecks))
  );
}

function getStatementAccess(
  observation: SessionObservation,
  lockedRelations: LockedRelations,
  schema: RaceSchema,
): Partial<AccessSet> {
  const { outcome, isResumed, endsTransaction, baseline, probe } = observation;
  const { reads, writes, exclusiveLocks } = lockedRelations;
  const level = (probe ?? baseline)?.level;
  const hasOneSnapshot = level === "repeatable read" || level === "serializable";
  const waits = outcome === "waits";
  const touched = getTouchedRelations(observation, lockedRelations, schema);
  return {
    // A wait also depends on the locks that the transaction already has, through the deadlock check.
    ...(waits || isResumed ? { reads, writes, exclusiveLocks } : touched),
    ownWrites: touched.writes,
    kind: "statement",
    readsClock: observation.hazards.has("clock"),
    takesSnapshot: !hasOneSnapshot || baseline === undefined,
    keepsSnapshot: waits || (hasOneSnapshot && baseline === undefined && !endsTransaction),
    affectsLockQueue: waits,
  };
}

export function intersects(one: ReadonlySet<number>, other: ReadonlySet<number>): boolean {
  for (const oid of one) if (other.has(oid)) return true;
  return false;
}

/** The relations that a transaction has locked so far, or waits for. */
type LockedRelations = Pick<AccessSet, "reads" | "writes" | "exclusiveLocks"> & {
  /** Whether the transaction holds more than a read lock on an object that the setup did not create. */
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
    exclusiveLocks: getOwnerOids(
      relationLocks.filter(({ mode }) => mode === "AccessExclusiveLock"),
    ),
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
  if (kind === "session-only" || kind === "release") return hazards;
  const isTime = (hazard: Hazard) => hazard === "clock" || hazard === "start time";
  return new Set([
    ...hazards,
    ...code.onAnyStatement,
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
): Pick<AccessSet, "reads" | "writes" | "exclusiveLocks" | "keyShareLocks" | "appends"> {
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
    keyShareLocks: new Set([...narrow(lockedRelations.writes)].filter((oid) => !writes.has(oid))),
    exclusiveLocks: narrow(lockedRelations.exclusiveLocks),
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
