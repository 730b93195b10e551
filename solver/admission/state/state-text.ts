import { type ExactJson, exactJsonText, readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { Point } from "@receipts/formats/tables/plain-number.ts";
import { type NumberFormat, scaledText } from "@receipts/formats/tables/scaled-number.ts";
import type { Separator } from "@receipts/formats/tables/split-rows.ts";
import { inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import { valueJson } from "../../bosatsu/evaluate/value-json.ts";
import type { ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn } from "../../program/values.ts";
import { type Amounts, withAmounts } from "../layout/amounts.ts";
import type { Layout } from "../layout/layout.ts";
import { structOf } from "../program/plain-input.ts";
import { type Columns, otherColumns, usualColumns } from "./columns.ts";

type Rows = {
  readonly columns: Columns;
  /** Each key's original row, if the table has columns that are not read. */
  readonly others: ReadonlyMap<string, readonly ExactJson[]>;
};

/** How a file holds a state. */
export type StateForm =
  /** As `valueJson` writes its value. */
  | { readonly tag: "object" }
  /** An array of objects with a field for each column. */
  | (Rows & { readonly tag: "records" })
  | (Rows & { readonly tag: "table"; readonly separator: Separator; readonly mark: () => Point });

export type StateType = {
  readonly type: Type;
  readonly types: ValueTypes;
  /** The type of the values, if the state is a dictionary with string keys. */
  readonly entry: Type | undefined;
  readonly amounts: Amounts;
  readonly layout: Layout;
};

type Writing = StateType & {
  /** The format of the input state. */
  readonly form: StateForm;
  /** The output path, whose extension chooses the format. */
  readonly path: string;
};

/** Writes a state as a file that the next batch starts from, its keys in their order. */
export function stateText(state: Value, writing: Writing): string {
  const { entry, form, path, layout } = writing;
  const wanted = /\.(?:csv|tsv|json)$/i.exec(path)?.[0].toLowerCase();
  const isTable = wanted === undefined ? form.tag === "table" : wanted !== ".json";
  // An object has no place for other columns.
  const isRecords = form.tag === "records" || (form.tag === "table" && form.others.size > 0);
  if (!isTable && !isRecords) return `${objectText(state, writing)}\n`;
  if (entry === undefined) {
    throw sourcesFault(
      `${path}: this program's state is not a dictionary with string keys, so it cannot be written as a table.`,
      "Use a file name that ends in .json.",
    );
  }
  const rows: Rows =
    form.tag === "object"
      ? { columns: usualColumns({ ...writing, entry }), others: new Map() }
      : form;
  const { scale = 0 } = layout;
  const tableMark = () => (form.tag === "table" ? form.mark() : layout.decimalMark);
  const format = { scale, point: isTable && scale > 0 ? tableMark() : undefined };
  const cells = cellsOf(state, { ...writing, ...rows, entry, format });
  if (!isTable) return recordsText(cells, rows.columns);
  const usual = wanted === ".tsv" ? "\t" : ",";
  const separator = form.tag === "table" ? form.separator : usual;
  return tableText(cells, rows.columns, separator);
}

function objectText(state: Value, { type, types, amounts, layout }: Writing): string {
  const text = jsonOf(state, type, types);
  const { scale = 0 } = layout;
  const read = scale === 0 ? undefined : readExactJson(text);
  if (read?.ok !== true || !(read.value instanceof Map)) return text;
  const entries = Array.from(read.value, ([key, value]): [string, ExactJson] => [
    key,
    withAmounts(value, amounts, (units) => decimalOf(units, { scale })),
  ]);
  return exactJsonText(new Map(entries));
}

function jsonOf(value: Value, type: Type, types: ValueTypes): string {
  const written = valueJson(value, type, types);
  if (written.ok) return written.text;
  throw sourcesFault(`The state cannot be written: ${written.problem.message}.`);
}

/** Converts an Int in JSON, a string of digits, to a decimal amount. */
function decimalOf(units: ExactJson, format: NumberFormat): ExactJson {
  return typeof units === "string" ? scaledText(BigInt(units), format) : units;
}

/** Yields each key's row, with the cells as JSON text. */
function* cellsOf(
  state: Value,
  table: StateType & Rows & { readonly entry: Type; readonly format: NumberFormat },
): Generator<readonly string[]> {
  const { columns, others, entry, types, amounts, format } = table;
  const copied = otherColumns(columns);
  const fields = (structOf(entry, types)?.fields ?? []).flatMap(({ name, type }, at) => {
    const place = typeof columns.entry === "number" ? undefined : columns.entry[at];
    const isAmount = amounts !== "itself" && amounts.has(name);
    return place === undefined ? [] : [{ at, place, type, isAmount }];
  });
  const cellOf = (value: Value, type: Type, isAmount: boolean): string => {
    const json = jsonOf(value, type, types);
    return isAmount ? JSON.stringify(decimalOf(JSON.parse(json), format)) : json;
  };
  const held = fieldIn(dataIn(state), 2);
  for (const [key, value] of isEntries(held) ? inOrder(held) : types.entriesOf(state)) {
    const cells = columns.heading.map(() => "");
    cells[columns.key] = JSON.stringify(key);
    for (const at of copied) cells[at] = exactJsonText(others.get(String(key))?.[at] ?? null);
    if (typeof columns.entry === "number") {
      cells[columns.entry] = cellOf(value, entry, amounts === "itself");
    }
    for (const { at, place, type, isAmount } of fields) {
      cells[place] = cellOf(fieldIn(dataIn(value), at + 1), type, isAmount);
    }
    yield cells;
  }
}

function recordsText(rows: Iterable<readonly string[]>, { heading }: Columns): string {
  const names = heading.map((name) => JSON.stringify(name));
  const objects: string[] = [];
  for (const cells of rows) {
    objects.push(`  {${cells.map((cell, at) => `${names[at]}: ${onOneLine(cell)}`).join(", ")}}`);
  }
  return objects.length === 0 ? "[]\n" : `[\n${objects.join(",\n")}\n]\n`;
}

function tableText(
  rows: Iterable<readonly string[]>,
  { heading }: Columns,
  separator: Separator,
): string {
  const line = (cells: readonly string[]): string =>
    `${cells.map((cell) => quotedCell(cell, separator)).join(separator)}\n`;
  const lines = [line(heading)];
  for (const cells of rows) lines.push(line(cells.map(cellText)));
  return lines.join("");
}

/** Converts JSON to a cell: strings lose their quotes, and null becomes empty. */
function cellText(json: string): string {
  if (json === "null") return "";
  return json.startsWith('"') ? String(JSON.parse(json)) : onOneLine(json);
}

/** Joins the lines of JSON text. This is safe because strings escape their line breaks. */
function onOneLine(json: string): string {
  return json.replaceAll(/\n */g, " ");
}

function quotedCell(text: string, separator: Separator): string {
  const needsQuotes = text.includes(separator) || /["\r\n]|^\s|\s$/.test(text);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}
