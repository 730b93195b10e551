import { depthMax, type ExactJson } from "@receipts/formats/json/exact-json.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { amountsByOperation, inUnits } from "../admission/layout/amounts.ts";
import type { Layout } from "../admission/layout/layout.ts";
import type { Operation } from "../index.ts";
import { sourcesFault } from "../program/fault.ts";
import { AdmissionError } from "./error.ts";
import { type Entry, entryOf, type Model } from "./model.ts";

/** Returns a reader for the operations that callers submit. Both throw an `AdmissionError` or a `FaultError`. */
export function operationReader(model: Model, layout: Layout): (given: Operation) => Entry {
  const { scale = 0 } = layout;
  const amountsOf = amountsByOperation(model.program, layout);
  return (given) => {
    const { id, operation, input }: Partial<Operation> = given ?? {};
    if (typeof id !== "string" || id === "" || typeof operation !== "string") {
      throw new AdmissionError(
        "operation",
        "An operation needs a non-empty string `id`, the name of its `operation`, and an `input`.",
      );
    }
    const faultAt = (pointer: string, message: string, hint?: string) =>
      sourcesFault(`Operation ${inMessage(id)}: at ${pointer}: ${message}.`, hint);
    const json = exactJsonOf(input, 0, (message) => faultAt("/input", message));
    const amounts = scale === 0 ? undefined : amountsOf.get(operation);
    const scaled =
      amounts === undefined
        ? json
        : inUnits(json, { amounts, scale }, (pointer, why) => faultAt(`/input${pointer}`, why));
    return entryOf(model, model.reader.read({ id, operation, input: scaled }, faultAt));
  };
}

function exactJsonOf(value: unknown, depth: number, fault: (why: string) => Error): ExactJson {
  if (typeof value === "number") {
    if (Number.isSafeInteger(value)) return BigInt(value);
    if (!Number.isInteger(value)) return value;
    throw fault(`${value} may have been rounded; pass a bigint or a string`);
  }
  if (typeof value === "string" || typeof value === "bigint" || typeof value === "boolean") {
    return value;
  }
  if (typeof value !== "object") throw fault(`expected JSON data, found ${typeof value}`);
  if (value === null) return null;
  if (depth === depthMax) throw fault(`the input is nested more than ${depthMax} levels deep`);
  if (Array.isArray(value)) return value.map((item) => exactJsonOf(item, depth + 1, fault));
  const fields = new Map<string, ExactJson>();
  for (const name of Object.keys(value)) {
    const field: unknown = Reflect.get(value, name);
    if (field !== undefined) fields.set(name, exactJsonOf(field, depth + 1, fault));
  }
  return fields;
}
