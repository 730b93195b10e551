import { depthMax, type ExactJson, type JsonProblem, readExactJson } from "./exact-json.ts";

export type ReadPlainJson =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly problem: JsonProblem };

/**
 * Parses JSON into plain objects as strictly as `readExactJson`: a duplicate key is a problem, whereas
 * `JSON.parse` silently keeps the last. An integer too large for a double stays a bigint.
 */
export function readPlainJson(text: string): ReadPlainJson {
  const quick = parseNatively(text);
  if (quick !== undefined) return { ok: true, value: quick };
  const read = readExactJson(text);
  return read.ok ? { ok: true, value: plain(read.value) } : read;
}

/** Parses like `readPlainJson`, but throws a SyntaxError that begins with line and column. */
export function parsePlainJson(text: string): unknown {
  const read = readPlainJson(text);
  if (read.ok) return read.value;
  const { line, column, message } = read.problem;
  throw new SyntaxError(`${line}:${column}: ${message}`);
}

function plain(value: ExactJson): unknown {
  if (value instanceof Map) {
    return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  }
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value === "bigint" && Number.isSafeInteger(Number(value))) return Number(value);
  return value;
}

/** Tries the much faster `JSON.parse`. Returns undefined unless no key was lost and every number is a safe integer. */
function parseNatively(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return keysIn(value, 1) === keysWritten(text) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Counts the keys of all nested objects. Returns NaN if a number may be inexact or nesting is too deep. */
function keysIn(value: unknown, depth: number): number {
  if (typeof value === "number") {
    return Number.isSafeInteger(value) && !Object.is(value, -0) ? 0 : Number.NaN;
  }
  if (typeof value !== "object" || value === null) return 0;
  if (depth > depthMax) return Number.NaN;
  let keys = 0;
  if (Array.isArray(value)) {
    for (const item of value) keys += keysIn(item, depth + 1);
    return keys;
  }
  for (const item of Object.values(value)) keys += 1 + keysIn(item, depth + 1);
  return keys;
}

const [quote, backslash, colon] = [0x22, 0x5c, 0x3a];

/** Counts the keys in valid JSON text, as the colons outside strings. */
function keysWritten(text: string): number {
  let keys = 0;
  let isInside = false;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    if (unit === quote) isInside = !isInside;
    else if (isInside && unit === backslash) at += 1;
    else if (!isInside && unit === colon) keys += 1;
  }
  return keys;
}
