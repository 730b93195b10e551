import type { Hazard, Hazards } from "./hazards.ts";
import type { Lock, Probe } from "./locks.ts";
import type { Schema } from "./schema.ts";
import type { TextKind } from "./sql-text.ts";

/**
 * What one side did in a turn: the relations that a statement touched, also through functions, triggers and
 * foreign keys, or those that the end of a transaction unlocked. An autocommit statement has one of each.
 */
export type Part = {
  readonly side: number;
  readonly what: "statement" | "end" | "nothing";
  /** Whether its effects are not known for certain. Such a turn is never swapped. */
  readonly isAlone: boolean;
  readonly mayBeSerializable: boolean;
  /** Whether it began a transaction, which fixes the value of `now()`. */
  readonly starts: boolean;
  readonly readsClock: boolean;
  /** Whether it sees the latest commits, and whether that snapshot is still used after this turn. */
  readonly takesSnapshot: boolean;
  readonly keepsSnapshot: boolean;
  /** Whether it joined or reordered the queue for a lock. */
  readonly queues: boolean;
  /** Whether it acquired or released a transaction id, which other sides can observe. */
  readonly movesId: boolean;
  /** Whether its transaction has written anything so far. */
  readonly hasWritten: boolean;
  /** Oids. `reads` includes `writes`, which includes `excludes`: the relations locked against readers too. */
  readonly reads: ReadonlySet<number>;
  readonly writes: ReadonlySet<number>;
  readonly excludes: ReadonlySet<number>;
  /** The tables in `reads` whose rows it locked at most for a foreign key. They are not among `writes`. */
  readonly shares: ReadonlySet<number>;
  /** The log tables that it only inserted into, and their sequences. They are not among the other sets. */
  readonly appends: ReadonlySet<number>;
};

/** The observations of one session in a turn. */
export type Observed = {
  readonly side: number;
  readonly kind: TextKind;
  /** The hazards of the statement's text. */
  readonly hazards: Hazards;
  readonly outcome: "answered" | "refused" | "waits";
  /** Whether the statement was sent in an earlier turn, and waited. */
  readonly isResumed: boolean;
  readonly starts: boolean;
  /** Whether the transaction ended with the statement. */
  readonly ends: boolean;
  /** Whether an earlier statement of the transaction was opaque. */
  readonly wasOpaque: boolean;
  /** The session's locks before and after the turn. */
  readonly before: readonly Lock[];
  readonly after: readonly Lock[];
  /** The transaction's probes before and after the statement, where they could be taken. */
  readonly baseline: Probe | undefined;
  readonly probe: Probe | undefined;
};

const none: ReadonlySet<number> = new Set();

/** Returns a part that touches nothing, or that depends on everything. */
export function emptyPart(side: number, isAlone: boolean): Part {
  return {
    side,
    what: "nothing",
    isAlone,
    mayBeSerializable: true,
    starts: false,
    readsClock: false,
    takesSnapshot: false,
    keepsSnapshot: false,
    queues: false,
    movesId: false,
    hasWritten: false,
    reads: none,
    writes: none,
    excludes: none,
    shares: none,
    appends: none,
  };
}

/** Returns a session's footprint in a turn, and the hazards of the code that it may have run. */
export function footprintOf(
  observed: Observed,
  schema: Schema,
): { readonly parts: readonly Part[]; readonly hazards: Hazards } {
  const { side, kind, ends, before, after, baseline, probe } = observed;
  const locks = kind === "end" ? before : (probe?.locks ?? after);
  const held = heldBy(locks, schema);
  const hazards = hazardsOf(observed, held, schema);
  const changes = (of: (locks: readonly Lock[]) => string) =>
    of(before) !== of(locks) || of(locks) !== of(after);
  if (hazards.has("opaque") || changes(advisoryIn) || isUnknown(observed, held, schema)) {
    // Its locks may not show the tables that it touched.
    return {
      parts: [emptyPart(side, true)],
      hazards: new Set([...hazards, ...schema.code.anywhere]),
    };
  }
  const level = (probe ?? baseline)?.level;
  const common: Part = {
    ...emptyPart(side, false),
    mayBeSerializable: level === undefined || level === "serializable",
    // An autocommit statement shows at once whether it reads its start time.
    starts: observed.starts && !(ends && !hazards.has("start time")),
    movesId: changes(idsIn),
    hasWritten: held.writes.size > 0,
  };
  const { reads, writes, excludes } = held;
  const end: Part = { ...common, what: "end", reads, writes, excludes };
  const ending = [...keyChecksOf(common, held, schema), end];
  if (kind === "end") return { parts: ending, hazards };
  if (kind !== "query") return { parts: [{ ...common, queues: kind === "release" }], hazards };
  const statement = { ...common, ...statementOf({ ...observed, hazards }, held, schema) };
  return { parts: ends ? [statement, ...ending] : [statement], hazards };
}

