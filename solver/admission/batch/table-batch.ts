import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { findHeader, type TableProblem } from "@receipts/formats/tables/find-table.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { valueFromJson } from "../../bosatsu/evaluate/value-from-json.ts";
import {
  createValueTypes,
  getTypeShape,
  type ValueTypes,
  type Variant,
} from "../../bosatsu/evaluate/value-types.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { createInputError, type InputError } from "../../program/input-error.ts";
import { normalizeName } from "../../program/normalize-name.ts";
import { type NumberStyle, readCell } from "../../program/table-cells.ts";
import { createListScaler, findAmountFieldsByOperation } from "../layout/amounts.ts";
import type { FileLayout } from "../layout/layout.ts";
import {
  createQuoteError,
  createRowIterator,
  inferNumberStyle,
  isBlank,
  type TableHeader,
} from "../layout/rows.ts";
import { getStruct } from "../program/flat-input.ts";
import { listKeyParts, listLegKeys } from "../program/legs.ts";
import type { AdmissionProgram } from "../program/program.ts";
import type { BatchReader } from "../program/requests.ts";
import { createTotalRowDetector } from "./total-rows.ts";

export type BatchOptions = FileLayout & {
  /**
   * The number of this batch in a sequence of queued batches, from 1. It is part of the default row ids, so that they
   * differ between batches.
   */
  readonly batchNumber?: number | undefined;
  /** Rejects a row without an id, instead of deriving an id from its row number. */
  readonly requiresIds?: boolean | undefined;
};

type InputStructs = ReadonlyMap<string, Variant>;
type RowErrorFactory = (reason: string, hint?: string) => InputError;

/** A column to read, and the input field that it fills for a given operation, if any. */
type Column = {
  readonly index: number;
  readonly name: string;
  readonly field: Variant["fields"][number] | undefined;
  readonly style: NumberStyle;
};

/**
 * Reads a table with one operation per row and one column per input field. `id` defaults to the row
 * number, and `operation` is optional when there is only one handler.
 */
export function readTableBatch(
  program: AdmissionProgram,
  source: Source,
  onOperation: Parameters<BatchReader>[1],
  options: BatchOptions,
): undefined {
  const { path, text } = source;
  const types = createValueTypes(program.packages, program.evaluation);
  const inputs = getInputStructs(program, types);
  const header = findHeader(text, (cells) => isHeaderRow(cells, inputs), path);
  if (!("heading" in header)) throw createHeaderError(path, header, inputs);
  const names = normalizeColumnNames(path, header, { inputs, ignored: options.ignoreColumn ?? [] });
  const forEachRow = createRowIterator(source, header);
  const fields = [...inputs.values()].flatMap((struct) => struct.fields);
  const findColumnsOfType = (tags: readonly string[]): readonly number[] =>
    names.flatMap((name, index) =>
      fields.some(
        (field) =>
          normalizeName(field.name) === name && tags.includes(getTypeShape(field.type, types).tag),
      )
        ? [index]
        : [],
    );
  const numericColumns = findColumnsOfType(["Int", "Float64"]);
  const style = inferNumberStyle(forEachRow, numericColumns, {
    ...options,
    separator: header.separator,
  });
  const columns = mapColumnsByOperation(program, { header, names, inputs, style, options });
  const [idColumn, operationColumn] = [names.indexOf("id"), names.indexOf("operation")];
  const totalRowDetector = createTotalRowDetector(path, forEachRow, {
    numeric: numericColumns,
    textual: findColumnsOfType(["String"]),
    idColumn,
    operationColumn,
    style,
  });
  const scaleLists = createListScaler(program, options);
  const rowById = new Map<string, number>();
  forEachRow((cells, row) => {
    const createRowError: RowErrorFactory = (reason, hint) =>
      createInputError(`${path}: row ${row}: ${reason}.`, hint);
    totalRowDetector.checkRow(cells, row);
    const id = cells[idColumn]?.trim() || getDefaultId(row, options, createRowError);
    const earlierRow = rowById.get(id);
    if (earlierRow !== undefined) {
      throw createRowError(`the id ${quoteInput(id)} is already used in row ${earlierRow}`);
    }
    rowById.set(id, row);
    const operation = resolveOperation(
      cells[operationColumn]?.trim() ?? "",
      inputs,
      createRowError,
    );
    const { input, blankColumn } = buildInput(cells, columns.get(operation) ?? [], {
      types,
      rowError: createRowError,
    });
    if (blankColumn !== undefined && hasEmptyKey(program, { operation, input, types })) {
      throw createRowError(
        `the column ${quoteInput(blankColumn)} is empty`,
        "A key must not be empty.",
      );
    }
    const createFieldError = (pointer: string, message: string, hint?: string) =>
      createRowError(`${pointer.replace(/^\/(?:input\/?)?/, "") || "input"}: ${message}`, hint);
    onOperation(
      { id, operation, input: scaleLists(operation, input, createFieldError) },
      createFieldError,
    );
  });
  totalRowDetector.checkLastRow();
  return undefined;
}

