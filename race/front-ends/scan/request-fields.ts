// Reads the named values in the body of a request.

import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";

type Field = readonly [name: string, value: string];

/** A string or a number after a name, as in GraphQL or a line of JSON. */
const literalPattern = /\b(\w{1,100})"?\s*:\s*("(?:[^"\\\n]|\\.){0,8000}"|\d+\b)/g;

const partPattern = /name="([\w[\]-]+)"\r\n\r\n([^\r]*)/g;

/** A value that is nested more deeply is not read, so that no body can overflow the stack. */
const depthMax = 64;

/** Returns the decoded values in JSON, a form or GraphQL, including those inside another value. */
export function readFields(body: string | Buffer = ""): readonly Field[] {
  return listFields("", body.toString(), 0);
}

/** Returns the object or array in a text, if it is one. */
export function parseJsonContainer(text: string): object | undefined {
  // Most values are plain text, for which a failed parse is slow.
  return /^\s*[[{]/.test(text) ? (tryParseJson(text) as object | undefined) : undefined;
}

function listFields(name: string, value: unknown, depth: number): readonly Field[] {
  if (depth > depthMax || value === null || typeof value === "boolean") return [];
  const descend = ([key, inner]: readonly [string, unknown]) => listFields(key, inner, depth + 1);
  if (typeof value !== "object")
    return [[name, String(value)], ...splitText(name, String(value)).flatMap(descend)];
  // An index or the key `value` says nothing, so the parent's name applies.
  return Object.entries(value).flatMap(([key, inner]) =>
    descend([/^(?:\d+|value)$/.test(key) ? name : key, inner]),
  );
}

function splitText(name: string, text: string): readonly (readonly [string, unknown])[] {
  const container = parseJsonContainer(text);
  if (container !== undefined) return [[name, container]];
  if (/^[\w%.[\]-]+=/.test(text)) return [...new URLSearchParams(text)];
  const parts = [...text.matchAll(partPattern)].map(
    ([, key = "", part = ""]): Field => [key, part],
  );
  const literals = [...text.matchAll(literalPattern)].map(
    ([, key = "", literal]) => [key, parseJsonContainer(`[${literal}]`) ?? literal] as const,
  );
  return [...parts, ...literals];
}
