import type { Row } from "./database.ts";

/** Reads a text column. Like the readers below, it throws on another type, which is a bug in the statement. */

export function textOf(row: Row, column: string): string {
  const value = row[column];
  if (typeof value === "string") return value;
  throw unexpected(row, column, "text");
}

export function textOrNull(row: Row, column: string): string | null {
  return row[column] === null ? null : textOf(row, column);
}

export function wholeOf(row: Row, column: string): bigint {
  const value = row[column];
  if (typeof value === "bigint") return value;
  throw unexpected(row, column, "int8 or a whole numeric");
}

export function wholeOrNull(row: Row, column: string): bigint | null {
  return row[column] === null ? null : wholeOf(row, column);
}

/** Reads an int4, such as a line or a version. */
export function countOf(row: Row, column: string): number {
  const value = row[column];
  if (typeof value === "number") return value;
  throw unexpected(row, column, "int4");
}

export function countOrNull(row: Row, column: string): number | null {
  return row[column] === null ? null : countOf(row, column);
}

export function truthOf(row: Row, column: string): boolean {
  const value = row[column];
  if (typeof value === "boolean") return value;
  throw unexpected(row, column, "boolean");
}

/** Returns the row of a statement that always has one, such as an aggregate. */
export function onlyRow(rows: readonly Row[]): Row {
  const [row] = rows;
  if (row === undefined || rows.length > 1) throw new Error(`expected one row, got ${rows.length}`);
  return row;
}

/** Converts every column to text for display. */
export function rowText(row: Row): Record<string, string | null> {
  return Object.fromEntries(
    Object.entries(row).map(([name, value]) => [name, value === null ? null : String(value)]),
  );
}

function unexpected(row: Row, column: string, wanted: string): TypeError {
  const value = row[column];
  const found = value === undefined ? `only ${Object.keys(row).join(", ")}` : typeof value;
  return new TypeError(`column ${column} must be ${wanted}, but found ${found}`);
}
