import { type ExactJson, isJsonArray, readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { createInputError, type InputError } from "../program/input-error.ts";
import type { InterleavingModel } from "./program/model.ts";
import { simulate } from "./simulate.ts";

/**
 * Reads a schedule, either an array of ids or a result with a `schedule`, and returns the index of the operation for
 * each step. Throws if the model cannot follow it.
 */
export function readSchedule(model: InterleavingModel, { path, text }: Source): readonly number[] {
  const parsed = readExactJson(text);
  if (!parsed.ok) {
    const { line, column, message } = parsed.error;
    throw createInputError(`${path}:${line}:${column}: ${message}.`);
  }
  const createError = (pointer: string, message: string): InputError =>
    createInputError(`${path}: at ${pointer}: ${message}.`);
  const { ids, getPointer } = extractIds(parsed.value, createError);
  const schedule = ids.map((id, index) => {
    const operationIndex = model.operations.findIndex((operation) => operation.id === id);
    if (operationIndex >= 0) return operationIndex;
    throw createError(getPointer(index), `the scenario has no operation ${JSON.stringify(id)}`);
  });
  const { stopped } = simulate(model, schedule);
  if (stopped !== undefined) {
    const { id } = model.operations[schedule[stopped.index] ?? 0] ?? {};
    const reason = stopped.reason === "ended" ? "has already finished" : "is blocked at this step";
    throw createError(getPointer(stopped.index), `${id} ${reason}`);
  }
  return schedule;
}

function extractIds(
  json: ExactJson,
  createError: (pointer: string, message: string) => InputError,
): { readonly ids: readonly string[]; readonly getPointer: (index: number) => string } {
  if (isJsonArray(json)) {
    const getPointer = (index: number): string => `/${index}`;
    return { ids: json.map((id, index) => readId(id, getPointer(index), createError)), getPointer };
  }
  const steps = json instanceof Map ? json.get("schedule") : undefined;
  if (steps === undefined || !isJsonArray(steps)) {
    throw createError("the top level", "expected an array of ids, or a result with a schedule");
  }
  const getPointer = (index: number): string => `/schedule/${index}/operation`;
  const ids = steps.map((step, index) =>
    readId(
      step instanceof Map ? (step.get("operation") ?? null) : null,
      getPointer(index),
      createError,
    ),
  );
  return { ids, getPointer };
}

function readId(
  json: ExactJson,
  pointer: string,
  createError: (pointer: string, message: string) => InputError,
): string {
  if (typeof json === "string") return json;
  throw createError(pointer, "expected the id of an operation");
}
