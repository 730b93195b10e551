import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { findHeading } from "@receipts/formats/tables/find-table.ts";
import { plainNumber } from "@receipts/formats/tables/plain-number.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import { shapeOf } from "../../bosatsu/evaluate/value-types.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { type ReadCell, readCell } from "../../program/cells.ts";
import { sourcesFault } from "../../program/fault.ts";
import { plainName } from "../../program/plain-name.ts";
import { type Amounts, jsonUnits } from "../layout/amounts.ts";
import { type Header, isBlank, misplacedQuote, numberStyle, rowsOf } from "../layout/rows.ts";
import { readInt, structOf } from "../program/plain-input.ts";
import { type Columns, columnsOf, type Entries, otherColumns } from "./columns.ts";
import type { StateForm } from "./state-text.ts";

export type ReadState = {
  readonly state: Value;
  readonly form: StateForm;
  /** The last row of a table. */
  readonly last?: { readonly key: string; readonly row: number } | undefined;
};

type Reading = Entries & { readonly amounts: Amounts };

/** Reads a table of keys and their entries, row by row. Throws a `FaultError` that names the row. */
export function readTable(source: Source, reading: Reading): ReadState {
  const { path } = source;
  const { entry, types, layout } = reading;
  const header = headerOf(source, reading);
  const { heading, separator } = header;
  const columns = columnsOf(heading, reading);
  if (typeof columns === "string") throw sourcesFault(`${path}: row ${header.row}: ${columns}.`);
  const rows = rowsOf(source, header);
  const numeric = [columns.entry].flat().filter((at) => at !== undefined);
  const style = numberStyle(rows, numeric, { ...layout, separator });
  const scaled = { ...style, scale: layout.scale };
  const whole = { ...style, scale: layout.scale === undefined ? undefined : 0 };
  const gather = gathering(path, columns, reading);
  const isWhole = shapeOf(entry, types).tag === "Int" && (layout.scale ?? 0) === 0;
  const balance = isWhole && typeof columns.entry === "number" ? columns.entry : -1;
  const others = new Map<string, readonly ExactJson[]>();
  const hasOthers = otherColumns(columns).length > 0;
  const last = { key: "", row: 0 };
  rows((cells, row) => {
    const key = cells[columns.key] ?? "";
    last.key = key;
    last.row = row;
    if (hasOthers) others.set(key, cells);
    // Most rows are a key and some digits.
    const quick = readInt(cells[balance]);
    if (quick !== undefined && gather.addValue(key, quick)) return;
    gather.add(
      (at, type, isAmount) => readCell(cells[at] ?? "", type, types, isAmount ? scaled : whole),
      key,
      `row ${row}`,
    );
  });
  const mark = () => style.mark() ?? style.usualMark;
  const form = { tag: "table", columns, others, separator, mark } as const;
  return { state: gather.gathered(), form, last };
}

function headerOf({ path, text }: Source, entries: Entries): Header {
  const found = headingIn(text, entries);
  if ("heading" in found) return found;
  if (found.code === "empty") {
    throw sourcesFault(
      `${path}: the file is empty.`,
      "A table must start with a header row, such as `key,balance`.",
    );
  }
  if (found.code !== "heading") throw misplacedQuote(path, found.row);
  const columns = columnsOf(found.found, entries);
  if (typeof columns === "string" && !found.found.some(isNumber)) {
    throw sourcesFault(`${path}: row ${found.row}: ${columns}.`);
  }
  throw sourcesFault(
    `${path}: row ${found.row}: the header row is missing.`,
    "The first row must be a header, such as `key,balance`.",
  );
}

/** Finds the heading: preferably a fitting row with numbers below it, otherwise the first fitting row. */
function headingIn(text: string, entries: Entries): ReturnType<typeof findHeading> {
  const { keyColumn, balanceColumn } = entries.layout;
  const hasColumns = (cells: readonly string[]) => typeof columnsOf(cells, entries) === "object";
  if (keyColumn !== undefined || balanceColumn !== undefined) return findHeading(text, hasColumns);
  const isFit = (cells: readonly string[]): boolean => hasColumns(cells) && !cells.some(isNumber);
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
  return /^[-+]?\d[\d.,eE+]*$/.test(cell) || plainNumber(cell, ".") !== undefined;
}

/** Reads rows as a database writes them in JSON: objects with a field for each column. */
export function readRecords(
  { path, rows }: { readonly path: string; readonly rows: readonly ExactJson[] },
  reading: Reading,
): ReadState {
  const heading = fieldNames(rows);
  const columns = columnsOf(heading, reading);
  if (typeof columns === "string") throw sourcesFault(`${path}: at /0: ${columns}.`);
  const gather = gathering(path, columns, reading);
  const others = new Map<string, readonly ExactJson[]>();
  const hasOthers = otherColumns(columns).length > 0;
  const { scale = 0 } = reading.layout;
  for (const [at, row] of rows.entries()) {
    if (!(row instanceof Map)) throw sourcesFault(`${path}: at /${at}: expected an object.`);
    const cell = (place: number): ExactJson | undefined => row.get(heading[place] ?? "");
    const json = cell(columns.key);
    const key = typeof json === "string" || typeof json === "bigint" ? String(json) : "";
    const cells = hasOthers ? heading.map((name) => row.get(name) ?? null) : undefined;
    if (cells !== undefined) others.set(key, cells);
    gather.add(
      (place, _, isAmount) =>
        isAmount ? jsonUnits(cell(place), scale) : { ok: true, json: cell(place) },
      key,
      `at /${at}`,
    );
  }
  return { state: gather.gathered(), form: { tag: "records", columns, others } };
}

function fieldNames(rows: readonly ExactJson[]): readonly string[] {
  const names = new Set<string>();
  for (const row of rows) for (const name of row instanceof Map ? row.keys() : []) names.add(name);
  return [...names];
}

type CellOf = (column: number, type: Type, isAmount: boolean) => ReadCell;
type Fault = (why: string) => Error;

function gathering(
  path: string,
  columns: Columns,
  { entry, types, amounts }: Reading,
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
    addValue: (key, value) => !isBlank(key) && add(key, value),
    add: (cell, key, place) => {
      const fault: Fault = (why) => sourcesFault(`${path}: ${place}: ${why}.`);
      if (isBlank(key)) throw fault(`the column ${nameOf(columns.key)} is empty`);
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
    return inMessage(columns.heading[column] ?? "");
  }

  function jsonOf(found: ReadCell, column: number, fault: Fault): ExactJson | undefined {
    if (!found.ok) throw fault(`column ${nameOf(column)}: ${found.why}`);
    return found.json;
  }

  function numberIn(column: number) {
    return (cell: CellOf, fault: Fault): ExactJson => {
      const json = jsonOf(cell(column, entry, amounts === "itself"), column, fault);
      if (json === undefined) throw fault(`the column ${nameOf(column)} is empty`);
      return json;
    };
  }

  function structIn(places: readonly (number | undefined)[]) {
    const fields = structOf(entry, types)?.fields ?? [];
    return (cell: CellOf, fault: Fault): ExactJson =>
      new Map(
        fields.flatMap(({ name, type }, at): [string, ExactJson][] => {
          const place = places[at];
          if (place === undefined) return [];
          const isAmount = amounts !== "itself" && amounts.has(name);
          const json = jsonOf(cell(place, type, isAmount), place, fault);
          return json === undefined ? [] : [[name, json]];
        }),
      );
  }
}
