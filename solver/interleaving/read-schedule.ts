import { type ExactJson, isJsonArray, readExactJson } from "@receipts/formats/json/exact-json.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { type FaultError, sourcesFault } from "../program/fault.ts";
import type { Model } from "./program/model.ts";
import { simulate } from "./simulate.ts";

/**
 * Reads a schedule, either an array of ids or a result with a `schedule`, and returns the index of the
 * operation for each step. Throws a `FaultError` when the model cannot follow it.
 */
export function readSchedule(model: Model, { path, text }: Source): readonly number[] {
  const read = readExactJson(text);
  if (!read.ok) {
    const { line, column, message } = read.problem;
    throw sourcesFault(`${path}:${line}:${column}: ${message}.`);
  }
  const refuse = (pointer: string, message: string): FaultError =>
    sourcesFault(`${path}: at ${pointer}: ${message}.`);
  const { ids, pointerOf } = idsIn(read.value, refuse);
  const order = ids.map((id, at) => {
    const place = model.operations.findIndex((operation) => operation.id === id);
    if (place >= 0) return place;
    throw refuse(pointerOf(at), `the scenario has no operation ${JSON.stringify(id)}`);
  });
  const { stopped } = simulate(model, order);
  if (stopped !== undefined) {
    const { id } = model.operations[order[stopped.at] ?? 0] ?? {};
    const why = stopped.because === "ended" ? "has already finished" : "is blocked at this step";
    throw refuse(pointerOf(stopped.at), `${id} ${why}`);
  }
  return order;
}

function idsIn(
  json: ExactJson,
  refuse: (pointer: string, message: string) => FaultError,
): { readonly ids: readonly string[]; readonly pointerOf: (at: number) => string } {
  if (isJsonArray(json)) {
    const pointerOf = (at: number): string => `/${at}`;
    return { ids: json.map((id, at) => textAt(id, pointerOf(at), refuse)), pointerOf };
  }
  const steps = json instanceof Map ? json.get("schedule") : undefined;
  if (steps === undefined || !isJsonArray(steps)) {
    throw refuse("the top level", "expected an array of ids, or a result with a schedule");
  }
  const pointerOf = (at: number): string => `/schedule/${at}/operation`;
  const ids = steps.map((step, at) =>
    textAt(step instanceof Map ? (step.get("operation") ?? null) : null, pointerOf(at), refuse),
  );
  return { ids, pointerOf };
}

function textAt(
  json: ExactJson,
  pointer: string,
  refuse: (pointer: string, message: string) => FaultError,
): string {
  if (typeof json === "string") return json;
  throw refuse(pointer, "expected the id of an operation");
}