/** Returns the input struct of each handler, by handler name. */
function getInputStructs(program: AdmissionProgram, types: ValueTypes): InputStructs {
  return new Map(
    [...program.handlers].flatMap(([name, { input }]) => {
      const struct = getStruct(input, types);
      return struct === undefined ? [] : [[name, struct] as const];
    }),
  );
}

/** Returns whether the cells name every required field of some operation. */
function isHeaderRow(cells: readonly string[], inputs: InputStructs): boolean {
  const names = new Set(cells.map(normalizeName));
  return [...inputs.values()].some(({ fields }) =>
    fields.every((field) => field.default !== undefined || names.has(normalizeName(field.name))),
  );
}

function createHeaderError(path: string, problem: TableProblem, inputs: InputStructs): InputError {
  if (problem.code === "quote") return createQuoteError(path, problem.row);
  const { row = 1, found: firstRowCells = [] } = problem.code === "heading" ? problem : {};
  const quotedCells = firstRowCells.map((cell) => quoteInput(cell.slice(0, 60))).join(", ");
  return createInputError(
    `${path}: row ${row}: the file looks like CSV, but no header row matches the fields of an operation; it starts with ${quotedCells}.`,
    `A batch is a JSON array, or CSV with one column per field: ${formatFields(inputs)}.`,
  );
}

function formatFields(inputs: InputStructs): string {
  const descriptions = Array.from(inputs, ([name, { fields }]) => {
    return `${name} has ${fields.map((field) => field.name).join(", ")}`;
  });
  return descriptions.join("; ");
}

/**
 * Returns the normalized column names, with undefined for an ignored column. An unknown column is an error,
 * because it may be a misspelled optional field.
 */
function normalizeColumnNames(
  path: string,
  { heading, row }: TableHeader,
  { inputs, ignored }: { readonly inputs: InputStructs; readonly ignored: readonly string[] },
): readonly (string | undefined)[] {
  const ignoredNames = new Set(ignored.map(normalizeName));
  const fields = [...inputs.values()].flatMap((struct) => struct.fields);
  const knownNames = new Set([
    "",
    "id",
    "operation",
    ...fields.map(({ name }) => normalizeName(name)),
  ]);
  const isIgnored = (name: string): boolean =>
    ignoredNames.has(name) || (ignoredNames.has("*") && (name === "" || !knownNames.has(name)));
  const names = heading.map(normalizeName).map((name) => (isIgnored(name) ? undefined : name));
  const unknownColumns = heading
    .filter((_, index) => !knownNames.has(names[index] ?? ""))
    .map(quoteInput);
  if (unknownColumns.length > 0) {
    throw createInputError(
      `${path}: row ${row}: no operation has a field ${unknownColumns.join(" or ")}.`,
      `Pass --ignore-column ${unknownColumns.length === 1 ? unknownColumns[0] : '"*"'}, or use a field's name: ${formatFields(inputs)}.`,
    );
  }
  const duplicateColumn = heading.find(
    (_, index) => Boolean(names[index]) && names.indexOf(names[index]) < index,
  );
  if (duplicateColumn !== undefined) {
    throw createInputError(
      `${path}: row ${row}: the column ${quoteInput(duplicateColumn)} appears twice.`,
    );
  }
  return names;
}

