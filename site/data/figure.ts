import { getAtPointer } from "@receipts/formats/json/json-pointer.ts";
import type { Result } from "@receipts/formats/result.ts";

/** The type of a figure, which is a value that a page quotes from a program's JSON output. */
export type FigureKind = "number" | "count" | "word";

/** Either the formatted value or an error message. */
export type FigureResult = Result<string, string>;

/**
 * Formats the value at `pointer`. A `number` is an integer or a decimal string, a `count` is the length of a list, and
 * a `word` is a string. `getExactDocument` returns the same document from `parseJsonForDisplay`, which keeps the exact
 * digits of each number.
 */
export function formatFigure(
  document: unknown,
  pointer: string,
  kind: FigureKind,
  getExactDocument: () => unknown = () => document,
): FigureResult {
  const value = getAtPointer(document, pointer);
  if (kind === "number" && typeof value === "number") {
    return { ok: true, value: useMinusSign(String(getAtPointer(getExactDocument(), pointer))) };
  }
  if (value === undefined) return { ok: false, error: `nothing is at ${pointer}` };
  const text = formatValue(value, kind);
  if (text !== undefined) return { ok: true, value: text };
  return { ok: false, error: `${pointer} is ${describeType(value)}, not a ${kind}` };
}

function formatValue(value: unknown, kind: FigureKind): string | undefined {
  switch (kind) {
    case "number":
      return formatNumericString(value);
    case "count":
      return Array.isArray(value) ? String(value.length) : undefined;
    case "word":
      return typeof value === "string" ? value : undefined;
  }
}

function formatNumericString(value: unknown): string | undefined {
  if (typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value)) return useMinusSign(value);
  return undefined;
}

/** Replaces a leading hyphen with a minus sign. */
function useMinusSign(text: string): string {
  return text.replace(/^-/, "\u2212");
}

function describeType(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "a list";
  return typeof value === "object" ? "an object" : `the ${typeof value} ${JSON.stringify(value)}`;
}
