import type { CommitTarget } from "../commit/target.ts";
import { formatSelectItems } from "../table/row-expressions.ts";
import * as sql from "../table/statements.ts";
import { variables } from "./variables.ts";

// SQL for the values and the rows of the operation that the loop is running.

/** The values of one operation, in order. All but the first four are array literals. */
export const loopValueNames = [
  "id",
  "operation",
  "input",
  "legs",
  "keys",
  "debits",
  "credits",
  // The keys, followed by the others of their sums. The next two lists are parallel to this one.
  "scope",
  "initialBalances",
  "insertedBalances",
  "spellings",
] as const;

/** Returns the SQL for the current operation that the loop and its checks share. A row is named `a`. */
export function createLoopSql({ table }: CommitTarget) {
  const { key, balance } = sql.quoteColumns(table);
  // Subscripts are cheaper than a join with the arrays, because the plan is initialized for each operation.
  const pick = (array: string) =>
    `${array}[array_position(${variables.names}, ${key.text} collate "C")]`;
  const totals = {
    key: pick(variables.names),
    debits: pick(variables.debits),
    credits: pick(variables.credits),
  };
  const fromRows = (keys: string) => `from ${table.sql} as a where ${key.isAnyOf(keys)}`;
  const items = `${key.text}, a.${balance}::text${formatSelectItems(table.rowExpressions)}`;
  return {
    totals,
    delta: `(coalesce(${totals.credits}, 0) - coalesce(${totals.debits}, 0))`,
    balanceBefore: `(${variables.before} ->> ${key.text})::numeric`,
    fromRows,
    /** Selects the rows as `readRows` does, as JSON. */
    selectRows: (keys: string) =>
      `(select coalesce(json_agg(array[${items}]), '[]') ${fromRows(keys)})`,
  };
}

export function createsRows({ model }: CommitTarget): boolean {
  return model.program.specification.defaultBalance !== undefined;
}

export function getValue(name: (typeof loopValueNames)[number]): string {
  return `yichus_values[yichus_at * ${loopValueNames.length} + ${loopValueNames.indexOf(name) + 1}]`;
}