function mapColumnsByOperation(
  program: AdmissionProgram,
  table: {
    readonly header: TableHeader;
    readonly names: readonly (string | undefined)[];
    readonly inputs: InputStructs;
    readonly style: Omit<NumberStyle, "scale">;
    readonly options: FileLayout;
  },
): ReadonlyMap<string, readonly Column[]> {
  const { header, names, inputs, style, options } = table;
  const amounts = findAmountFieldsByOperation(program, options);
  const signs = names.map(() => new Set<string>());
  const getColumns = (operation: string, { fields }: Variant): readonly Column[] =>
    names.flatMap((normalizedName, index) => {
      const field = fields.find(({ name }) => normalizeName(name) === normalizedName);
      const isReserved =
        normalizedName === undefined || normalizedName === "id" || normalizedName === "operation";
      if (field === undefined && isReserved) return [];
      const amountFields = amounts.get(operation);
      const isAmount = typeof amountFields === "object" && amountFields.has(field?.name ?? "");
      const scale = isAmount || options.scale === undefined ? options.scale : 0;
      return [
        {
          index,
          name: header.heading[index] ?? "",
          field,
          style: { ...style, scale, signs: signs[index] },
        },
      ];
    });
  return new Map(Array.from(inputs, ([name, struct]) => [name, getColumns(name, struct)]));
}

function getDefaultId(
  row: number,
  { batchNumber = 1, requiresIds }: BatchOptions,
  createRowError: RowErrorFactory,
): string {
  if (requiresIds !== true) {
    return batchNumber === 1 ? `row ${row}` : `row ${row} of batch ${batchNumber}`;
  }
  throw createRowError(
    "the operation has no id",
    'Add an "id" column. Ids keep a retried batch from being applied twice.',
  );
}

function resolveOperation(
  cell: string,
  inputs: InputStructs,
  createRowError: RowErrorFactory,
): string {
  if (inputs.has(cell)) return cell;
  const names = [...inputs.keys()];
  const [firstName, secondName] = names;
  if (cell === "" && firstName !== undefined && secondName === undefined) return firstName;
  if (cell === "")
    throw createRowError(
      `the operation is missing; add an "operation" column with one of: ${names.join(", ")}`,
    );
  return names.find((name) => normalizeName(name) === normalizeName(cell)) ?? cell;
}

/** Builds an operation's input from a row. `blankColumn` is the name of the first required text column that is blank. */
function buildInput(
  cells: readonly string[],
  columns: readonly Column[],
  {
    types,
    rowError: createRowError,
  }: { readonly types: ValueTypes; readonly rowError: RowErrorFactory },
): { readonly input: ExactJson; readonly blankColumn: string | undefined } {
  const input = new Map<string, ExactJson>();
  let blankColumn: string | undefined;
  for (const { index, name, field, style } of columns) {
    const cell = cells[index] ?? "";
    if (isBlank(cell) && (field === undefined || field.default !== undefined)) continue;
    if (field === undefined) throw createUnknownFieldError(name, index, createRowError);
    const parsed = readCell(cell, field.type, types, style);
    if (!parsed.ok) throw createRowError(`column ${quoteInput(name)}: ${parsed.error}`);
    if (parsed.value !== undefined) input.set(field.name, parsed.value);
    if (parsed.value === cell && isBlank(cell)) blankColumn ??= name;
  }
  return { input, blankColumn };
}

function createUnknownFieldError(
  name: string,
  index: number,
  createRowError: RowErrorFactory,
): InputError {
  return name === ""
    ? createRowError(
        `column ${index + 1} has a value but no name`,
        'Pass --ignore-column "" to ignore it.',
      )
    : createRowError(`this operation has no field ${quoteInput(name)}`);
}

/**
 * Returns whether any key of the operation is blank. It evaluates the specification's key functions, because a key can
 * be any function of the input.
 */
function hasEmptyKey(
  program: AdmissionProgram,
  { operation, input, types }: { operation: string; input: ExactJson; types: ValueTypes },
): boolean {
  const handler = program.handlers.get(operation);
  const parsed = handler && valueFromJson(input, handler.input, types);
  if (parsed?.ok !== true) return false;
  return listLegKeys(program, { handler: operation, input: parsed.value }).some((key) =>
    listKeyParts(program, key).some(isBlank),
  );
}
