import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { findHeading, type TableProblem } from "@receipts/formats/tables/find-table.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import {
  shapeOf,
  type ValueTypes,
  type Variant,
  valueTypes,
} from "../../bosatsu/evaluate/value-types.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { type NumberStyle, readCell } from "../../program/cells.ts";
import { type FaultError, sourcesFault } from "../../program/fault.ts";
import { plainName } from "../../program/plain-name.ts";
import { amountsByOperation } from "../layout/amounts.ts";
import type { Layout } from "../layout/layout.ts";
import { type Header, isBlank, misplacedQuote, numberStyle, rowsOf } from "../layout/rows.ts";
import { textOf } from "../program/ask.ts";
import { structOf } from "../program/plain-input.ts";
import type { Program } from "../program/program.ts";
import type { BatchReader } from "../program/requests.ts";
import { totalRows } from "./total-rows.ts";

export type BatchOptions = Layout & {
  /** The number of this batch in a queue, from 1. It keeps the ids of rows without one distinct. */
  readonly batchNumber?: number | undefined;
  /** Refuses a row without an id, instead of naming it by its number. */
  readonly requiresIds?: boolean | undefined;
};

type Inputs = ReadonlyMap<string, Variant>;
type Fault = (why: string, hint?: string) => FaultError;

/** A column that is read, and the field that it fills in one operation, if any. */
type Column = {
  readonly at: number;
  readonly name: string;
  readonly field: Variant["fields"][number] | undefined;
  readonly style: NumberStyle;
};

/**
 * Reads a table with one operation per row and one column per input field. `id` defaults to the row
 * number, and `operation` is optional when there is only one handler.
 */
export function readTableBatch(
  program: Program,
  source: Source,
  take: Parameters<BatchReader>[1],
  options: BatchOptions,
): undefined {
  const { path, text } = source;
  const types = valueTypes(program.packages, program.evaluation);
  const inputs = inputsOf(program, types);
  const header = findHeading(text, (cells) => isHeading(cells, inputs));
  if (!("heading" in header)) throw notFound(path, header, inputs);
  const names = namesOf(path, header, { inputs, ignored: options.ignoreColumn ?? [] });
  const rows = rowsOf(source, header);
  const fields = [...inputs.values()].flatMap((struct) => struct.fields);
  const placesOf = (tags: readonly string[]): readonly number[] =>
    names.flatMap((name, at) =>
      fields.some((it) => plainName(it.name) === name && tags.includes(shapeOf(it.type, types).tag))
        ? [at]
        : [],
    );
  const numeric = placesOf(["Int", "Float64"]);
  const style = numberStyle(rows, numeric, { ...options, separator: header.separator });
  const columns = columnsByOperation(program, { header, names, inputs, style, options });
  const [idAt, operationAt] = [names.indexOf("id"), names.indexOf("operation")];
  const totals = totalRows(path, rows, { numeric, textual: placesOf(["String"]), style });
  const rowOf = new Map<string, number>();
  rows((cells, row) => {
    const fault: Fault = (why, hint) => sourcesFault(`${path}: row ${row}: ${why}.`, hint);
    totals.check(cells, row);
    const id = cells[idAt]?.trim() || idOf(row, options, fault);
    const earlier = rowOf.get(id);
    if (earlier !== undefined) {
      throw fault(`the id ${inMessage(id)} is already used in row ${earlier}`);
    }
    rowOf.set(id, row);
    const operation = operationOf(cells[operationAt]?.trim() ?? "", inputs, fault);
    const { input, blank } = inputOf(cells, columns.get(operation) ?? [], { types, fault });
    if (blank !== undefined && hasEmptyKey(program, { operation, input, types })) {
      throw fault(`the column ${inMessage(blank)} is empty`, "A key must not be empty.");
    }
    take({ id, operation, input }, (pointer, message, hint) =>
      fault(`${pointer.replace(/^\/(?:input\/?)?/, "") || "input"}: ${message}`, hint),
    );
  });
  totals.checkLast();
  return undefined;
}

/** Returns the structs that handlers take, by handler. */
function inputsOf(program: Program, types: ValueTypes): Inputs {
  return new Map(
    [...program.handlers].flatMap(([name, { input }]) => {
      const struct = structOf(input, types);
      return struct === undefined ? [] : [[name, struct] as const];
    }),
  );
}

/** Returns whether the cells name every required field of some operation. */
function isHeading(cells: readonly string[], inputs: Inputs): boolean {
  const names = new Set(cells.map(plainName));
  return [...inputs.values()].some(({ fields }) =>
    fields.every((field) => field.default !== undefined || names.has(plainName(field.name))),
  );
}

function notFound(path: string, problem: TableProblem, inputs: Inputs): FaultError {
  if (problem.code === "quote") return misplacedQuote(path, problem.row);
  const { row = 1, found = [] } = problem.code === "heading" ? problem : {};
  const named = found.map((cell) => inMessage(cell.slice(0, 60))).join(", ");
  return sourcesFault(
    `${path}: row ${row}: the file looks like CSV, but no header row matches the fields of an operation; it starts with ${named}.`,
    `A batch is a JSON array, or CSV with one column per field: ${fieldsText(inputs)}.`,
  );
}

