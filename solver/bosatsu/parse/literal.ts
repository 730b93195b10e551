import type { Region } from "../tree/source.ts";
import type { Expression, InterpolationPart, StringPatternPart } from "../tree/syntax.ts";
import { type Cursor, getRegionFrom, startsWith } from "./cursor.ts";
import { peekNumber } from "./number.ts";
import { readCharLiteral } from "./string.ts";

/** A literal has the same node in an expression and in a pattern. */
type LiteralNode = Extract<Expression, { readonly tag: "literal" }>;

/** Parses a character or a number, if one begins here. */
export function readLiteral(cursor: Cursor): LiteralNode | undefined {
  const start = cursor.offset;
  if (startsWith(cursor, ".'") || startsWith(cursor, '."')) {
    const value = readCharLiteral(cursor);
    return {
      tag: "literal",
      literal: { tag: "char", value },
      region: getRegionFrom(cursor, start),
    };
  }
  const number = peekNumber(cursor.text, start);
  if (number === undefined) return undefined;
  cursor.offset = number.end;
  return { tag: "literal", literal: number.literal, region: getRegionFrom(cursor, start) };
}

/** Returns the parts of a string as a literal, unless something is interpolated. */
export function toPlainStringLiteral(
  parts: readonly (InterpolationPart | StringPatternPart)[],
  region: Region,
): LiteralNode | undefined {
  if (!parts.every((part) => part.tag === "text")) return undefined;
  return { tag: "literal", literal: { tag: "string", value: parts[0]?.text ?? "" }, region };
}
