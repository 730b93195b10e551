import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { eachRow } from "@receipts/formats/tables/each-row.ts";
import { findHeading } from "@receipts/formats/tables/find-table.ts";
import { type ValueTypes, type Variant, valueTypes } from "../../bosatsu/evaluate/value-types.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { readCell } from "../../program/cells.ts";
import { type FaultError, sourcesFault } from "../../program/fault.ts";
import { plainName } from "../../program/plain-name.ts";
import { structOf } from "../program/plain-input.ts";
import type { Program } from "../program/program.ts";
import type { BatchReader } from "../program/requests.ts";

/** A column of the batch: the operation's own, or a field of its input. */
type Column = { readonly name: string; readonly plain: string };

/**
 * Reads a table with one operation per row and one column per input field. `id` defaults to the row
 * number, and `operation` is optional when there is only one handler.
 */
export function readTableBatch(
  program: Program,
  { path, text }: Source,
  take: Parameters<BatchReader>[1],
): undefined {
  const types = valueTypes(program.packages, program.evaluation);
  const inputs = inputsOf(program, types);
  const found = findHeading(text, (cells) => isHeading(cells, inputs));
  if (!("heading" in found)) throw notFound(path, found, inputs);
  const columns = found.heading.map((name) => ({ name, plain: plainName(name) }));
  const known = new Set(["id", "operation", ...[...inputs.values()].flatMap(fieldNames)]);
  const strange = columns.find(({ plain }) => plain !== "" && !known.has(plain));
  if (strange !== undefined) {
    throw sourcesFault(
      `${path}: row ${found.row}: no operation has a field "${strange.name}".`,
      fieldsHint(inputs),
    );
  }
  const rowOf = new Map<string, number>();
  const unclosed = eachRow(text, found.separator, (cells, row) => {
    if (row <= found.row || cells.every((cell) => cell.trim() === "")) return;
    const fault = (why: string, hint?: string): FaultError =>
      sourcesFault(`${path}: row ${row}: ${why}.`, hint);
    const cellOf = (name: string): string =>
      cells[columns.findIndex(({ plain }) => plain === name)]?.trim() ?? "";
    const id = cellOf("id") || `row ${row}`;
    const earlier = rowOf.get(id);
    if (earlier !== undefined) throw fault(`the id "${id}" is already used in row ${earlier}`);
    rowOf.set(id, row);
    const operation = operationOf(cellOf("operation"), inputs, fault);
    const input = inputOf(cells, { columns, struct: inputs.get(operation), types, fault });
    take({ id, operation, input }, (pointer, message, hint) =>
      fault(`${pointer.replace(/^\/input\/?/, "")}: ${message}`, hint),
    );
  });
  if (unclosed !== undefined) {
    throw sourcesFault(
      `${path}: row ${unclosed}: unclosed quote, or a quote inside an unquoted field.`,
    );
  }
  return undefined;
}

/** Returns the structs that handlers take, by handler. */
function inputsOf(program: Program, types: ValueTypes): ReadonlyMap<string, Variant> {
  return new Map(
    [...program.handlers].flatMap(([name, { input }]) => {
      const struct = structOf(input, types);
      return struct === undefined ? [] : [[name, struct] as const];
    }),
  );
}

function fieldNames({ fields }: Variant): readonly string[] {
  return fields.map(({ name }) => plainName(name));
}

/** Returns whether the cells name every required field of some operation. */
function isHeading(cells: readonly string[], inputs: ReadonlyMap<string, Variant>): boolean {
  const names = new Set(cells.map(plainName));
  return [...inputs.values()].some(({ fields }) =>
    fields.every((field) => field.default !== undefined || names.has(plainName(field.name))),
  );
}

function notFound(
  path: string,
  problem: { readonly code: string; readonly row?: number; readonly found?: readonly string[] },
  inputs: ReadonlyMap<string, Variant>,
): FaultError {
  const { code, row = 1, found = [] } = problem;
  const named = found.map((cell) => `"${cell.slice(0, 60)}"`).join(", ");
  const why =
    code === "quote"
      ? `unclosed quote, or a quote inside an unquoted field`
      : `the file looks like CSV, but no header row matches the fields of an operation; it starts with ${named}`;
  return sourcesFault(`${path}: row ${row}: ${why}.`, fieldsHint(inputs));
}

function fieldsHint(inputs: ReadonlyMap<string, Variant>): string {
  const all = Array.from(inputs, ([name, { fields }]) => {
    return `${name} has ${fields.map((field) => field.name).join(", ")}`;
  });
  return `A batch is a JSON array, or CSV with one column per field: ${all.join("; ")}.`;
}

function operationOf(
  cell: string,
  inputs: ReadonlyMap<string, Variant>,
  fault: (why: string) => FaultError,
): string {
  const names = [...inputs.keys()];
  const [only, other] = names;
  if (cell === "" && only !== undefined && other === undefined) return only;
  if (cell === "")
    throw fault(
      `the operation is missing; add an "operation" column with one of: ${names.join(", ")}`,
    );
  return names.find((name) => plainName(name) === plainName(cell)) ?? cell;
}

function inputOf(
  cells: readonly string[],
  {
    columns,
    struct,
    types,
    fault,
  }: {
    readonly columns: readonly Column[];
    readonly struct: Variant | undefined;
    readonly types: ValueTypes;
    readonly fault: (why: string) => FaultError;
  },
): ExactJson {
  const input = new Map<string, ExactJson>();
  for (const [at, { name, plain }] of columns.entries()) {
    const cell = cells[at] ?? "";
    const field = struct?.fields.find((each) => plainName(each.name) === plain);
    if (field === undefined) {
      if (cell.trim() === "" || plain === "id" || plain === "operation") continue;
      throw fault(`this operation has no field "${name}"`);
    }
    const read = readCell(cell, field.type, types);
    if (!read.ok) throw fault(`column "${name}": ${read.why}`);
    const isLeftOut = cell.trim() === "" && field.default !== undefined;
    if (read.json !== undefined && !isLeftOut) input.set(field.name, read.json);
  }
  return input;
}
