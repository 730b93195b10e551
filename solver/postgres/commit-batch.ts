import { isDeepStrictEqual } from "node:util";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { Judged } from "../admission/judge.ts";
import type { Int } from "../bosatsu/evaluate/int.ts";
import { unitsOf } from "./column-types.ts";
import type { Connection } from "./connection.ts";
import { AdmissionError } from "./error.ts";
import type { IdsTable } from "./ids-table.ts";
import { decideRows, type JudgeSettings } from "./judge-rows.ts";
import { type Entry, type Model, storedInput } from "./model.ts";
import { Conflict, transact } from "./retry.ts";
import { scopeOf } from "./scope.ts";
import { QueryFailure, type Rows, type Session } from "./session.ts";
import * as sql from "./statements.ts";
import type { Table } from "./table.ts";
import { type WriteSet, writeSetOf } from "./write-set.ts";

/** Everything that the batches of one table share. */
export type Target = JudgeSettings & {
  readonly connection: Connection;
  readonly model: Model;
  readonly table: Table;
  /** Undefined only in a dry run before first use. */
  readonly ids: IdsTable | undefined;
  readonly isDryRun: boolean;
  /** Whether an id that was applied with other contents fails the whole batch. */
  readonly failsOnReuse: boolean;
};

export type Outcome = {
  /** The operations that were applied earlier with the same contents. */
  readonly known: ReadonlySet<Entry>;
  /** The operations whose ids were applied earlier with other contents, each with a sentence that says so. */
  readonly reused: ReadonlyMap<Entry, string>;
  /** The other operations. Positions in `judged` refer to this list. */
  readonly fresh: readonly Entry[];
  readonly judged: Judged;
  readonly isCommitted: boolean;
};

/**
 * Locks the rows that a batch reads, decides it, adds its deltas and records its ids, all in one transaction.
 * The ids must be distinct. Rejects with an `AdmissionError`, or with the solver's own errors.
 */
export function commitBatch(target: Target, entries: readonly Entry[]): Promise<Outcome> {
  const { model, table, ids, isDryRun } = target;
  const scope = scopeOf(model.program, entries);
  /** Grows when a handler turns out to read a key outside its footprint. */
  const keys = new Set(scope.keys);
  return transact(target.connection, async (session, commit) => {
    const { found, records } = await read(session, target, entries, keys);
    const sorted = byRecord(model, entries, records);
    const { fresh, reused } = sorted;
    const [reuse] = reused.values();
    if (reuse !== undefined && target.failsOnReuse) throw new AdmissionError("operation", reuse);
    const snapshot = {
      scope: fresh.length === entries.length ? scope : scopeOf(model.program, fresh),
      rows: balancesIn(fresh.length === 0 ? [] : found, table),
      canStore: table.canStore,
    };
    const decided = decideRows(model, fresh, snapshot, target);
    const writes = isDryRun ? undefined : writeSetOf(decided, fresh, snapshot, target);
    // The server writes while the handlers are replayed. Nothing is committed unless both succeed.
    const writing = writes && ids && write(session, table, ids, writes);
    const { judged, missed } = await beside(writing, decided.replay);
    restartToRead(missed, keys);
    if (writing === undefined || judged.replay.drift !== undefined) {
      await session({ text: "rollback" });
      return { ...sorted, judged, isCommitted: false };
    }
    await writing;
    await commit();
    return { ...sorted, judged, isCommitted: true };
  });
}

/** Adds the keys that handlers looked for to those that are read, and restarts the transaction if any is new. */
function restartToRead(missed: ReadonlySet<string>, keys: Set<string>): void {
  const before = keys.size;
  for (const key of missed) keys.add(key);
  if (keys.size > before) throw new Conflict("the handlers keep reading further keys");
}

/** Runs `work` now, and settles as it does once `pending` has settled. */
async function beside<Result>(
  pending: Promise<void> | undefined,
  work: () => Result,
): Promise<Result> {
  try {
    return work();
  } finally {
    await pending?.catch(() => undefined);
  }
}

