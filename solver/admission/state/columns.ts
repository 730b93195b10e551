import { inMessage } from "@receipts/formats/text/message-text.ts";
import { shapeOf, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import { plainName } from "../../program/plain-name.ts";
import type { Layout } from "../layout/layout.ts";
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

/** The type of a state's entries, and the user's choice of columns. */
export type Entries = { readonly entry: Type; readonly types: ValueTypes; readonly layout: Layout };

/** Returns the value type of a dictionary with string keys, or undefined for other types. */
export function entryType(type: Type, types: ValueTypes): Type | undefined {
  const shape = shapeOf(type, types);
  const isByText = shape.tag === "Dict" && shapeOf(shape.key, types).tag === "String";
  return isByText ? shape.value : undefined;
}

/** Returns the default columns, used when no input file names them. */
export function usualColumns({ entry, types, layout }: Entries): Columns {
  const { keyColumn = "key", balanceColumn = "balance" } = layout;
  const fields = structOf(entry, types)?.fields;
  if (fields === undefined) return { heading: [keyColumn, balanceColumn], key: 0, entry: 1 };
  const names = fields.map(({ name }) => name);
  return { heading: [keyColumn, ...names], key: 0, entry: names.map((_, at) => at + 1) };
}

/** Returns the indexes of the columns that are not read. */
export function otherColumns({ heading, key, entry }: Columns): readonly number[] {
  const read = [key, entry].flat();
  return heading.flatMap((_, at) => (read.includes(at) ? [] : [at]));
}

/**
 * Finds the key column, and the balance column or a column for each field of a struct. Names are matched
 * ignoring case. Returns an error message if a column is missing or the choice is not certain.
 */
export function columnsOf(heading: readonly string[], entries: Entries): Columns | string {
  const { keyColumn, balanceColumn, ignoreColumn = [] } = entries.layout;
  for (const name of [keyColumn, balanceColumn]) {
    const problem = name === undefined ? undefined : notUnique(heading, name);
    if (problem !== undefined) return problem;
  }
  const [chosenKey] = keyColumn === undefined ? [] : placesOf(heading, keyColumn);
  const ignored = ignoreColumn.flatMap((name) => placesOf(heading, name));
  const free = [...heading.keys()].filter((at) => at !== chosenKey && !ignored.includes(at));
  const entry = entryColumns(heading, { ...entries, free, hasKey: chosenKey !== undefined });
  if (typeof entry === "string") return entry;
  if (entry === chosenKey) return "--key-column and --balance-column name the same column";
  const others = free.filter((at) => ![entry].flat().includes(at));
  const [key, other] = chosenKey === undefined ? others : [chosenKey];
  if (key === undefined) return `the key column is missing; found ${listed(heading)}`;
  if (other === undefined) return { heading, key, entry };
  const left = listed(others.map((at) => heading[at] ?? ""));
  return `the key could be any of ${left}; choose one with --key-column`;
}

function entryColumns(
  heading: readonly string[],
  { entry, types, layout, free, hasKey }: Entries & { free: readonly number[]; hasKey: boolean },
): Columns["entry"] | string {
  const fields = structOf(entry, types)?.fields;
  if (fields !== undefined) {
    const used = fields.filter((it) => !it.default || placesOf(heading, it.name).length > 0);
    const problem = used.map(({ name }) => notUnique(heading, name)).find((it) => it !== undefined);
    return problem ?? fields.map(({ name }) => placesOf(heading, name)[0]);
  }
  const [chosen] =
    layout.balanceColumn === undefined ? [] : placesOf(heading, layout.balanceColumn);
  const named = free.filter((at) => plainName(heading[at] ?? "") === "balance");
  const last = free.length === (hasKey ? 1 : 2) ? free.at(-1) : undefined;
  const balance = chosen ?? (named.length === 1 ? named[0] : last);
  if (balance !== undefined) return balance;
  const fix = free.length > 1 ? "; choose them with --key-column and --balance-column" : "";
  return `expected two columns, the key and its balance; found ${listed(heading)}${fix}`;
}

/** Returns the columns with exactly this name, or else those that differ only in case and spacing. */
function placesOf(heading: readonly string[], name: string): readonly number[] {
  const exact = heading.flatMap((each, at) => (each === name ? [at] : []));
  if (exact.length > 0) return exact;
  return heading.flatMap((each, at) => (plainName(each) === plainName(name) ? [at] : []));
}

function notUnique(heading: readonly string[], name: string): string | undefined {
  const { length } = placesOf(heading, name);
  if (length === 0) return `there is no column ${inMessage(name)} among ${listed(heading)}`;
  return length === 1 ? undefined : `the column ${inMessage(name)} appears twice`;
}

function listed(names: readonly string[]): string {
  return names.map(inMessage).join(", ");
}
