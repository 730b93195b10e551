import { hasText, isTableName, splitTableResult } from "./result-value.ts";

// The readers accept a row with more cells than the header, because an audit must read what earlier releases
// published. Whatever shows a row checks it here.

/**
 * Returns an error message if the cells of a table's rows from `start` to before `end`, counted from 0 below the header,
 * may be under the wrong headings. Throws `UnreadableResultError`.
 */
export function describeLongRow(
  name: string,
  bytes: Uint8Array,
  start = 0,
  end = Infinity,
): string | undefined {
  if (!isTableName(name)) return undefined;
  const all = splitTableResult(name, bytes);
  const [header = [], ...rows] = all.filter(hasText);
  const isLong = (cells: readonly string[]) => cells.length > header.length;
  const overflows = (cells: readonly string[]) => hasText(cells.slice(header.length));
  const shown = rows.slice(start, end).filter(isLong);
  if (shown.length === 0) return undefined;
  // Empty cells at the end of a row are harmless, unless another row shows that they belong to a column.
  const row = shown.find(overflows) ?? rows.find(overflows);
  if (row === undefined) return undefined;
  const fix =
    header.length === 1
      ? "Remove a title above the header, give every column a heading, or quote a value that contains the separator"
      : "Give every column a heading, including one of row names, or quote a value that contains the separator";
  return `${name}: row ${all.indexOf(row) + 1} has ${row.length} cells, but the header has ${header.length}, so its values may be under the wrong headings. ${fix}`;
}

/** Does the same for the row of the cell at a pointer, such as `/0/people`. */
export function describeLongRowAt(
  name: string,
  bytes: Uint8Array,
  pointer: string,
): string | undefined {
  const row = /^\/(\d+)\//.exec(pointer)?.[1];
  return row === undefined ? undefined : describeLongRow(name, bytes, Number(row), Number(row) + 1);
}
