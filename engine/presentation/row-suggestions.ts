import { isNumeric } from "../results/figure-format.ts";
import { shapeAdvice } from "../results/shape-advice.ts";
import { formatLiteral } from "./format-literal.ts";
import { formatNames, listedNamesMax, normalizeName, type TableIndex } from "./table-index.ts";

/** Positions of rows, counted from 0. */
export type Rows = readonly number[];

/** A column with normalized cells. */
type Column = { readonly key: string; readonly cells: readonly string[] };

/**
 * Lists a `row` attribute for each of the `rows` that one can select. It has the author's `keys`, and never adds the
 * `shown` column. For two rows that start with 100, the advice is:
 *
 *     Choose one of: row={{ clients: 100, policy: "fixed" }}, row={{ clients: 100, policy: "jitter" }}
 */
export function suggestRows(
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
function toRowValue(
  { decimalMark = "." }: TableIndex,
  { cells }: Column,
  row: number,
): string | number {
  const cell = cells[row] ?? "";
  if (!isNumeric(cell)) return cell;
  const number = Number(cell);
  const hasOneSpelling = cells.every((each) => Number(each) !== number || each === String(number));
  return hasOneSpelling ? number : cell.replace(".", decimalMark);
}
