import { escapePointerToken, getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import type { Result } from "@receipts/formats/result.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { isTableName, jsonOf, resultValue, tableOf } from "receipts/results/result-value.ts";

/** Selects a value in an output file. */
export type FigureSelector = {
  /** A JSON pointer: `/total`, or `/0/people` for a cell of a table. */
  readonly at?: string | undefined;
  /** Selects the table row whose first cell has this value. Use it with `column`. */
  readonly row?: string | number | undefined;
  /** The heading of a column. */
  readonly column?: string | undefined;
};

/** `count` is the number of entries in a list or table. Default: `value`. */
export type FigureKind = "value" | "count";

/** A value with the JSON pointer that it was read from. */
export type ResolvedFigure = {
  readonly pointer: string;
  readonly value: string | number | boolean;
};

type NamedBytes = { readonly name: string; readonly bytes: Uint8Array };

/** Returns the selected value of an output, or an error message that says what is there instead. */
export function findFigure(
  file: NamedBytes,
  selector: FigureSelector,
  kind: FigureKind = "value",
): Result<ResolvedFigure, string> {
  try {
    return readFigure(file, selector, kind);
  } catch (error) {
    const reason = getErrorMessage(error);
    return { ok: false, error: `${file.name} cannot be read: ${reason}` };
  }
}

function readFigure(
  { name, bytes }: NamedBytes,
  selector: FigureSelector,
  kind: FigureKind,
): Result<ResolvedFigure, string> {
  const resolved = resolvePointer(selector, name, bytes);
  if (!resolved.ok) return resolved;
  const pointer = resolved.value;
  const entries = kind === "count" ? countEntries(name, bytes, pointer) : undefined;
  if (entries !== undefined) return { ok: true, value: { pointer, value: entries } };
  const value = resultValue(name, bytes, pointer);
  if (!value.ok)
    return {
      ok: false,
      error: `no value to show at ${pointer || "the top level"}: ${value.why}`,
    };
  if (kind === "count")
    return { ok: false, error: `${pointer} is a single value; kind="count" needs a list` };
  return { ok: true, value: { pointer, value: value.value } };
}

function resolvePointer(
  { at, row, column }: FigureSelector,
  name: string,
  bytes: Uint8Array,
): Result<string, string> {
  if (row === undefined && column === undefined) return { ok: true, value: at ?? "" };
  if (at !== undefined || row === undefined || column === undefined) {
    return { ok: false, error: "pass either `at`, or both `row` and `column`" };
  }
  const [heading = [], ...rows] = isTableName(name) ? tableOf(name, bytes) : [];
  if (rows.length === 0) return { ok: false, error: `${name} is not a table with rows` };
  const names = rows.map(([first = ""]) => first);
  const index = names.indexOf(String(row));
  if (index === -1) {
    const available = formatNames(names);
    return {
      ok: false,
      error: `no row of ${name} starts with ${row}. Available rows: ${available}`,
    };
  }
  if (names.lastIndexOf(String(row)) !== index) {
    const error = `several rows of ${name} start with ${row}. Select one with at="/${index}/${column}"`;
    return { ok: false, error };
  }
  if (!heading.includes(column)) {
    return {
      ok: false,
      error: `${name} has no column ${column}. Available columns: ${formatNames(heading)}`,
    };
  }
  return { ok: true, value: `/${index}/${escapePointerToken(column)}` };
}

/** Returns the length of the list at a pointer, or the number of rows of a table. Returns undefined for anything else. */
function countEntries(name: string, bytes: Uint8Array, pointer: string): number | undefined {
  if (isTableName(name)) return pointer === "" ? tableOf(name, bytes).length - 1 : undefined;
  const list = name.endsWith(".json") ? getAtPointer(jsonOf(name, bytes), pointer) : undefined;
  return Array.isArray(list) ? list.length : undefined;
}

const maxListedNames = 12;

function formatNames(names: readonly string[]): string {
  const listed = names.slice(0, maxListedNames).join(", ");
  return names.length > maxListedNames ? `${listed} … (${names.length} in total)` : listed;
}

/**
 * Formats a value for a page in `language`. A number or numeric string uses the `Intl.NumberFormat` options if there
 * are any. Without options it keeps its digits, with a typographic minus sign. Other values are unchanged.
 */
export function formatFigureValue(
  value: ResolvedFigure["value"],
  language: string,
  format?: Intl.NumberFormatOptions,
): string {
  const text = String(value);
  if (!/^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text)) return text;
  if (format === undefined) return text.replace(/^-/, "\u2212");
  // Passing the string keeps every digit, which a number would round.
  return new Intl.NumberFormat(language, format).format(text as Intl.StringNumericLiteral);
}
