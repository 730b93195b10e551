import { shapeOf, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import { plainName } from "../../program/plain-name.ts";
import { structOf } from "../program/plain-input.ts";

/** The roles of the columns in a table of balances. */
export type Columns = {
  /** The column names from the file, or the defaults. */
  readonly heading: readonly string[];
  /** The place of the column that names the key. */
  readonly key: number;
  /** The index of the balance column or, for a struct, of each field's column if present. */
  readonly entry: number | readonly (number | undefined)[];
};

/** Returns the value type of a dictionary with string keys, or undefined for other types. */
export function entryType(type: Type, types: ValueTypes): Type | undefined {
  const shape = shapeOf(type, types);
  const isByText = shape.tag === "Dict" && shapeOf(shape.key, types).tag === "String";
  return isByText ? shape.value : undefined;
}

/** Returns the default columns, used when no input file names them. */
export function usualColumns(entry: Type, types: ValueTypes): Columns {
  const fields = structOf(entry, types)?.fields;
  if (fields === undefined) return { heading: ["key", "balance"], key: 0, entry: 1 };
  const names = fields.map(({ name }) => name);
  return { heading: ["key", ...names], key: 0, entry: names.map((_, at) => at + 1) };
}

/**
 * Matches columns to a struct's fields by name, ignoring case; the remaining column is the key. Returns an
 * error message if that fails.
 */
export function columnsOf(
  heading: readonly string[],
  entry: Type,
  types: ValueTypes,
): Columns | string {
  const names = heading.map((name) => plainName(name));
  const fields = structOf(entry, types)?.fields;
  if (fields === undefined) {
    if (heading.length !== 2) {
      return `expected two columns, the key and its balance; found ${listed(heading)}`;
    }
    const balance = names.indexOf("balance") === 0 ? 0 : 1;
    return { heading, key: 1 - balance, entry: balance };
  }
  const places = fields.map(({ name }) => {
    const at = names.indexOf(plainName(name));
    return at === -1 ? undefined : at;
  });
  const missing = fields.filter((field, at) => places[at] === undefined && !field.default);
  const [first] = missing;
  if (first !== undefined) return `there is no column ${first.name} among ${listed(heading)}`;
  const others = heading.flatMap((_, at) => (places.includes(at) ? [] : [at]));
  const [key, other] = others;
  if (key === undefined) return `the key column is missing; found ${listed(heading)}`;
  if (other !== undefined) {
    const left = others.map((at) => heading[at] ?? "");
    return `expected one key column; found ${listed(left)}`;
  }
  return { heading, key, entry: places };
}

function listed(names: readonly string[]): string {
  return names.map((name) => `"${name}"`).join(", ");
}
