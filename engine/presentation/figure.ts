import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";
import type { Result } from "@receipts/formats/result.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import {
  type CsvDialect,
  getDeclaredDialect,
  getImpliedDialect,
  isReadAsCsv,
  parseCsv,
  toPlainNumber,
} from "../results/csv.ts";
import { describeDoubtfulCount, describeDoubtfulRows } from "../results/csv-warnings.ts";
import { describeLongRowAt } from "../results/long-rows.ts";
import { countEntries, getResultValue } from "../results/result-value.ts";

/** Selects a value in an output file. */
export type FigureSelector = CsvDialect & {
  /** A JSON pointer: `/total`, or `/0/people` for a cell of a table. */
  readonly at?: string | undefined;
  /** Selects the table row whose first cell has this value. Use it with `column`. */
  readonly row?: string | number | undefined;
  /** The heading of a column. */
  readonly column?: string | undefined;
};

/**
 * What a `<Figure>` shows: the selected value itself (the default), or the number of entries in the selected list or
 * table.
 */
export type FigureKind = "value" | "count";

/** A value with the JSON pointer that it was read from. */
export type ResolvedFigure = {
  readonly pointer: string;
  readonly value: string | number | boolean;
  readonly csv?: CsvDialect | undefined;
  /** The reason why the table may have been misread. */
  readonly warning?: string | undefined;
};

type NamedBytes = { readonly name: string; readonly bytes: Uint8Array };

/**
 * Returns the selected value from an output file. If there is none, returns an error message that describes what the
 * file contains instead.
 */
export function findFigure(
  file: NamedBytes,
  selector: FigureSelector,
  kind: FigureKind = "value",
): Result<ResolvedFigure, string> {
  try {
    const { name, bytes } = file;
    const csv =
      getDeclaredDialect(selector) ??
      (selector.row === undefined ? undefined : getImpliedDialect(name, bytes));
    const warning =
      describeDoubtfulRows(name, bytes, csv) ??
      (kind === "count" ? describeDoubtfulCount(name, bytes, csv) : undefined);
    const found = readFigure(file, selector, kind, csv);
    if (found.ok) return { ok: true, value: { ...found.value, csv, warning } };
    const isExplained = warning === undefined || warning === found.error;
    return isExplained ? found : { ok: false, error: `${found.error}. ${warning}` };
  } catch (error) {
    const reason = getErrorMessage(error);
    return { ok: false, error: `${file.name} cannot be read: ${reason}` };
  }
}

function readFigure(
  { name, bytes }: NamedBytes,
  selector: FigureSelector,
  kind: FigureKind,
  csv: CsvDialect | undefined,
): Result<ResolvedFigure, string> {
  const pointerResult = resolvePointer(selector, name, bytes, csv);
  if (!pointerResult.ok) return pointerResult;
  const pointer = pointerResult.value;
  const entryCount = kind === "count" ? countEntries(name, bytes, pointer, csv) : undefined;
  if (entryCount !== undefined) return { ok: true, value: { pointer, value: entryCount } };
  const longRow = describeLongRowAt(name, bytes, pointer, csv);
  if (longRow !== undefined) return { ok: false, error: longRow };
  const lookup = getResultValue(name, bytes, pointer, csv);
  if (!lookup.ok)
    return {
      ok: false,
      error: `no value to show at ${pointer || "the top level"}: ${lookup.reason}`,
    };
  if (kind === "count")
    return { ok: false, error: `${pointer} is a single value; kind="count" needs a list` };
  return { ok: true, value: { pointer, value: lookup.value } };
}

function resolvePointer(
  { at, row, column }: FigureSelector,
  name: string,
  bytes: Uint8Array,
  csv: CsvDialect | undefined,
): Result<string, string> {
  if (row === undefined && column === undefined) return { ok: true, value: at ?? "" };
  if (at !== undefined || row === undefined || column === undefined) {
    return { ok: false, error: "pass either `at`, or both `row` and `column`" };
  }
  const [heading = [], ...rows] = isReadAsCsv(name, csv) ? parseCsv(name, bytes, csv) : [];
  if (rows.length === 0) return { ok: false, error: `${name} is not a table with rows` };
  if (row !== "" && rows.every(([firstCell]) => firstCell === ""))
    return {
      ok: false,
      error: `the first column of ${name} is empty. Select a cell as in at="/0/${column}"`,
    };
  const rowNames = rows.map(([firstCell = ""]) => firstCell);
  const [index, ...others] = findNames(rowNames, toPlainNumber(String(row), csv?.decimalMark));
  if (index === undefined) {
    const availableRows = formatNames(rowNames);
    return {
      ok: false,
      error: `no row of ${name} starts with ${row}. Available rows: ${availableRows}`,
    };
  }
  if (others.length > 0) {
    const error = `several rows of ${name} start with ${row}. Select one with at="/${index}/${column}"`;
    return { ok: false, error };
  }
  const found = heading[findNames(heading, column)[0] ?? -1];
  if (found === undefined) {
    return {
      ok: false,
      error: `${name} has no column ${column}. Available columns: ${formatNames(heading)}`,
    };
  }
  const key = found === column ? column : found.trim();
  return { ok: true, value: `/${index}/${escapePointerToken(key)}` };
}

/** Returns the indexes of a name. Its Unicode form and the spaces around it matter only if it occurs exactly as it is given. */
function findNames(names: readonly string[], name: string): readonly number[] {
  const isExact = names.includes(name);
  const matches = (each: string) =>
    isExact ? each === name : each.trim().normalize() === String(name).trim().normalize();
  return names.flatMap((each, index) => (matches(each) ? index : []));
}

const maxListedNames = 12;

function formatNames(names: readonly string[]): string {
  const listedNames = names.slice(0, maxListedNames).join(", ");
  return names.length > maxListedNames
    ? `${listedNames} … (${names.length} in total)`
    : listedNames;
}
