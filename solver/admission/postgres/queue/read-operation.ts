import { type ExactJson, jsonDepthMax } from "@receipts/formats/json/exact-json.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Operation } from "../../../index.ts";
import { createInputError } from "../../../program/input-error.ts";
import { findAmountFieldsByOperation, toMinorUnits } from "../../layout/amounts.ts";
import type { FileLayout } from "../../layout/layout.ts";
import { type BatchEntry, createBatchEntry, type TableModel } from "../commit/model.ts";
import { normalizeKeys } from "../commit/normalize-keys.ts";
import { AdmissionError } from "../error.ts";
import type { BalanceTable } from "../table/table.ts";

/**
 * Returns a function that parses a submitted operation. Throws if the layout is invalid, and the returned function
 * throws if the operation is invalid.
 */
export function createOperationReader(
  model: TableModel,
  layout: FileLayout,
): (submitted: Operation, table: BalanceTable) => BatchEntry {
  const { scale = 0 } = layout;
  const amountFields = findAmountFieldsByOperation(model.program, layout);
  return (submitted, { keyColumns }) => {
    const { id, operation, input }: Partial<Operation> = submitted ?? {};
    if (typeof id !== "string" || id === "" || typeof operation !== "string") {
      throw new AdmissionError(
        "operation",
        "An operation needs a non-empty string `id`, the name of its `operation`, and an `input`.",
      );
    }
    const createFieldError = (pointer: string, message: string, hint?: string) =>
      createInputError(`Operation ${quoteInput(id)}: at ${pointer}: ${message}.`, hint);
    const json = toExactJson(input, 0, (message) => createFieldError("/input", message));
    const amounts = scale === 0 ? undefined : amountFields.get(operation);
    const scaled =
      amounts === undefined
        ? json
        : toMinorUnits(json, { amounts, scale }, (pointer, reason) =>
            createFieldError(`/input${pointer}`, reason),
          );
    const request = model.reader.read({ id, operation, input: scaled }, createFieldError);
    return createBatchEntry(model, normalizeKeys(model, keyColumns, request, createFieldError));
  };
}

function toExactJson(
  value: unknown,
  depth: number,
  createError: (reason: string) => Error,
): ExactJson {
  if (typeof value === "number") return toExactNumber(value, createError);
  if (typeof value === "string" || typeof value === "bigint" || typeof value === "boolean") {
    return value;
  }
  if (typeof value !== "object") throw createError(`expected JSON data, found ${typeof value}`);
  if (value === null) return null;
  if (depth === jsonDepthMax)
    throw createError(`the input is nested more than ${jsonDepthMax} levels deep`);
  if (Array.isArray(value))
    return Array.from(value, (item) => toExactJson(item, depth + 1, createError));
  // A Date or a Map has no fields, so as a note it would lose its contents.
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (kind !== "Object" && (Symbol.iterator in value || Object.keys(value).length === 0))
    throw createError(`expected JSON data, found an instance of ${kind}; convert it first`);
  const fields = new Map<string, ExactJson>();
  for (const name of Object.keys(value)) {
    const field: unknown = Reflect.get(value, name);
    if (field !== undefined) fields.set(name, toExactJson(field, depth + 1, createError));
  }
  return fields;
}

function toExactNumber(value: number, createError: (reason: string) => Error): bigint | number {
  if (Number.isSafeInteger(value)) return BigInt(value);
  if (!Number.isFinite(value)) throw createError(`expected JSON data, found ${value}`);
  if (!Number.isInteger(value)) return value;
  throw createError(`${value} may have been rounded; pass a bigint or a string`);
}
