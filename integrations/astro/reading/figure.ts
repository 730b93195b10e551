import { valueAt } from "@receipts/formats/json/json-pointer.ts";
import { isTableName, jsonOf, resultValue, tableOf } from "receipts/results/result-value.ts";

/** The place of a value in a result. */
export type FigurePlace = {
  /** A JSON pointer: `/total`, or `/0/people` for a cell of a table. */
  readonly at?: string | undefined;
  /** Selects the table row whose first cell has this value. Use it with `column`. */
  readonly row?: string | number | undefined;
  /** The heading of a column. */
  readonly column?: string | undefined;
};

/** `count` is the number of entries in a list or table. Default: `value`. */
export type FigureKind = "value" | "count";

type Found<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: string };

/** A value with the JSON pointer that it was read from. */
export type FoundFigure = { readonly pointer: string; readonly value: string | number | boolean };

type NamedBytes = { readonly name: string; readonly bytes: Uint8Array };

/** Returns the value at a place of a result, or a message that says what is there instead. */
export function figureAt(
  file: NamedBytes,
  place: FigurePlace,
  kind: FigureKind = "value",
): Found<FoundFigure> {
  try {
    return readFigure(file, place, kind);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return { ok: false, problem: `${file.name} cannot be read: ${why}` };
  }
}

function readFigure(
  { name, bytes }: NamedBytes,
  place: FigurePlace,
  kind: FigureKind,
): Found<FoundFigure> {
  const found = pointerOf(place, name, bytes);
  if (!found.ok) return found;
  const pointer = found.value;
  const entries = kind === "count" ? entriesAt(name, bytes, pointer) : undefined;
  if (entries !== undefined) return { ok: true, value: { pointer, value: entries } };
  const value = resultValue(name, bytes, pointer);
  if (!value.ok)
    return {
      ok: false,
      problem: `no value to show at ${pointer || "the top level"}: ${value.why}`,
    };
  if (kind === "count")
    return { ok: false, problem: `${pointer} is a single value; kind="count" needs a list` };
  return { ok: true, value: { pointer, value: value.value } };
}

function pointerOf(
  { at, row, column }: FigurePlace,
  name: string,
  bytes: Uint8Array,
): Found<string> {
  if (row === undefined && column === undefined) return { ok: true, value: at ?? "" };
  if (at !== undefined || row === undefined || column === undefined) {
    return { ok: false, problem: "pass either `at`, or both `row` and `column`" };
  }
  const [heading = [], ...rows] = isTableName(name) ? tableOf(name, bytes) : [];
  if (rows.length === 0) return { ok: false, problem: `${name} is not a table with rows` };
  const names = rows.map(([first = ""]) => first);
  const index = names.indexOf(String(row));
  if (index === -1) {
    const there = some(names);
    return { ok: false, problem: `no row of ${name} starts with ${row}. Available rows: ${there}` };
  }
  if (names.lastIndexOf(String(row)) !== index) {
    const problem = `several rows of ${name} start with ${row}. Select one with at="/${index}/${column}"`;
    return { ok: false, problem };
  }
  if (!heading.includes(column)) {
    return {
      ok: false,
      problem: `${name} has no column ${column}. Available columns: ${some(heading)}`,
    };
  }
  return { ok: true, value: `/${index}/${column.replaceAll("~", "~0").replaceAll("/", "~1")}` };
}

/** Returns how many entries the list at a pointer has, or the rows of a table; undefined where there is none. */
function entriesAt(name: string, bytes: Uint8Array, pointer: string): number | undefined {
  if (isTableName(name)) return pointer === "" ? tableOf(name, bytes).length - 1 : undefined;
  const list = name.endsWith(".json") ? valueAt(jsonOf(name, bytes), pointer) : undefined;
  return Array.isArray(list) ? list.length : undefined;
}

const namesShown = 12;

function some(names: readonly string[]): string {
  const shown = names.slice(0, namesShown).join(", ");
  return names.length > namesShown ? `${shown} … (${names.length} in total)` : shown;
}

/**
 * Returns a value as a page in `language` writes it: with the options of `Intl.NumberFormat` when some are given
 * and it is a number, or a text that is one; else as it stands, with a minus sign as wide as a digit.
 */
export function figureText(
  value: FoundFigure["value"],
  language: string,
  format?: Intl.NumberFormatOptions,
): string {
  const text = String(value);
  if (!/^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text)) return text;
  if (format === undefined) return text.replace(/^-/, "\u2212");
  // Passing the string keeps every digit, which a number would round.
  return new Intl.NumberFormat(language, format).format(text as Intl.StringNumericLiteral);
}
