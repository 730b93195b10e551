import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { parse as parseYaml } from "yaml";

/** A YAML mapping: front matter, a project's settings or a cell's options. */
export type Fields = Readonly<Record<string, unknown>>;

/** Parses a mapping. Every scalar is a string, so that a title such as 3.10 keeps its digits. */
export function parseFields(yaml: string): Result<Fields, string> {
  try {
    const options = { schema: "failsafe", merge: true, uniqueKeys: false } as const;
    const value = parseYaml(yaml, { ...options, logLevel: "error", prettyErrors: false }) || {};
    return isFields(value) ? success(value) : failure('expected lines such as "name: value"');
  } catch (error) {
    return failure(getErrorMessage(error));
  }
}

/** Returns the mapping at a path, or an empty one. */
export function getFields(value: unknown, ...keys: readonly string[]): Fields {
  const found = keys.reduce((parent, key) => (isFields(parent) ? parent[key] : undefined), value);
  return isFields(found) ? found : {};
}

/** Returns the texts of a field that has one, or a list of them. */
export function listTexts(value: unknown): readonly string[] {
  return [value].flat().flatMap((each) => (typeof each === "string" && each.trim()) || []);
}

/** Returns whether a value is true in YAML, JSON or R. */
export function isOn(value: unknown): boolean {
  return value === true || (typeof value === "string" && /^(?:true|yes|on|t)$/i.test(value));
}

/** Returns whether a value is false in YAML, JSON or R. */
export function isOff(value: unknown): boolean {
  return value === false || (typeof value === "string" && /^(?:false|no|off|f)$/i.test(value));
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
