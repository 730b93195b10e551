import { type ExactJson, isJsonArray } from "@receipts/formats/json/exact-json.ts";
import type { InputField } from "../rules/rules.ts";

// The program that JSON rules generate takes every key and note as a string.

/**
 * Converts the integer keys and the notes of an input to strings. A null note becomes empty, like a missing one, and any
 * other becomes JSON with sorted fields. Everything else is left for the reader to judge.
 */
export function stringifyKeysAndNotes(input: ExactJson, fields: readonly InputField[]): ExactJson {
  if (!(input instanceof Map)) return input;
  const converted = new Map<string, ExactJson>(input);
  for (const field of fields) {
    const value = converted.get(field.name);
    if (value !== undefined) converted.set(field.name, convertField(value, field));
  }
  return converted;
}

/** Returns an encoded input with each note as it was `submitted`. An integer that a double would round is a string. */
export function restoreNotes(
  encoded: Readonly<Record<string, unknown>>,
  submitted: ExactJson | undefined,
  fields: readonly InputField[],
): unknown {
  if (!(submitted instanceof Map)) return encoded;
  const restored = { ...encoded };
  for (const { name, role, itemFields } of fields) {
    const [items, value] = [encoded[name], submitted.get(name)];
    if (role === "note" && value !== undefined) restored[name] = toPlainJson(value);
    else if (Array.isArray(items))
      restored[name] = items.map((item, index) => restoreNotes(item, value?.[index], itemFields));
  }
  return restored;
}

export function hasNote({ role, itemFields }: InputField): boolean {
  return role === "note" || itemFields.some(hasNote);
}

function convertField(value: ExactJson, { role, itemFields }: InputField): ExactJson {
  if (role === "key" && typeof value === "bigint") return String(value);
  if (role === "list" && isJsonArray(value))
    return value.map((item) => stringifyKeysAndNotes(item, itemFields));
  if (role !== "note" || typeof value === "string") return value;
  return value === null ? "" : formatCanonical(value);
}

function formatCanonical(json: ExactJson): string {
  if (typeof json === "string") return JSON.stringify(json);
  if (typeof json !== "object" || json === null) return String(json);
  if (isJsonArray(json)) return `[${json.map(formatCanonical).join()}]`;
  const fields = Array.from(
    json,
    ([name, item]) => `${JSON.stringify(name)}:${formatCanonical(item)}`,
  );
  return `{${fields.sort().join()}}`;
}

function toPlainJson(json: ExactJson): unknown {
  if (typeof json === "bigint")
    return Number.isSafeInteger(Number(json)) ? Number(json) : String(json);
  if (typeof json !== "object" || json === null) return json;
  if (isJsonArray(json)) return json.map(toPlainJson);
  return Object.fromEntries(Array.from(json, ([name, item]) => [name, toPlainJson(item)]));
}