/** Returns the queries with which a commit may check deferred foreign keys, as one statement. */
function keyChecksOf(common: Part, held: Held, { deferredKeys }: Schema): readonly Part[] {
  const reads = new Set([...held.changes].flatMap((oid) => deferredKeys.get(oid) ?? []));
  if (reads.size === 0) return [];
  return [{ ...common, what: "statement", takesSnapshot: true, reads, shares: reads }];
}

/** Returns whether locks were released unseen, or other code ran than that of the statement. */
function isUnknown(observed: Observed, held: Held, { deferring }: Schema): boolean {
  const { kind, outcome, ends, probe, wasOpaque } = observed;
  if (held.hasOthers || outcome === "refused") return true;
  // An autocommit query that waits after its probe is waiting in a deferred check.
  if (outcome === "waits") return kind !== "query" || probe !== undefined;
  if (kind === "query" && probe === undefined) return true;
  return ends && (wasOpaque || meet(held.writes, deferring));
}

function statementOf(observed: Observed, held: Held, schema: Schema): Partial<Part> {
  const { outcome, isResumed, ends, baseline, probe } = observed;
  const { reads, writes, excludes } = held;
  const level = (probe ?? baseline)?.level;
  const hasOneSnapshot = level === "repeatable read" || level === "serializable";
  const waits = outcome === "waits";
  return {
    // A wait also depends on the locks that the transaction already has, through the deadlock check.
    ...(waits || isResumed ? { reads, writes, excludes } : touchedBy(observed, held, schema)),
    what: "statement",
    readsClock: observed.hazards.has("clock"),
    takesSnapshot: !hasOneSnapshot || baseline === undefined,
    keepsSnapshot: waits || (hasOneSnapshot && baseline === undefined && !ends),
    queues: waits,
  };
}

export function meet(one: ReadonlySet<number>, other: ReadonlySet<number>): boolean {
  for (const oid of one) if (other.has(oid)) return true;
  return false;
}

/** The relations that a transaction has locked so far, or waits for. */
type Held = Pick<Part, "reads" | "writes" | "excludes"> & {
  /** Whether it has locked, for more than reading, an object that the setup did not create. */
  readonly hasOthers: boolean;
  /** Those of `writes` that it may have changed, and not only locked rows of. */
  readonly changes: ReadonlySet<number>;
};

function heldBy(locks: readonly Lock[], { relations }: Schema): Held {
  // Skip the predicate locks of serializable transactions.
  const found = locks
    .filter(({ kind, mode }) => (kind === "relation" || kind === "object") && mode !== "SIReadLock")
    .map(({ mode, relation }) => ({ mode, ...relations.get(relation ?? 0) }));
  const owners = (those: typeof found) => new Set(those.flatMap(({ owner }) => owner ?? []));
  // Sequences are not transactional, so even reading one conflicts with an uncommitted write.
  const written = found.filter(({ mode, kind }) => mode !== "AccessShareLock" || kind === "S");
  return {
    reads: owners(found),
    writes: owners(written),
    changes: owners(written.filter(({ mode }) => mode !== "RowShareLock")),
    excludes: owners(found.filter(({ mode }) => mode === "AccessExclusiveLock")),
    hasOthers:
      written.some(({ kind }) => kind === undefined) || found.some(({ kind }) => kind === "f"),
  };
}

/** A trigger can run without a trace in the counters, so this counts all that the transaction has locked. */
function hazardsOf({ kind, hazards }: Observed, held: Held, { code, logs }: Schema): Hazards {
  if (kind === "quiet" || kind === "release") return hazards;
  const isTime = (hazard: Hazard) => hazard === "clock" || hazard === "start time";
  return new Set([
    ...hazards,
    ...code.always,
    ...[...held.reads].flatMap((oid) => [...(code.onRead.get(oid) ?? [])]),
    ...[...held.writes].flatMap((oid) =>
      [...(code.onWrite.get(oid) ?? [])].filter((hazard) => !(logs.has(oid) && isTime(hazard))),
    ),
  ]);
}

/**
 * Narrows a transaction's relations to those of its last statement: the ones with a new lock, and the ones whose
 * activity counters moved.
 */
function touchedBy(
  { baseline, probe, hazards }: Observed,
  held: Held,
  { relations, logs }: Schema,
): Pick<Part, "reads" | "writes" | "excludes" | "shares" | "appends"> {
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
  const writes = narrow(hazards.has("row locks") ? held.writes : held.changes);
  return {
    reads: narrow(held.reads),
    writes,
    shares: new Set([...narrow(held.writes)].filter((oid) => !writes.has(oid))),
    excludes: narrow(held.excludes),
    appends,
  };
}

function advisoryIn(locks: readonly Lock[]): string {
  const advisory = locks.filter(({ kind }) => kind === "advisory");
  return advisory
    .map(({ name, isGranted }) => `${name} ${isGranted}`)
    .sort()
    .join();
}

/** A transaction and each of its subtransactions lock their own ids. */
function idsIn(locks: readonly Lock[]): string {
  const own = locks.filter(
    ({ kind, mode }) => kind === "transactionid" && mode === "ExclusiveLock",
  );
  return String(own.length);
}
