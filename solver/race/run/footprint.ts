import type { Lock } from "./locks.ts";
import type { Schema } from "./schema.ts";
import type { Session, SessionState } from "./session.ts";

/**
 * The tables and sequences that one side touched in a turn, also through functions, triggers and foreign keys.
 * They are read from its locks, so they include all that its transaction touched earlier.
 */
export type Part = {
  readonly side: number;
  readonly what: "statement" | "end";
  /** Whether the locks cannot show all its effects. Such a turn is never swapped. */
  readonly isAlone: boolean;
  readonly isFirst: boolean;
  /** Whether it acquired or released a transaction id, which other sides can observe. */
  readonly movesId: boolean;
  readonly reads: ReadonlySet<string>;
  readonly writes: ReadonlySet<string>;
  /** The tables that it has locked against readers too. */
  readonly excludes: ReadonlySet<string>;
};

/** What the open transaction of a session has touched so far. */
export type Touched = {
  readonly state: SessionState;
  /** The server gives a transaction its id when it first writes, or asks for it. */
  readonly hasId: boolean;
  readonly reads: ReadonlySet<string>;
  readonly writes: ReadonlySet<string>;
  readonly excludes: ReadonlySet<string>;
  readonly advisory: string;
};

export const untouched: Touched = {
  state: "none",
  hasId: false,
  reads: new Set(),
  writes: new Set(),
  excludes: new Set(),
  advisory: "",
};

/** Returns what a session's transaction has touched, according to its locks. */
export function touchedBy(
  { process, state }: Session,
  locks: readonly Lock[],
  { relations }: Schema,
): Touched {
  const own = locks.filter((lock) => lock.process === process);
  const advisory = own
    .filter(({ kind }) => kind === "advisory")
    .map(({ name, isGranted }) => `${name} ${isGranted}`);
  const touched = own.flatMap(({ kind, mode, relation }) => {
    const known = kind === "relation" ? relations.get(relation ?? 0) : undefined;
    // Skip the predicate locks of serializable transactions.
    return known === undefined || mode === "SIReadLock" ? [] : [{ ...known, mode }];
  });
  const names = (those: typeof touched) => new Set(those.map(({ name }) => name));
  return {
    state: state(),
    hasId: own.some(
      ({ kind, mode, isGranted }) =>
        kind === "transactionid" && mode === "ExclusiveLock" && isGranted,
    ),
    reads: names(touched),
    writes: names(touched.filter(({ kind, mode }) => mode !== "AccessShareLock" || kind === "S")),
    excludes: names(touched.filter(({ mode }) => mode === "AccessExclusiveLock")),
    advisory: advisory.sort().join(),
  };
}

/** Returns a side's footprint in a turn, from its locks before and after. */
export function partOf(
  side: number,
  { before, after }: { readonly before: Touched; readonly after: Touched },
  { isRefused, isDeferring }: { readonly isRefused: boolean; readonly isDeferring: boolean },
): Part {
  const isEnd = before.state !== "none" && after.state === "none";
  const isWithout = before.state === "none" && after.state === "none";
  const seen = isEnd ? before : after;
  // A savepoint was rolled back: locks are gone although the transaction is open.
  const isLess = !isEnd && ![...before.reads].every((name) => after.reads.has(name));
  return {
    side,
    what: isEnd ? "end" : "statement",
    isAlone:
      isRefused ||
      isWithout ||
      isLess ||
      (isEnd && isDeferring) ||
      before.advisory !== after.advisory,
    movesId: before.hasId !== after.hasId,
    isFirst: !isEnd && before.reads.size === 0 && before.writes.size === 0,
    reads: seen.reads,
    writes: seen.writes,
    excludes: seen.excludes,
  };
}
