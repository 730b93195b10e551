import { type ExactJson, isJsonArray } from "@receipts/formats/json/exact-json.ts";
import { escapePointerToken } from "@receipts/formats/json/json-pointer.ts";

/** A mismatch between JSON and a Bosatsu type, at an RFC 6901 pointer. */
export type JsonProblem = {
  readonly code: "wrong type" | "missing field" | "unknown field" | "no JSON form";
  readonly pointer: string;
  /** A clause without a full stop: "expected ..., found ...". */
  readonly message: string;
};

/** Appends one key or index to a JSON pointer. */
export function appendPointer(pointer: string, step: string | number): string {
  return `${pointer}/${escapePointerToken(String(step))}`;
}

/** Names the type of a JSON value, for messages. */
export function describeJsonType(json: ExactJson): string {
  if (json === null) return "null";
  if (isJsonArray(json)) return "an array";
  if (json instanceof Map) return "an object";
  if (typeof json === "string") return "a string";
  if (typeof json === "boolean") return String(json);
  return typeof json === "bigint" ? "an integer" : "a non-integer number";
}
