// The rows that a recorded request changed, and those that it may have read.

import { diffRows, type Rows } from "../../common/row-diff.ts";
import type { SchemaTable } from "../../database/schema.ts";
import { mayMatch } from "../../sql/conditions.ts";
import { describeStatement } from "../../sql/describe.ts";
import { listCalledNames } from "../../sql/hazards.ts";
import type { TableReference } from "../../sql/statement-access.ts";
import type { RequestEffect } from "./effects.ts";

export type Row = Rows[number];

/** An insert, an update or a delete. In a table without a primary key, an update is a delete and an insert. */
export type RowChange = {
  /** The table's index in the schema. */
  readonly table: number;
  readonly old: Row | undefined;
  readonly current: Row | undefined;
  /** Equal for changes to the same columns of a table. */
  readonly columnsKey: string;
};

export type TouchedRows = {
  /** The changes by `toRowKey`. */
  readonly changes: ReadonlyMap<string, RowChange>;
  /** The uses of tables in the statements' texts, whose conditions narrow a table to some rows. */
  readonly references: readonly TableReference[];
  /** The tables that it reached in another way, so that it may have read any of their rows. */
  readonly indirectTables: readonly number[];
};

export function getTouchedRows(
  effect: RequestEffect,
  references: readonly TableReference[],
): TouchedRows {
  return {
    changes: getChanges(effect),
    references,
    indirectTables: findIndirectTables(effect, references),
  };
}

/** Returns whether a request may read or write a row that `writer` wrote. */
export function touchesRowOf(request: TouchedRows, writer: TouchedRows): boolean {
  for (const [key, change] of writer.changes) {
    if (request.changes.has(key) || request.indirectTables.includes(change.table)) return true;
    if (selectsRow(request.references, change)) return true;
  }
  return false;
}

/** Returns whether a statement's conditions may select the old or the new version of a row. */
export function selectsRow(references: readonly TableReference[], change: RowChange): boolean {
  return references.some(
    ({ action, table, conditions }) =>
      action !== "insert" &&
      table === change.table &&
      [change.old, change.current].some((row) => row !== undefined && mayMatch(conditions, row)),
  );
}

/** Identifies a row by its primary key, or else by all its values. */
export function toRowKey({ name, numbers, primaryKey }: SchemaTable, row: Row): string {
  const key = primaryKey.map((number) => row[numbers.indexOf(number)]);
  return JSON.stringify([name, key.length > 0 ? key : row]);
}

function getChanges({ before, after }: RequestEffect): TouchedRows["changes"] {
  const changes = new Map<string, RowChange>();
  for (const [table, definition] of before.schema.definition.tables.entries()) {
    const { name, columns } = definition;
    const { removed, added } = diffRows(before.rows.get(name), after.rows.get(name));
    const record = (key: string, old: Row | undefined, current: Row | undefined) => {
      const changed = columns.filter((_, index) => old?.[index] !== current?.[index]);
      changes.set(key, { table, old, current, columnsKey: `${table} ${changed}` });
    };
    for (const row of removed) record(toRowKey(definition, row), row, undefined);
    for (const row of added) {
      const key = toRowKey(definition, row);
      record(key, changes.get(key)?.old, row);
    }
  }
  return changes;
}

/** Finds the tables behind views, functions, partitioned tables, triggers and policies in the server's locks. */
function findIndirectTables(
  { before, statements }: RequestEffect,
  references: readonly TableReference[],
): readonly number[] {
  const { tables, relations, code } = before.schema.definition;
  const viewNames = [...relations.values()].flatMap(({ name, kind }) =>
    kind === "v" || kind === "p" ? describeStatement(name).names.slice(-1) : [],
  );
  const isIndirect = (text: string) =>
    describeStatement(text).commands.includes("do") ||
    describeStatement(text).names.some((name) => viewNames.includes(name)) ||
    listCalledNames(text).some((name) => code.ownFunctions.has(name));
  const selected = references.map(
    ({ action, table }) => action !== "insert" && tables[table]?.name,
  );
  const triggering = tables.flatMap(({ oid, name }) => (code.queriesOnWrite.has(oid) ? name : []));
  const names = statements.flatMap(({ text, locks }) => {
    // An error releases the locks before they can be read.
    if (isIndirect(text)) return locks?.map(({ table }) => table) ?? tables.map(({ name }) => name);
    // A trigger may read other rows of a table than the statements select.
    const hasTrigger = locks?.some(
      ({ table, mode }) => mode === "RowExclusiveLock" && triggering.includes(table),
    );
    // The other modes belong to foreign key checks, and to writes, which show in the rows.
    return (locks ?? []).flatMap(({ table, mode }) =>
      mode === "AccessShareLock" && (hasTrigger || !selected.includes(table)) ? table : [],
    );
  });
  return tables.flatMap(({ name }, index) => (names.includes(name) ? index : []));
}
