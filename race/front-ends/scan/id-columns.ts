// Finds the columns that hold the same ids, such as `orders.id` and `items.order_id`.

import { getColumnKeys } from "../../database/object-ids.ts";
import type { RaceSchema, SchemaTable } from "../../database/schema.ts";
import type { SavedState } from "./saved-states.ts";
import type { Row } from "./touched-rows.ts";

/** The indexes of a table in the schema, and of a column in that table. */
type ColumnPosition = { readonly table: number; readonly column: number };

/** Columns that hold the same values. Each column is in one group, and most groups have no other. */
export type ColumnGroup = {
  /** The referenced key comes first. */
  readonly columns: readonly ColumnPosition[];
  /** Whether it has a primary key or a foreign key. */
  readonly isKey: boolean;
};

export type Cell = { readonly group: ColumnGroup; readonly value: string };

const groupsBySchema = new WeakMap<RaceSchema, readonly (readonly ColumnGroup[])[]>();

/** Returns the group of each column of a table. */
export function getColumnGroups({ schema }: SavedState, table: number): readonly ColumnGroup[] {
  const groups = groupsBySchema.get(schema.definition) ?? groupColumns(schema.definition);
  groupsBySchema.set(schema.definition, groups);
  return groups[table] ?? [];
}

export function listCells(state: SavedState, table: number, row: Row): readonly Cell[] {
  return getColumnGroups(state, table).flatMap((group, column) => {
    const value = row[column];
    return typeof value === "string" ? { group, value } : [];
  });
}

export function getRows({ schema, rows }: SavedState, table: number): readonly Row[] {
  return rows.get(schema.definition.tables[table]?.name ?? "") ?? [];
}

/** Returns the values of a group's first column. */
export function listValues(state: SavedState, { columns: [key] }: ColumnGroup): readonly string[] {
  return key === undefined ? [] : getRows(state, key.table).flatMap((row) => row[key.column] ?? []);
}

/** Returns whether a name such as `orderId` or `order-items` begins like the name of a table. */
export function namesTable(name: string, table: SchemaTable | undefined): boolean {
  const toStem = (text: string) =>
    text
      .toLowerCase()
      .replace(/[^a-z]/g, "")
      .replace(/(?:ies|es|s|y|e)$/, "");
  const stem = toStem(name.replace(/_?ids?$/i, ""));
  return stem !== "" && toStem(table?.name.replace(/^.*\./, "") ?? "").endsWith(stem);
}

function groupColumns({ tables, idDomains }: RaceSchema): readonly (readonly ColumnGroup[])[] {
  const columns = tables.flatMap((definition, table) =>
    getColumnKeys(definition).map((key, column) => ({
      table,
      column,
      name: definition.columns[column] ?? "",
      isPrimary: definition.primaryKey.join() === String(definition.numbers[column]),
      domain: idDomains.find((domain) => domain.columns.size > 1 && domain.columns.has(key)) ?? key,
    })),
  );
  const keys = columns.filter(({ isPrimary }) => isPrimary);
  // Without a foreign key, the name is a guess. A wrong one gives a request that fails its trial.
  const findNamedKey = (name: string) =>
    keys
      .filter(({ table }) => /(?:_id|Id)$/.test(name) && namesTable(name, tables[table]))
      .sort(
        (one, other) => `${tables[one.table]?.name}`.length - `${tables[other.table]?.name}`.length,
      )[0];
  const members = new Map<unknown, typeof columns>();
  for (const each of new Set([...keys, ...columns])) {
    const isLinked = each.isPrimary || typeof each.domain !== "string";
    const { domain } = (isLinked ? each : findNamedKey(each.name)) ?? each;
    members.set(domain, [...(members.get(domain) ?? []), each]);
  }
  const groups = tables.map((): ColumnGroup[] => []);
  for (const list of members.values()) {
    const group = { columns: list, isKey: list.length > 1 || list[0]?.isPrimary === true };
    for (const { table, column } of list) Object.assign(groups[table] ?? [], { [column]: group });
  }
  return groups;
}
