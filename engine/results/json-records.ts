import { getAtPointer, splitPointer } from "@receipts/formats/json/json-pointer.ts";
import { readOnce } from "./read-once.ts";
import { decodeResultText, stripColors } from "./result-text.ts";
import { parseJsonResult } from "./result-value.ts";

// Reads the parts of a JSON output that can be tables: a list of records, or an object of single values.

type JsonRecord = Readonly<Record<string, unknown>>;

/** Starts each parsed JSON string, to distinguish it from a number, which is parsed to its text. */
export const stringPrefix = '"';

const parseOnce = readOnce((name, bytes) =>
  parseJsonResult(name, bytes, (text) => stringPrefix + text),
);

/** Returns the value at a pointer, in which each string has `stringPrefix`. Throws `UnreadableResultError`. */
export function readJsonAt(name: string, bytes: Uint8Array, pointer: string): unknown {
  return getAtPointer(parseOnce(name, bytes), pointer);
}

/** Returns the text of a single value from `readJsonAt`. A null has none. */
export function getValueText(value: unknown): string {
  const text = String(value ?? "");
  return text.startsWith(stringPrefix) ? stripColors(text.slice(1)) : text;
}

/** Returns a field of a record. A key that starts with a slash may be a pointer into it. */
export function getField(record: JsonRecord, key: string): unknown {
  if (Object.hasOwn(record, key)) return record[key];
  return key.startsWith("/") ? getAtPointer(record, key) : undefined;
}

/** Returns the keys of the object at a pointer, or those of all its records, in the order of the file. */
export function listKeys(name: string, bytes: Uint8Array, pointer: string): readonly string[] {
  const keys = collectKeys(readJsonAt(name, bytes, pointer));
  if (!keys.some((key) => /^\d+$/.test(key))) return keys;
  // An object lists integer keys, such as years, first. So this parses the file again with a prefix on every string.
  const text = decodeResultText(name, bytes).replaceAll(/"([^"\\]*(?:\\.[^"\\]*)*)"/g, '"_$1"');
  const prefixed = splitPointer(pointer).reduce(
    (value, token) => Object(value)[Array.isArray(value) ? token : `_${token}`],
    parseJsonResult(name, new TextEncoder().encode(text)),
  );
  return collectKeys(prefixed).map((key) => key.slice(1));
}

export function isRecordList(value: unknown): value is readonly JsonRecord[] {
  return Array.isArray(value) && value.every(isRecord);
}

/** Returns whether a value is an object that contains no list or object, such as `{"oak": 3}`. */
export function isObjectOfValues(value: unknown): value is JsonRecord {
  return isRecord(value) && !Object.values(value).some(isNested);
}

export function isNested(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

function isRecord(value: unknown): value is JsonRecord {
  return isNested(value) && !Array.isArray(value);
}

function collectKeys(value: unknown): readonly string[] {
  const records = [value].flat().filter(isRecord);
  return [...new Set(records.flatMap((record) => Object.keys(record)))];
}
