import type { Separator } from "@receipts/formats/tables/split-rows.ts";
import { inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import { valueJson } from "../../bosatsu/evaluate/value-json.ts";
import type { ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn } from "../../program/values.ts";
import { structOf } from "../program/plain-input.ts";
import { type Columns, entryType, usualColumns } from "./columns.ts";

/** How a file holds a state. */
export type StateForm =
  /** As `valueJson` writes its value. */
  | { readonly tag: "object" }
  /** An array of objects with a field for each column. */
  | { readonly tag: "records"; readonly columns: Columns }
  | { readonly tag: "table"; readonly columns: Columns; readonly separator: Separator };

type Writing = {
  readonly type: Type;
  readonly types: ValueTypes;
  /** The format of the input state. */
  readonly form: StateForm;
  /** The output path, whose extension chooses the format. */
  readonly path: string;
};

/** Writes a state as a file that the next batch starts from, its keys in their order. */
export function stateText(state: Value, { type, types, form, path }: Writing): string {
  const entry = entryType(type, types);
  const wanted = /\.(?:csv|tsv|json)$/i.exec(path)?.[0].toLowerCase();
  const isTable = wanted === undefined ? form.tag === "table" : wanted !== ".json";
  if (!isTable && (form.tag !== "records" || entry === undefined)) {
    return `${jsonOf(state, type, types)}\n`;
  }
  if (entry === undefined) {
    throw sourcesFault(
      `${path}: this program's state is not a dictionary with string keys, so it cannot be written as a table.`,
      "Use a file name that ends in .json.",
    );
  }
  const columns = "columns" in form ? form.columns : usualColumns(entry, types);
  const cells = cellsOf(state, entry, { columns, types });
  if (!isTable) return recordsText(cells, columns);
  const usual = wanted === ".tsv" ? "\t" : ",";
  const separator = form.tag === "table" ? form.separator : usual;
  return tableText(cells, columns, separator);
}

function jsonOf(value: Value, type: Type, types: ValueTypes): string {
  const written = valueJson(value, type, types);
  if (written.ok) return written.text;
  throw sourcesFault(`The state cannot be written: ${written.problem.message}.`);
}

/** Yields each key's row, with the cells as JSON text. */
function* cellsOf(
  state: Value,
  entry: Type,
  { columns, types }: { readonly columns: Columns; readonly types: ValueTypes },
): Generator<readonly string[]> {
  const fields = structOf(entry, types)?.fields ?? [];
  const held = fieldIn(dataIn(state), 2);
  for (const [key, value] of isEntries(held) ? inOrder(held) : types.entriesOf(state)) {
    const cells = columns.heading.map(() => "");
    cells[columns.key] = JSON.stringify(key);
    if (typeof columns.entry === "number") {
      cells[columns.entry] = jsonOf(value, entry, types);
    } else {
      for (const [at, place] of columns.entry.entries()) {
        const field = fields[at];
        if (place === undefined || field === undefined) continue;
        cells[place] = jsonOf(fieldIn(dataIn(value), at + 1), field.type, types);
      }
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
