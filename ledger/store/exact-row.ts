import type { Row, SqlValue } from "./database.ts";

/** Parses an integer `numeric`, such as a sum of int8, as a BigInt. Other numerics stay text. */
export function parseNumeric(text: string): bigint | string {
  return /^-?\d+$/.test(text) ? BigInt(text) : text;
}

/** Returns a value as the text that the database sent. It is the parser for times, dates and JSON. */
export function keepAsText(text: string): string {
  return text;
}

/** Returns a driver's row unchanged. Throws if a column has an unsupported type. */
export function toExactRow(row: Readonly<Record<string, unknown>>): Row {
  if (isExact(row)) return row;
  const name = Object.keys(row).find((column) => !isSqlValue(row[column]));
  throw new TypeError(`column ${name} has a type that the ledger does not read`);
}

function isExact(row: Readonly<Record<string, unknown>>): row is Row {
  return Object.values(row).every(isSqlValue);
}

function isSqlValue(value: unknown): value is SqlValue {
  switch (typeof value) {
    case "string":
    case "bigint":
    case "number":
    case "boolean":
      return true;
    default:
      return value === null || value instanceof Uint8Array;
  }
}
