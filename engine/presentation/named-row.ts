import type { Result } from "@receipts/formats/result.ts";
import { toPlainNumber } from "../results/csv.ts";
import { isNumeric } from "../results/figure-format.ts";
import { shapeAdvice } from "../results/shape-advice.ts";
import { formatLiteral } from "./format-literal.ts";
import {
  findNames,
  formatNames,
  listedNamesMax,
  normalizeName,
  type TableIndex,
} from "./table-index.ts";

/** The values that identify a row, by column: `{ clients: 100, policy: "jitter" }`. */
export type RowValues = Readonly<Record<string, RowValue>>;

type RowValue = string | number | boolean;

/** Positions of rows, counted from 0. */
type Rows = readonly number[];

/** A column with normalized cells. */
type Column = { readonly key: string; readonly cells: readonly string[] };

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
  const { rowNames, columns, decimalMark } = table;
  const getOnly = (rows: Rows, keys: readonly string[]): Result<number, string> => {
    const [first] = rows;
    if (first !== undefined && rows.length === 1) return { ok: true, value: first };
    return fail(
      `${rows.length} rows of ${source} match. ${suggestRows(table, rows, keys, column)}`,
    );
  };
  if (typeof row !== "string") {
    const found = filterRows(table, row, source);
    return found.ok ? getOnly(found.value, Object.keys(row)) : found;
  }
  const rows = findNames(rowNames, toPlainNumber(row, decimalMark));
  if (rows.length > 0) return getOnly(rows, columns.slice(0, 1));
  if (rowNames.every((each) => each === ""))
    return fail(
      `the first column of ${source} is empty. ${suggestRows(table, [...rowNames.keys()], [], column)}`,
    );
  const otherColumns =
    columns.length > 1 ? "To match other columns, write row={{ COLUMN: VALUE }}" : shapeAdvice;
  return fail(
    `no row of ${source} starts with ${row}. Available rows: ${formatNames(rowNames)}. ${otherColumns}`,
  );
}

function fail(error: string) {
  return { ok: false, error } as const;
}

/** Returns the rows that have all the values, or an error about the first value that leaves none. */
function filterRows(table: TableIndex, values: RowValues, source: string): Result<Rows, string> {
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

/** Lists a `row` attribute for each row that one can select. It has the author's `keys`, and never adds the `shown` column. */
function suggestRows(
  table: TableIndex,
  rows: Rows,
  keys: readonly string[],
  shown: string,
): string {
  const read = (key: string): readonly Column[] => {
    const cells = table.readColumn(key)?.map(normalizeName);
    return cells === undefined ? [] : [{ key: key.trim(), cells }];
  };
  // pandas and R write positions under an empty heading, and a position moves when a row is added.
  const excluded = ["", normalizeName(shown)];
  const others = table.columns.filter((key) => !excluded.includes(normalizeName(key)));
  const columns = addDistinguishingColumns(rows, keys.flatMap(read), others.flatMap(read));
  const unique = new Set(
    groupRows([...table.rowNames.keys()], columns)
      .filter((group) => group.length === 1)
      .flat(),
  );
  const selectable = columns.length === 0 ? [] : rows.filter((row) => unique.has(row));
  if (selectable.length === 0)
    return `No other column tells them apart. Add one in the run. ${shapeAdvice}`;
  const attributes = selectable.slice(0, listedNamesMax).map((row) => {
    const values = columns.map((column) => [column.key, toRowValue(table, column, row)]);
    return `row={${formatLiteral(Object.fromEntries(values))}}`;
  });
  const advice = `Choose one of: ${formatNames(attributes, selectable.length)}`;
  return selectable.length === rows.length
    ? advice
    : `${advice}. No other column tells the rest apart. ${shapeAdvice}`;
}

/** Adds each candidate that tells more rows apart. Text comes first, because numbers may be results, which change. */
function addDistinguishingColumns(
  rows: Rows,
  given: readonly Column[],
  candidates: readonly Column[],
): readonly Column[] {
  const hasNumbers = ({ cells }: Column) => rows.some((row) => isNumeric(cells[row] ?? ""));
  const chosen = [...given];
  for (const column of [
    ...candidates.filter((each) => !hasNumbers(each)),
    ...candidates.filter(hasNumbers),
  ]) {
    if (groupRows(rows, [...chosen, column]).length > groupRows(rows, chosen).length)
      chosen.push(column);
  }
  return chosen;
}

function groupRows(rows: Rows, columns: readonly Column[]): readonly Rows[] {
  const getKey = (row: number) => JSON.stringify(columns.map(({ cells }) => cells[row]));
  return [...Map.groupBy(rows, getKey).values()];
}

/** Returns a value that matches only this cell's text: 100, but "3.1" if the column also has 3.10. */
function toRowValue({ decimalMark = "." }: TableIndex, { cells }: Column, row: number): RowValue {
  const cell = cells[row] ?? "";
  if (!isNumeric(cell)) return cell;
  const number = Number(cell);
  const hasOneSpelling = cells.every((each) => Number(each) !== number || each === String(number));
  return hasOneSpelling ? number : cell.replace(".", decimalMark);
}
