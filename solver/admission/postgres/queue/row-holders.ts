import { transact } from "../commit/retry.ts";
import type { CommitTarget } from "../commit/target.ts";
import { AdmissionError, LockTimeoutError } from "../error.ts";
import * as sql from "../table/statements.ts";

/** A row that has had the same holder for this long is no longer busy, in milliseconds. */
const busyHoldMs = 500;

/** A row is busy after this many handovers in a row. A single one may have gone to a transaction that keeps it. */
const busyHandoverCount = 2;

/** What the probes have seen of a row that another transaction has locked. */
export type HeldRow = {
  /** Changes when an update of the row commits. */
  readonly version: string | null;
  /** The transaction that was last seen to hold the row alone, since `version` changed. */
  readonly holder: string | null;
  /** When the row was first seen with this holder, on the clock of `performance.now`. */
  readonly heldSince: number;
  readonly handoverCount: number;
};

export type HeldRows = ReadonlyMap<string, HeldRow>;

/** Returns whether other transactions take turns on the row, so that a longer wait could get it. */
export function isBusy({ handoverCount }: HeldRow): boolean {
  return handoverCount >= busyHandoverCount;
}

/** Returns the rows of those keys that another transaction has locked, without waiting. `earlier` is the last result. */
export async function findHeldRows(
  { connection, table, facts, lockWaitMs }: CommitTarget,
  keys: readonly string[],
  earlier: HeldRows,
): Promise<HeldRows> {
  const storableKeys = keys.filter(table.canStore);
  const lock = sql.lockRows(table, storableKeys);
  try {
    const [, existing = [], free = []] = await transact(connection, (session) =>
      session(
        sql.begin(0, lockWaitMs),
        sql.readHolders(table, storableKeys, facts.canReadSystemColumns),
        { ...lock, name: lock.name && "probe", text: `${lock.text} skip locked` },
        { text: "rollback" },
      ),
    );
    const locked = new Map<string, HeldRow>();
    for (const [key, version = null, holder = null] of existing)
      locked.set(key ?? "", observeRow(earlier.get(key ?? ""), version, holder));
    for (const [key] of free) locked.delete(key ?? "");
    return locked;
  } catch (error) {
    // The whole table is locked.
    if (error instanceof LockTimeoutError)
      return new Map(keys.map((key) => [key, observeRow(undefined, null, null)]));
    // The next batch meets the same error, and reports it.
    if (error instanceof AdmissionError) return new Map();
    throw error;
  }
}

function observeRow(
  earlier: HeldRow | undefined,
  version: string | null,
  holder: string | null,
): HeldRow {
  const now = performance.now();
  if (earlier === undefined) return { version, holder, heldSince: now, handoverCount: 0 };
  const hasNewHolder = holder !== null && earlier.holder !== null && holder !== earlier.holder;
  if (hasNewHolder || version !== earlier.version)
    return { version, holder, heldSince: now, handoverCount: earlier.handoverCount + 1 };
  const handoverCount = now - earlier.heldSince > busyHoldMs ? 0 : earlier.handoverCount;
  return { ...earlier, holder: holder ?? earlier.holder, handoverCount };
}
