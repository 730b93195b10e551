import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { eachRow } from "@receipts/formats/tables/each-row.ts";
import { findHeading } from "@receipts/formats/tables/find-table.ts";
import type { Separator } from "@receipts/formats/tables/split-rows.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { shapeOf, type ValueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { type ReadCell, readCell } from "../../program/cells.ts";
import { sourcesFault } from "../../program/fault.ts";
import { plainName } from "../../program/plain-name.ts";
import { readInt, structOf } from "../program/plain-input.ts";
import { type Columns, columnsOf } from "./columns.ts";

type ReadTable = { readonly state: Value; readonly columns: Columns };

/** Reads a table of keys and their entries, row by row. Throws a `FaultError` that names the row. */
export function readTable(
  { path, text }: Source,
  entry: Type,
  types: ValueTypes,
): ReadTable & { readonly separator: Separator } {
  const found = headingIn(text, entry, types);
  if (!("heading" in found)) {
    if (found.code !== "heading") throw unreadable(path, found);
    const columns = columnsOf(found.found, entry, types);
    const why = typeof columns === "string" ? columns : "the header row is missing";
    throw sourcesFault(
      `${path}: row ${found.row}: ${why}.`,
      "The first row must be a header, such as `key,balance`.",
    );
  }
  const { heading, separator } = found;
  const columns = columnsOf(heading, entry, types);
  if (typeof columns === "string") throw sourcesFault(`${path}: row ${found.row}: ${columns}.`);
  const gather = gathering(path, { columns, entry, types });
  const isWhole = shapeOf(entry, types).tag === "Int";
  const balance = isWhole && typeof columns.entry === "number" ? columns.entry : -1;
  const unclosed = eachRow(text, separator, (cells, row) => {
    if (row <= found.row) return;
    // Most rows are a key and some digits.
    const quick = readInt(cells[balance]);
    if (quick !== undefined && gather.addValue((cells[columns.key] ?? "").trim(), quick)) return;
    if (isEmpty(cells)) return;
    gather.add(
      (at, type) => readCell(cells[at] ?? "", type, types),
      (cells[columns.key] ?? "").trim(),
      `row ${row}`,
    );
  });
  if (unclosed !== undefined) throw unreadable(path, { code: "quote", row: unclosed });
  return { state: gather.gathered(), columns, separator };
}

/** Finds the heading: preferably a fitting row with numbers below it, otherwise the first fitting row. */
function headingIn(text: string, entry: Type, types: ValueTypes): ReturnType<typeof findHeading> {
  const isFit = (cells: readonly string[]): boolean =>
    typeof columnsOf(cells, entry, types) === "object" && !cells.some(isNumber);
  let above: readonly string[] = [];
  const found = findHeading(text, (cells, next) => {
    const isAboveNumbers = isFit(cells) && next.length === cells.length && next.some(isNumber);
    // If the row above also fits, this one is probably data with a malformed number.
    const isFirst = !isFit(above) || cells.some((cell) => plainName(cell) === "balance");
    above = cells;
    return isAboveNumbers && isFirst;
  });
  return "heading" in found ? found : findHeading(text, isFit);
}

function isNumber(cell: string): boolean {
  return /^[-+]?\d[\d.,eE+]*$/.test(cell);
}

function isEmpty(cells: readonly string[]): boolean {
  return cells.every((cell) => cell.trim() === "");
}

function unreadable(path: string, { code, row = 1 }: { code: string; row?: number }): Error {
  return code === "empty"
    ? sourcesFault(
        `${path}: the file is empty.`,
        "A table must start with a header row, such as `key,balance`.",
      )
    : sourcesFault(`${path}: row ${row}: unclosed quote, or a quote inside an unquoted field.`);
}

/** Reads rows as a database writes them in JSON: objects with a field for each column. */
export function readRecords(
  { path, rows }: { readonly path: string; readonly rows: readonly ExactJson[] },
  entry: Type,
  types: ValueTypes,
): ReadTable {
  const [first] = rows;
  const heading = first instanceof Map ? [...first.keys()].map(String) : [];
  const columns = columnsOf(heading, entry, types);
  if (typeof columns === "string") throw sourcesFault(`${path}: at /0: ${columns}.`);
  const gather = gathering(path, { columns, entry, types });
  for (const [at, row] of rows.entries()) {
    if (!(row instanceof Map)) throw sourcesFault(`${path}: at /${at}: expected an object.`);
    const cell = (place: number): ExactJson | undefined => row.get(heading[place] ?? "");
    const key = cell(columns.key);
    gather.add(
      (place) => ({ ok: true, json: cell(place) }),
      typeof key === "string" || typeof key === "bigint" ? String(key) : "",
      `at /${at}`,
    );
  }
  return { state: gather.gathered(), columns };
}

type CellOf = (column: number, type: Type) => ReadCell;

function gathering(
  path: string,
  { columns, entry, types }: { columns: Columns; entry: Type; types: ValueTypes },
): {
  readonly add: (cell: CellOf, key: string, place: string) => void;
  /** Fast path. Returns false on failure; `add` then reports the reason. */
  readonly addValue: (key: string, value: Value) => boolean;
  readonly gathered: () => Value;
} {
  const { add, gathered } = types.gatherDict();
  const read =
    typeof columns.entry === "number" ? numberIn(columns.entry) : structIn(columns.entry);
  return {
    gathered,
    addValue: (key, value) => key !== "" && add(key, value),
    add: (cell, key, place) => {
      const fault = (why: string): Error => sourcesFault(`${path}: ${place}: ${why}.`);
      if (key === "") throw fault(`the column ${inMessage(nameOf(columns.key))} is empty`);
      const value = valueFromJson(read(cell, fault), entry, types);
      if (!value.ok) {
        const [problem] = value.problems;
        const [balance = ""] = columns.heading.filter((_, at) => at === columns.entry);
        throw fault(`${problem?.pointer.slice(1) || balance}: ${problem?.message}`);
      }
      if (!add(key, value.value)) throw fault(`the key ${inMessage(key)} appears twice`);
    },
  };

  function nameOf(column: number): string {
    return columns.heading[column] ?? "";
  }

  function jsonOf(cell: CellOf, column: number, type: Type, fault: (why: string) => Error) {
    const found = cell(column, type);
    if (!found.ok) throw fault(`column ${inMessage(nameOf(column))}: ${found.why}`);
    return found.json;
  }

  function numberIn(column: number) {
    return (cell: CellOf, fault: (why: string) => Error): ExactJson => {
      const json = jsonOf(cell, column, entry, fault);
      if (json === undefined) throw fault(`the column ${inMessage(nameOf(column))} is empty`);
      return json;
    };
  }

  function structIn(places: readonly (number | undefined)[]) {
    const fields = structOf(entry, types)?.fields ?? [];
    return (cell: CellOf, fault: (why: string) => Error): ExactJson =>
      new Map(
        fields.flatMap(({ name, type }, at): [string, ExactJson][] => {
          const place = places[at];
          const json = place === undefined ? undefined : jsonOf(cell, place, type, fault);
          return json === undefined ? [] : [[name, json]];
        }),
      );
  }
}