function fieldsText(inputs: Inputs): string {
  const all = Array.from(inputs, ([name, { fields }]) => {
    return `${name} has ${fields.map((field) => field.name).join(", ")}`;
  });
  return all.join("; ");
}

/**
 * Returns the normalized column names, with undefined for an ignored column. An unknown column is an error,
 * because it may be a misspelled optional field.
 */
function namesOf(
  path: string,
  { heading, row }: Header,
  { inputs, ignored }: { readonly inputs: Inputs; readonly ignored: readonly string[] },
): readonly (string | undefined)[] {
  const skipped = new Set(ignored.map(plainName));
  const fields = [...inputs.values()].flatMap((struct) => struct.fields);
  const known = new Set(["", "id", "operation", ...fields.map(({ name }) => plainName(name))]);
  const isIgnored = (name: string): boolean =>
    skipped.has(name) || (skipped.has("*") && (name === "" || !known.has(name)));
  const names = heading.map(plainName).map((name) => (isIgnored(name) ? undefined : name));
  const unknown = heading.filter((_, at) => !known.has(names[at] ?? "")).map(inMessage);
  if (unknown.length > 0) {
    throw sourcesFault(
      `${path}: row ${row}: no operation has a field ${unknown.join(" or ")}.`,
      `Pass --ignore-column ${unknown.length === 1 ? unknown[0] : '"*"'}, or use a field's name: ${fieldsText(inputs)}.`,
    );
  }
  const repeated = heading.find((_, at) => Boolean(names[at]) && names.indexOf(names[at]) < at);
  if (repeated !== undefined) {
    throw sourcesFault(`${path}: row ${row}: the column ${inMessage(repeated)} appears twice.`);
  }
  return names;
}

function columnsByOperation(
  program: Program,
  table: {
    readonly header: Header;
    readonly names: readonly (string | undefined)[];
    readonly inputs: Inputs;
    readonly style: Omit<NumberStyle, "scale">;
    readonly options: Layout;
  },
): ReadonlyMap<string, readonly Column[]> {
  const { header, names, inputs, style, options } = table;
  const amounts = amountsByOperation(program, options);
  const columnsOf = (operation: string, { fields }: Variant): readonly Column[] =>
    names.flatMap((plain, at) => {
      const field = fields.find(({ name }) => plainName(name) === plain);
      const isOwn = plain === undefined || plain === "id" || plain === "operation";
      if (field === undefined && isOwn) return [];
      const scaled = amounts.get(operation);
      const isAmount = typeof scaled === "object" && scaled.has(field?.name ?? "");
      const scale = isAmount || options.scale === undefined ? options.scale : 0;
      return [{ at, name: header.heading[at] ?? "", field, style: { ...style, scale } }];
    });
  return new Map(Array.from(inputs, ([name, struct]) => [name, columnsOf(name, struct)]));
}

function idOf(row: number, { batchNumber = 1, requiresIds }: BatchOptions, fault: Fault): string {
  if (requiresIds !== true) {
    return batchNumber === 1 ? `row ${row}` : `row ${row} of batch ${batchNumber}`;
  }
  throw fault(
    "the operation has no id",
    'Add an "id" column. Ids keep a retried batch from being applied twice.',
  );
}

function operationOf(cell: string, inputs: Inputs, fault: Fault): string {
  if (inputs.has(cell)) return cell;
  const names = [...inputs.keys()];
  const [only, other] = names;
  if (cell === "" && only !== undefined && other === undefined) return only;
  if (cell === "")
    throw fault(
      `the operation is missing; add an "operation" column with one of: ${names.join(", ")}`,
    );
  return names.find((name) => plainName(name) === plainName(cell)) ?? cell;
}

/** Builds an operation's input. `blank` is the first required text column that is blank. */
function inputOf(
  cells: readonly string[],
  columns: readonly Column[],
  { types, fault }: { readonly types: ValueTypes; readonly fault: Fault },
): { readonly input: ExactJson; readonly blank: string | undefined } {
  const input = new Map<string, ExactJson>();
  let blank: string | undefined;
  for (const { at, name, field, style } of columns) {
    const cell = cells[at] ?? "";
    if (isBlank(cell) && (field === undefined || field.default !== undefined)) continue;
    if (field === undefined) throw notAField(name, at, fault);
    const read = readCell(cell, field.type, types, style);
    if (!read.ok) throw fault(`column ${inMessage(name)}: ${read.why}`);
    if (read.json !== undefined) input.set(field.name, read.json);
    if (read.json === cell && isBlank(cell)) blank ??= name;
  }
  return { input, blank };
}

function notAField(name: string, at: number, fault: Fault): FaultError {
  return name === ""
    ? fault(`column ${at + 1} has a value but no name`, 'Pass --ignore-column "" to ignore it.')
    : fault(`this operation has no field ${inMessage(name)}`);
}

/** Asks the specification for the operation's keys, since any function of the input can be one. */
function hasEmptyKey(
  { handlers, specification, evaluation }: Program,
  { operation, input, types }: { operation: string; input: ExactJson; types: ValueTypes },
): boolean {
  const handler = handlers.get(operation);
  const read = handler && valueFromJson(input, handler.input, types);
  if (read?.ok !== true) return false;
  const rows = specification.operations.get(operation)?.rows ?? [];
  return rows.some(({ key }) => isBlank(textOf(evaluation.call(key, read.value))));
}
