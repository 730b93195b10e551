// Finds the text columns that hold random primary keys, such as cuids, so that they can be treated like UUID columns.

import { subtractRows } from "../common/row-diff.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { RaceDatabaseState, TableSnapshot } from "../scheduler/database-state.ts";
import { extendKeyPattern, isRandomKeyPattern } from "./key-patterns.ts";

type InitialState = Pick<RaceDatabaseState, "schema" | "initial">;

/** What the runs so far have shown about the columns that they wrote. Only several runs can show that keys are random. */
export type KeyEvidence = {
  /** For each column, the common pattern of the new keys that it has received. */
  readonly patterns: Map<string, string>;
  /** The columns that have also received a value that is no key. */
  readonly nonKeyColumns: Set<string>;
};

/** The text primary keys that one run has inserted, each with its column. */
export type NewKeys = ReadonlyMap<string, string>;

type ColumnValue = { readonly column: string; readonly value: string };

const setupKeysBySnapshot = new WeakMap<TableSnapshot, ReadonlyMap<string, ReadonlySet<string>>>();

export function createKeyEvidence(): KeyEvidence {
  return { patterns: new Map(), nonKeyColumns: new Set() };
}

/** Adds the values in the successive committed `states` of a run to the evidence, and returns the run's new keys. */
export function recordKeys(
  states: readonly TableSnapshot[],
  dbState: InitialState,
  { patterns, nonKeyColumns }: KeyEvidence,
): NewKeys {
  const { textKeys } = dbState.schema;
  if (textKeys.size === 0) return new Map();
  const setupKeys = getSetupKeys(dbState);
  const written = listWrittenValues(states, dbState).filter(
    ({ column, value }) => !setupKeys.get(column)?.has(value),
  );
  const newKeys = new Map(
    written.flatMap(({ column, value }) => (textKeys.has(column) ? [[value, column]] : [])),
  );
  for (const { column, value } of written) {
    if (newKeys.has(value)) patterns.set(column, extendKeyPattern(patterns.get(column), value));
    else nonKeyColumns.add(column);
  }
  return newKeys;
}

/** Returns those of a run's new keys that are random, by the evidence so far. Later runs can change the answer. */
export function findRandomKeys(newKeys: NewKeys, evidence: KeyEvidence): ReadonlySet<string> {
  const columns = new Set(listRandomKeyColumns(evidence));
  return new Set([...newKeys].flatMap(([key, column]) => (columns.has(column) ? key : [])));
}

/** Lists the columns whose new values have all been random primary keys, whether or not a foreign key says so. */
export function listRandomKeyColumns({ patterns, nonKeyColumns }: KeyEvidence): readonly string[] {
  return [...patterns].flatMap(([column, pattern]) =>
    !nonKeyColumns.has(column) && isRandomKeyPattern(pattern) ? column : [],
  );
}

/** Returns the text keys of the setup's rows, for their own column and for each column that references it. */
export function getSetupKeys({
  schema,
  initial,
}: InitialState): ReadonlyMap<string, ReadonlySet<string>> {
  const known = setupKeysBySnapshot.get(initial);
  if (known !== undefined) return known;
  const keys = new Map<string, ReadonlySet<string>>();
  for (const [index, table] of schema.tables.entries()) {
    for (const [position, key] of getColumnKeys(table).entries()) {
      for (const column of schema.textKeys.get(key) ?? []) {
        const values = (initial[index] ?? []).flatMap((row) => row[position] ?? []);
        keys.set(column, new Set([...(keys.get(column) ?? []), ...values]));
      }
    }
  }
  setupKeysBySnapshot.set(initial, keys);
  return keys;
}

/** Lists the values in the rows that each state adds to the one before it. */
function listWrittenValues(
  states: readonly TableSnapshot[],
  { schema, initial }: InitialState,
): readonly ColumnValue[] {
  return schema.tables.flatMap((table, index) => {
    const rows = states.flatMap((state, position) =>
      subtractRows(state[index] ?? [], (states[position - 1] ?? initial)[index] ?? []),
    );
    if (rows.length === 0) return [];
    return getColumnKeys(table).flatMap((column, position) =>
      rows.flatMap((row) => row[position] ?? []).map((value) => ({ column, value })),
    );
  });
}
