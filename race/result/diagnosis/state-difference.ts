import { isDeepStrictEqual } from "node:util";
import { type CommittedTable, getCommittedTables } from "@receipts/formats/solver/race-graph.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { distinguish, formatFullValue, formatValue, truncateValue } from "../../common/abridge.ts";
import type { Row } from "../../sql/conditions.ts";
import { readStatementAccess } from "../../sql/statement-access.ts";
import type { FailureAnalysis, Finding } from "./analysis.ts";
import type { Execution } from "./executions.ts";
import { getChangedColumns, listRowChanges, type RowChange } from "./row-changes.ts";
import type { StateDifference } from "./types.ts";

/** A property of a table's final rows. */
type Measure = {
  readonly table: number;
  /** Absent from the number of rows. */
  readonly column?: number | undefined;
  readonly read: (rows: readonly Row[]) => string;
  readonly describe: (value: string) => string;
};

/** The most changed rows of one table that are compared one by one. */
const changesMax = 20;

/**
 * Returns the first property of the final state that no serial order has. The conflict's tables are tried first, and
 * then those of the broken rules.
 */
export function findStateDifference(
  { race, outcome, steps, serial, keys }: FailureAnalysis,
  { tables, lostColumns = [] }: Finding,
): (StateDifference & Pick<Measure, "table" | "column">) | undefined {
  if (!serial.isComplete) return undefined;
  const initial = getCommittedTables(race, race.initial);
  const getFinalRows = (execution: Pick<Execution, "steps">, table: number) =>
    (execution.steps.at(-1)?.committed ?? initial)[table]?.rows ?? [];
  const ruleTables = outcome.broken.flatMap((rule) => {
    const statement = { text: race.rules[rule]?.sql ?? "" };
    return readStatementAccess(statement, race.tables).references.map(({ table }) => table);
  });
  const differing = outcome.violation?.closest?.differences.map(({ table }) => table);
  const isIgnored = (name: string) =>
    race.ignoredTables !== undefined && differing?.includes(name) === false;
  const measures = [...new Set([...tables, ...ruleTables, ...race.tables.keys()])].flatMap(
    (table) => {
      const start = initial[table];
      const isFirst = table === tables[0];
      return start === undefined || isIgnored(start.name)
        ? []
        : listMeasures(
            start,
            keys[table],
            getFinalRows({ steps }, table),
            isFirst ? lostColumns : [],
          ).map((measure) => ({ ...measure, table }));
    },
  );
  for (const { table, column, read, describe } of measures) {
    const value = read(getFinalRows({ steps }, table));
    const serialValues = serial.executions.map((execution) => read(getFinalRows(execution, table)));
    if (serialValues.includes(value)) continue;
    const format = distinguish([value, ...serialValues], truncateValue, String);
    return {
      table,
      column,
      description: describe(format(value)),
      serialValues: [...new Set(serialValues)].map(format),
    };
  }
  return undefined;
}

function listMeasures(
  { name, columns, rows: initialRows }: CommittedTable,
  key: readonly number[] | undefined,
  finalRows: readonly Row[],
  lostColumns: readonly number[],
): readonly Omit<Measure, "table">[] {
  const cache = new Map<readonly Row[], readonly RowChange[]>();
  const getChanges = (rows: readonly Row[]) => {
    const changes = cache.get(rows) ?? listRowChanges(initialRows, rows, key);
    cache.set(rows, changes);
    return changes;
  };
  const cells = getChanges(finalRows)
    .slice(0, changesMax)
    .flatMap((change) => {
      const { before, after } = change;
      // A lost update may restore the initial value.
      const changed = new Set([...lostColumns, ...getChangedColumns(change)]);
      return before && after ? [...changed].map((column) => ({ before, after, column })) : [];
    })
    .filter(({ after, column }) => after[column] === null || typeof after[column] === "string");
  const values = cells.map(({ before, column }) => ({
    column,
    read: (rows: readonly Row[]) => {
      const change = getChanges(rows).find((next) => isDeepStrictEqual(next.before, before));
      const row = change === undefined ? before : change.after;
      return row === undefined ? "no such row" : formatFullValue(row[column] ?? null);
    },
    describe: (value: string) => `${name}.${columns[column]} = ${value}`,
  }));
  const countRows = (count: string) => `${name} has ${formatCount(Number(count), "row")}`;
  const counts = cells.map(({ after, column }) => ({
    column,
    read: (rows: readonly Row[]) =>
      String(rows.filter((row) => row[column] === after[column]).length),
    describe: (count: string) =>
      `${countRows(count)} with ${columns[column]} = ${formatValue(after[column] ?? null)}`,
  }));
  return [{ read: (rows) => String(rows.length), describe: countRows }, ...values, ...counts];
}
