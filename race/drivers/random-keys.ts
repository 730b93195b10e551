// Finds the text columns that hold random primary keys, such as cuids, so that they can be treated like UUID columns.

import { subtractRows } from "../common/row-diff.ts";
import { getColumnKeys } from "../database/object-ids.ts";
import type { RaceDatabaseState, TableSnapshot } from "../scheduler/database-state.ts";
import { extendKeyPattern, isRandomKeyPattern } from "./key-patterns.ts";

type InitialState = Pick<RaceDatabaseState, "schema" | "initial">;

/** For each column that a run has written, the pattern of its new values. It is empty unless they are all new keys. */
export type KeyPatterns = Map<string, string>;

/** Returns whether a value is a random primary key that one run has inserted. */
export type RandomKeyTest = (value: string) => boolean;

type ColumnValue = { readonly column: string; readonly value: string };

const setupKeysBySnapshot = new WeakMap<TableSnapshot, ReadonlyMap<string, ReadonlySet<string>>>();

/** Adds the values in the successive committed `states` of a run to `patterns`. */
export function recordKeys(
  states: readonly TableSnapshot[],
  dbState: InitialState,
  patterns: KeyPatterns,
): RandomKeyTest {
  const { textKeys } = dbState.schema;
  if (textKeys.size === 0) return () => false;
  const setupKeys = getSetupKeys(dbState);
  const written = listWrittenValues(states, dbState).filter(
    ({ column, value }) => !setupKeys.get(column)?.has(value),
  );
  const keyColumns = new Map(
    written.flatMap(({ column, value }) => (textKeys.has(column) ? [[value, column]] : [])),
  );
  for (const { column, value } of written)
    patterns.set(
      column,
      keyColumns.has(value) ? extendKeyPattern(patterns.get(column), value) : "",
    );
  // Later runs add to the pattern.
  return (value) => isRandomKeyPattern(patterns.get(keyColumns.get(value) ?? "") ?? "");
}

/** Lists the columns whose new values have all been random primary keys, whether or not a foreign key says so. */
export function listRandomKeyColumns(patterns: KeyPatterns): readonly string[] {
  return [...patterns].flatMap(([column, pattern]) => (isRandomKeyPattern(pattern) ? column : []));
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
