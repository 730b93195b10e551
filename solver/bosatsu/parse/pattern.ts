import type {
  ListPatternItem,
  Name,
  Pattern,
  PatternArguments,
  StringPatternPart,
} from "../tree/syntax.ts";
import {
  type Cursor,
  expect,
  fail,
  findSpacesEnd,
  findTriviaEnd,
  getRegionFrom,
  isSpace,
  skipSpaces,
  skipTrivia,
  startsWith,
  take,
  takeSeparator,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readComma, readItems } from "./items.ts";
import { readLiteral, toPlainStringLiteral } from "./literal.ts";
import { isUnionBar } from "./look-ahead.ts";
import { expectUpperName, expectValueName, peekUpperName, takeValueName } from "./name.ts";
import { readString } from "./string.ts";
import { readAnnotation } from "./type-ref.ts";

const parens: Brackets = { open: "(", close: ")", construct: "the pattern in parentheses" };
const list: Brackets = { open: "[", close: "]", construct: "the list pattern" };

/** Parses a pattern in a position where `: Type` may follow: in a binding, in a parameter list, or inside brackets. */
export function readBindPattern(cursor: Cursor): Pattern {
  const start = cursor.offset;
  const pattern = readMatchPattern(cursor);
  if (pattern.tag === "union" && pattern.region.start === start) return pattern;
  const type = readAnnotation(cursor);
  if (type === undefined) return pattern;
  return { tag: "annotated", pattern, type, region: getRegionFrom(cursor, start) };
}

/**
 * Parses a pattern after `case` or `matches`. It may have alternatives but no type annotation, because a `:` there
 * starts the body.
 */
export function readMatchPattern(cursor: Cursor): Pattern {
  return withinConstruct(cursor, "the pattern", () => {
    const start = cursor.offset;
    const first = readAsPattern(cursor);
    const alternatives = [first];
    for (;;) {
      const barOffset = findTriviaEnd(cursor.text, cursor.offset);
      if (!isUnionBar(cursor.text, barOffset)) break;
      cursor.offset = findTriviaEnd(cursor.text, barOffset + 1);
      alternatives.push(readAsPattern(cursor));
    }
    if (alternatives.length === 1) return first;
    return { tag: "union", alternatives, region: getRegionFrom(cursor, start) };
  });
}

/** Parses a pattern with its `as` names. */
function readAsPattern(cursor: Cursor): Pattern {
  const start = cursor.offset;
  let pattern = readPrimary(cursor);
  for (;;) {
    const asOffset = findSpacesEnd(cursor.text, cursor.offset);
    const isAsAhead = asOffset > cursor.offset && cursor.text.startsWith("as", asOffset);
    if (!isAsAhead || !isSpace(cursor.text[asOffset + 2])) return pattern;
    cursor.offset = findSpacesEnd(cursor.text, asOffset + 2);
    const name = expectValueName(cursor, "a name to bind this pattern to");
    pattern = { tag: "as", pattern, name, region: getRegionFrom(cursor, start) };
  }
}

function readPrimary(cursor: Cursor): Pattern {
  const start = cursor.offset;
  switch (cursor.text[start]) {
    case "(":
      return readParens(cursor);
    case "[":
      return readList(cursor);
    case "'":
    case '"':
      return readStringPattern(cursor);
    default:
      if (peekUpperName(cursor.text, start) !== undefined) return readConstructor(cursor);
      return readLiteral(cursor) ?? readWildcardOrName(cursor);
  }
}

function readWildcardOrName(cursor: Cursor): Pattern {
  const start = cursor.offset;
  if (takeWildcard(cursor)) return { tag: "wildcard", region: getRegionFrom(cursor, start) };
  const name = takeValueName(cursor);
  if (name === undefined) return fail(cursor, "a pattern");
  return { tag: "name", name: name.text, region: name.region };
}

function takeWildcard(cursor: Cursor): boolean {
  const next = cursor.text[cursor.offset + 1] ?? "";
  return !/[_a-zA-Z0-9]/.test(next) && take(cursor, "_");
}