/** Begins the transaction and locks the rows. The ids are read afterwards, to see those of earlier lock holders. */
async function read(
  session: Session,
  { model, table, ids, isDryRun }: Target,
  entries: readonly Entry[],
  keys: ReadonlySet<string>,
): Promise<{ readonly found: Rows; readonly records: Rows }> {
  const storable = [...keys].filter(table.canStore);
  const wanted = entries.map(({ request }) => request.id);
  const reading = session(
    isDryRun ? sql.beginDryRun : sql.begin(entries.length),
    isDryRun ? sql.readRows(table, storable) : sql.lockRows(table, storable),
    ...(ids === undefined ? [] : [sql.readIds(ids, wanted)]),
  );
  // Uses the time that the server needs.
  for (const entry of entries) storedInput(model, entry);
  const [, found = [], records = []] = await reading;
  if (!isDryRun && found.length < storable.length) {
    // The locking statement does not see rows that were inserted while it waited.
    const seen = new Set(found.map(([key]) => key));
    const missing = storable.filter((key) => !seen.has(key));
    const [late = []] = await session(sql.readRows(table, missing));
    if (late.some(([key = null]) => !seen.has(key))) {
      throw new Conflict(`${table.sql} has rows that this role can read but not lock`);
    }
  }
  return { found, records };
}

function byRecord(
  model: Model,
  entries: readonly Entry[],
  records: Rows,
): Pick<Outcome, "known" | "reused" | "fresh"> {
  const known = new Set<Entry>();
  const reused = new Map<Entry, string>();
  if (records.length === 0) return { known, reused, fresh: entries };
  const recorded = new Map(records.map((record) => [record[0], record]));
  const fresh: Entry[] = [];
  for (const entry of entries) {
    const { id, handler } = entry.request;
    const [, operation, input] = recorded.get(id) ?? [];
    if (input === undefined) fresh.push(entry);
    else if (operation === handler && isSameInput(input ?? "null", storedInput(model, entry)))
      known.add(entry);
    else {
      const message = `The id ${inMessage(id)} was already applied with other contents (${operation} ${input}); give this operation a new id.`;
      reused.set(entry, message);
    }
  }
  return { known, reused, fresh };
}

/** Ignores the order of fields, which changes when a struct is rearranged. */
function isSameInput(left: string, right: string): boolean {
  return left === right || isDeepStrictEqual(JSON.parse(left), JSON.parse(right));
}

function balancesIn(rows: Rows, { sql: name, scale }: Table): ReadonlyMap<string, Int> {
  const balances = new Map<string, Int>();
  for (const [found, text] of rows) {
    const key = found ?? "";
    const balance = typeof text === "string" ? unitsOf(text, scale) : undefined;
    if (balance === undefined) {
      const fix = /\d/.test(text ?? "")
        ? `, which has more than ${scale} decimal places; raise --scale`
        : "; set it to a number";
      const message = `The balance of ${inMessage(key)} in ${name} is ${text ?? "NULL"}${fix}.`;
      throw new AdmissionError("operation", message);
    }
    // A unique index does not cover the children of an inheritance parent.
    if (balances.has(key)) {
      const message = `${name} has several rows with the key ${inMessage(key)}; remove all but one.`;
      throw new AdmissionError("operation", message);
    }
    balances.set(key, balance);
  }
  return balances;
}

async function write(
  session: Session,
  table: Table,
  ids: IdsTable,
  { applied, changes, created }: WriteSet,
): Promise<void> {
  if (created.keys.length > 0) {
    const [count] = await session(sql.createRows(table, created));
    if (Number(count?.[0]?.[0]) !== created.keys.length) {
      throw new Conflict(
        `new rows of ${table.sql} collide with rows that this role cannot see, or a trigger alters them`,
      );
    }
  }
  const [count] = await session(sql.write(table, ids, changes, applied)).catch((error: unknown) => {
    const isRecorded =
      error instanceof QueryFailure && error.state === "23505" && error.table === ids.name;
    throw isRecorded ? new Conflict(`${ids.sql} has ids that this role cannot see`) : error;
  });
  if (Number(count?.[0]?.[0]) !== changes.keys.length) {
    throw new AdmissionError(
      "operation",
      `A trigger or policy on ${table.sql} skipped or altered an update, so nothing was written.`,
    );
  }
}
