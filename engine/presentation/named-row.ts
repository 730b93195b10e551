import type { Result } from "@receipts/formats/result.ts";
import { toPlainNumber } from "../results/csv.ts";
import { isNumeric } from "../results/figure-format.ts";
import { shapeAdvice } from "../results/shape-advice.ts";
import { formatLiteral } from "./format-literal.ts";
import { type Rows, suggestRows } from "./row-suggestions.ts";
import { findNames, formatNames, normalizeName, type TableIndex } from "./table-index.ts";

/** The values that identify a row, by column: `{ clients: 100, policy: "jitter" }`. */
export type RowValues = Readonly<Record<string, RowValue>>;

type RowValue = string | number | boolean;

/** Returns whether `row` is a plain object. Anything else stands for a row's first value. */
export function isRowValues(row: unknown): row is RowValues {
  return Object.prototype.toString.call(row) === "[object Object]";
}

/** Checks the attribute `row`. Returns `true`, or what it must be. */
export function checkRow(row: unknown): true | string {
  if (!isRowValues(row)) return true;
  const values = Object.values(row);
  const isValid = (value: unknown) => ["string", "number", "boolean"].includes(typeof value);
  if (values.length > 0 && values.every(isValid)) return true;
  return `a first value, or strings, numbers or booleans by column, as in row={{ size: 100 }}. ${shapeAdvice}`;
}

/** Returns the position of the only matching row. `source` names the table in errors, and `column` has the figure. */
export function findNamedRow(
  table: TableIndex,
  row: string | RowValues,
  { source, column }: { readonly source: string; readonly column: string },
): Result<number, string> {
  const [found, keys] =
    typeof row === "string"
      ? [findRowsByName(table, row, { source, column }), table.columns.slice(0, 1)]
      : [findRowsByValues(table, row, source), Object.keys(row)];
  if (!found.ok) return found;
  const rows = found.value;
  const [first] = rows;
  if (first !== undefined && rows.length === 1) return { ok: true, value: first };
  return fail(`${rows.length} rows of ${source} match. ${suggestRows(table, rows, keys, column)}`);
}

/** Returns the rows whose first cell is a name, as for `row="Oslo"`. */
function findRowsByName(
  table: TableIndex,
  name: string,
  { source, column }: { readonly source: string; readonly column: string },
): Result<Rows, string> {
  const { rowNames, columns, decimalMark } = table;
  const rows = findNames(rowNames, toPlainNumber(name, decimalMark));
  if (rows.length > 0) return { ok: true, value: rows };
  if (rowNames.every((each) => each === ""))
    return fail(
      `the first column of ${source} is empty. ${suggestRows(table, [...rowNames.keys()], [], column)}`,
    );
  const otherColumns =
    columns.length > 1 ? "To match other columns, write row={{ COLUMN: VALUE }}" : shapeAdvice;
  return fail(
    `no row of ${source} starts with ${name}. Available rows: ${formatNames(rowNames)}. ${otherColumns}`,
  );
}

/** Returns the rows that have all the values, as for `row={{ city: "Oslo", year: 2020 }}`. An error names the first value that leaves none. */
function findRowsByValues(
  table: TableIndex,
  values: RowValues,
  source: string,
): Result<Rows, string> {
  const entries = Object.entries(values);
  let rows = [...table.rowNames.keys()];
  for (const [position, [key, value]] of entries.entries()) {
    const cells = table.readColumn(key);
    if (cells === undefined) return fail(describeUnusableColumn(table, key, source));
    const matches = createMatcher(table, value);
    const remaining = rows.filter((row) => matches(cells[row] ?? ""));
    if (remaining.length === 0) {
      const matched = formatLiteral(Object.fromEntries(entries.slice(0, position)));
      const scope = position === 0 ? key : `${key} with ${matched}`;
      const available = formatNames([...new Set(rows.map((row) => cells[row] ?? ""))]);
      return fail(
        `no row of ${source} has ${formatLiteral(values)}. Available values of ${scope}: ${available}`,
      );
    }
    rows = remaining;
  }
  return { ok: true, value: rows };
}

function describeUnusableColumn({ columns }: TableIndex, key: string, source: string): string {
  return findNames(columns, key).length > 1
    ? `${source} has several columns named ${key}. Rename one`
    : `${source} has no column ${key}. Available columns: ${formatNames(columns)}`;
}

/** Compares a number by value, and anything else as text: 3.1 matches the cells 3.1 and 3.10, and "3.10" only the second. */
function createMatcher({ decimalMark }: TableIndex, value: RowValue): (cell: string) => boolean {
  if (typeof value === "number") return (cell) => Number(cell) === value && isNumeric(cell.trim());
  const text = normalizeName(toPlainNumber(String(value), decimalMark));
  return (cell) => normalizeName(cell) === text;
}

function fail(error: string) {
  return { ok: false, error } as const;
}