function readParens(cursor: Cursor): Pattern {
  const start = cursor.offset;
  const { items, hasTrailingComma } = readItems(cursor, parens, readBindPattern);
  const [only] = items;
  if (only !== undefined && items.length === 1 && !hasTrailingComma) return only;
  return { tag: "tuple", items, region: getRegionFrom(cursor, start) };
}

function readList(cursor: Cursor): Pattern {
  const start = cursor.offset;
  const { items } = readItems(cursor, list, readListItem);
  return { tag: "list", items, region: getRegionFrom(cursor, start) };
}

function readListItem(cursor: Cursor): ListPatternItem {
  const start = cursor.offset;
  if (!take(cursor, "*")) return { tag: "item", pattern: readBindPattern(cursor) };
  const name = readGlobName(cursor);
  return { tag: "glob", name, region: getRegionFrom(cursor, start) };
}

/** Parses the name after `*` or inside `${...}`. Returns `undefined` for `_`. */
function readGlobName(cursor: Cursor): Name | undefined {
  if (takeWildcard(cursor)) return undefined;
  return expectValueName(cursor, "a name or `_`");
}

function readStringPattern(cursor: Cursor): Pattern {
  const start = cursor.offset;
  const parts = readString(cursor, (kind): StringPatternPart => {
    const interpolationStart = cursor.offset - (kind === "string" ? 2 : 3);
    const name = readGlobName(cursor);
    const tag = kind === "string" ? "glob" : "char";
    return { tag, name, region: { start: interpolationStart, end: cursor.offset + 1 } };
  });
  const region = getRegionFrom(cursor, start);
  return toPlainStringLiteral(parts, region) ?? { tag: "string", parts, region };
}

function readConstructor(cursor: Cursor): Pattern {
  const start = cursor.offset;
  const name = expectUpperName(cursor, "a constructor");
  const args = readArguments(cursor, name.text);
  return { tag: "constructor", constructor: name, args, region: getRegionFrom(cursor, start) };
}

function readArguments(cursor: Cursor, name: string): PatternArguments {
  if (startsWith(cursor, "(")) {
    const brackets: Brackets = { open: "(", close: ")", construct: `the arguments of \`${name}\`` };
    return { style: "positional", ...readItemsWithEllipsis(cursor, brackets, readBindPattern) };
  }
  if (cursor.text[findSpacesEnd(cursor.text, cursor.offset)] !== "{") {
    return { style: "positional", items: [], rest: false };
  }
  skipSpaces(cursor);
  const brackets: Brackets = { open: "{", close: "}", construct: `the fields of \`${name}\`` };
  const { items, rest } = readItemsWithEllipsis(cursor, brackets, readFieldPattern);
  return { style: "record", fields: items, rest };
}

function readFieldPattern(cursor: Cursor): { readonly name: Name; readonly pattern: Pattern } {
  const name = expectValueName(cursor, "the name of a field");
  if (takeSeparator(cursor, ":")) return { name, pattern: readBindPattern(cursor) };
  return { name, pattern: { tag: "name", name: name.text, region: name.region } };
}

/** Parses a non-empty list of items that may end in `...`, with or without a comma before it. */
function readItemsWithEllipsis<Item>(
  cursor: Cursor,
  { open, close, construct }: Brackets,
  readItem: (cursor: Cursor) => Item,
): { readonly items: readonly Item[]; readonly rest: boolean } {
  return withinConstruct(cursor, construct, () => {
    const items: Item[] = [];
    expect(cursor, open);
    skipTrivia(cursor);
    if (startsWith(cursor, close)) {
      fail(cursor, "a pattern or `...`", {
        hint: "Write a constructor that has no arguments without parentheses or braces.",
      });
    }
    while (!startsWith(cursor, close)) {
      if (take(cursor, "...")) {
        skipTrivia(cursor);
        expect(cursor, close, "`...` matches all remaining fields and must come last.");
        return { items, rest: true };
      }
      items.push(readItem(cursor));
      skipTrivia(cursor);
      if (!startsWith(cursor, "...")) readComma(cursor, close);
    }
    cursor.offset += 1;
    return { items, rest: false };
  });
}
