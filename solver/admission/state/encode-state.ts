import {
  type ExactJson,
  readExactJson,
  stringifyExactJson,
} from "@receipts/formats/json/exact-json.ts";
import type { DecimalMark } from "@receipts/formats/tables/normalize-number.ts";
import { formatScaledNumber, type NumberFormat } from "@receipts/formats/tables/scaled-number.ts";
import type { CellSeparator } from "@receipts/formats/tables/split-rows.ts";
import { getSortedEntries, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import { valueToJson } from "../../bosatsu/evaluate/value-to-json.ts";
import type { ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { createInputError } from "../../program/input-error.ts";
import { expectData, getDataField } from "../../program/values.ts";
import { type AmountFields, mapAmounts } from "../layout/amounts.ts";
import type { FileLayout } from "../layout/layout.ts";
import { getStruct } from "../program/flat-input.ts";
import { getDefaultColumns, getUnreadColumns, type StateColumns } from "./columns.ts";

type RowLayout = {
  readonly columns: StateColumns;
  /** Each key's original row, if the table has columns that are not read or the row has an empty cell. */
  readonly originalRows: ReadonlyMap<string, readonly ExactJson[]>;
};

/** The format of a state file. */
export type StateFileFormat =
  /** The JSON encoding of the state's value. */
  | { readonly tag: "object" }
  /** An array of objects with a field for each column. */
  | (RowLayout & { readonly tag: "records" })
  | (RowLayout & {
      readonly tag: "table";
      readonly separator: CellSeparator;
      /** Returns the file's decimal mark. */
      readonly mark: () => DecimalMark;
    });

export type StateType = {
  readonly type: Type;
  readonly types: ValueTypes;
  /** The type of the values, if the state is a dictionary with string keys. */
  readonly entry: Type | undefined;
  readonly amounts: AmountFields;
  readonly layout: FileLayout;
};

type WriteContext = StateType & {
  /** The format of the input state. */
  readonly inputFormat: StateFileFormat;
  /** The output path, whose extension chooses the format. */
  readonly path: string;
};

/** Encodes a state, in key order, as the file that the next batch starts from. */
export function encodeState(state: Value, context: WriteContext): string {
  const { entry, inputFormat, path, layout } = context;
  const extension = /\.(?:csv|tsv|json)$/i.exec(path)?.[0].toLowerCase();
  const isTable = extension === undefined ? inputFormat.tag === "table" : extension !== ".json";
  // The object format cannot hold extra columns.
  const isRecords =
    inputFormat.tag === "records" ||
    (inputFormat.tag === "table" &&
      inputFormat.originalRows.size > 0 &&
      getUnreadColumns(inputFormat.columns).length > 0);
  if (!isTable && !isRecords) return `${encodeObject(state, context)}\n`;
  if (entry === undefined) {
    throw createInputError(
      `${path}: this program's state is not a dictionary with string keys, so it cannot be written as a table.`,
      "Use a file name that ends in .json.",
    );
  }
  const rows: RowLayout =
    inputFormat.tag === "object"
      ? { columns: getDefaultColumns({ ...context, entry }), originalRows: new Map() }
      : inputFormat;
  const { scale = 0 } = layout;
  const getDecimalMark = () =>
    inputFormat.tag === "table" ? inputFormat.mark() : layout.decimalMark;
  const numberFormat = { scale, point: isTable && scale > 0 ? getDecimalMark() : undefined };
  const cells = generateRows(state, { ...context, ...rows, entry, format: numberFormat, isTable });
  if (!isTable) return encodeRecords(cells, rows.columns);
  const defaultSeparator = extension === ".tsv" ? "\t" : ",";
  const separator = inputFormat.tag === "table" ? inputFormat.separator : defaultSeparator;
  // The mark overrides --encoding when the next batch reads this file, which is UTF-8.
  const byteOrderMark = layout.encoding === undefined ? "" : "\ufeff";
  return byteOrderMark + encodeTable(cells, rows.columns, separator);
}

function encodeObject(state: Value, { type, types, amounts, layout }: WriteContext): string {
  const text = encodeValue(state, type, types);
  const { scale = 0 } = layout;
  const parsed = scale === 0 ? undefined : readExactJson(text);
  if (parsed?.ok !== true || !(parsed.value instanceof Map)) return text;
  const entries = Array.from(parsed.value, ([key, value]): [string, ExactJson] => [
    key,
    mapAmounts(value, amounts, (units) => toDecimal(units, { scale })),
  ]);
  return stringifyExactJson(new Map(entries));
}

function encodeValue(value: Value, type: Type, types: ValueTypes): string {
  const encoded = valueToJson(value, type, types);
  if (encoded.ok) return encoded.value;
  throw createInputError(`The state cannot be written: ${encoded.error.message}.`);
}

/** Converts an Int in JSON, a string of digits, to a decimal amount. */
function toDecimal(units: ExactJson, format: NumberFormat): ExactJson {
  return typeof units === "string" ? formatScaledNumber(BigInt(units), format) : units;
}

/** Yields each key's row, with the cells as JSON text. */
function* generateRows(
  state: Value,
  table: StateType &
    RowLayout & { readonly entry: Type; readonly format: NumberFormat; readonly isTable: boolean },
): Generator<readonly string[]> {
  const { columns, originalRows, entry, types, amounts, format, isTable } = table;
  const copiedColumns = getUnreadColumns(columns);
  const fields = (getStruct(entry, types)?.fields ?? []).flatMap(({ name, type }, index) => {
    const column = typeof columns.entry === "number" ? undefined : columns.entry[index];
    const isAmount = amounts !== "itself" && amounts.has(name);
    return column === undefined ? [] : [{ index, column, type, isAmount }];
  });
  const encodeCell = (value: Value, type: Type, isAmount: boolean): string => {
    const json = encodeValue(value, type, types);
    return isAmount ? JSON.stringify(toDecimal(JSON.parse(json), format)) : json;
  };
  const contents = getDataField(expectData(state), 2);
  for (const [key, value] of isEntries(contents)
    ? getSortedEntries(contents)
    : types.getEntries(state)) {
    const cells = columns.heading.map(() => "");
    cells[columns.key] = JSON.stringify(key);
    const original = originalRows.get(String(key));
    for (const index of copiedColumns) cells[index] = stringifyExactJson(original?.[index] ?? null);
    if (typeof columns.entry === "number") {
      cells[columns.entry] = encodeCell(value, entry, amounts === "itself");
    }
    for (const { index, column, type, isAmount } of fields) {
      const json = encodeCell(getDataField(expectData(value), index + 1), type, isAmount);
      cells[column] = isTable ? keepEmptyCell(json, original?.[column]) : json;
    }
    yield cells;
  }
}

/** A field reads `""` and NULL as the same value, so a cell that stays empty is written as it was read. */
function keepEmptyCell(json: string, original: ExactJson | undefined): string {
  const staysEmpty = (original === null || original === "") && jsonToCell(json) === "";
  return staysEmpty ? JSON.stringify(original) : json;
}

function encodeRecords(rows: Iterable<readonly string[]>, { heading }: StateColumns): string {
  const names = heading.map((name) => JSON.stringify(name));
  const objects: string[] = [];
  for (const cells of rows) {
    objects.push(
      `  {${cells.map((cell, index) => `${names[index]}: ${joinLines(cell)}`).join(", ")}}`,
    );
  }
  return objects.length === 0 ? "[]\n" : `[\n${objects.join(",\n")}\n]\n`;
}

function encodeTable(
  rows: Iterable<readonly string[]>,
  { heading }: StateColumns,
  separator: CellSeparator,
): string {
  // PostgreSQL's COPY reads an empty cell as NULL, unless it is quoted.
  const formatCell = (json: string) =>
    json === '""' ? json : quoteCell(jsonToCell(json), separator);
  const lines = [heading.map((name) => quoteCell(name, separator)).join(separator)];
  for (const cells of rows) lines.push(cells.map(formatCell).join(separator));
  return `${lines.join("\n")}\n`;
}

/** Converts JSON to a cell: strings lose their quotes, and null becomes empty. */
function jsonToCell(json: string): string {
  if (json === "null") return "";
  return json.startsWith('"') ? String(JSON.parse(json)) : joinLines(json);
}

/** Joins the lines of JSON text. This is safe because strings escape their line breaks. */
function joinLines(json: string): string {
  return json.replaceAll(/\n */g, " ");
}

function quoteCell(text: string, separator: CellSeparator): string {
  const needsQuotes = text.includes(separator) || /["\r\n]|^\s|\s$/.test(text);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}
