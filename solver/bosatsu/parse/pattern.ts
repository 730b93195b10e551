import type {
  ListPatternItem,
  Name,
  Pattern,
  PatternArguments,
  StringPatternPart,
} from "../tree/syntax.ts";
import {
  afterBlank,
  afterSpaces,
  type Cursor,
  expect,
  fail,
  isSpace,
  regionFrom,
  skipBlank,
  skipSpaces,
  startsWith,
  take,
  takeSeparator,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readComma, readItems } from "./items.ts";
import { plainString, readLiteral } from "./literal.ts";
import { isUnionBar } from "./look-ahead.ts";
import { expectUpperName, expectValueName, takeValueName, upperAt } from "./name.ts";
import { readString } from "./string.ts";
import { readAnnotation } from "./type-ref.ts";

const parens: Brackets = { open: "(", close: ")", construct: "the pattern in parentheses" };
const list: Brackets = { open: "[", close: "]", construct: "the list pattern" };

/**
 * Parses a pattern in a place where `: Type` may follow: bindings, parameters, anything inside
 * brackets.
 */
export function readBindPattern(cursor: Cursor): Pattern {
  const start = cursor.at;
  const pattern = readMatchPattern(cursor);
  if (pattern.tag === "union" && pattern.region.start === start) return pattern;
  const type = readAnnotation(cursor);
  if (type === undefined) return pattern;
  return { tag: "annotated", pattern, type, region: regionFrom(cursor, start) };
}

/**
 * Parses a pattern after `case` or `matches`. It may have alternatives but no type annotation, because a `:` there
 * starts the body.
 */
export function readMatchPattern(cursor: Cursor): Pattern {
  return withinConstruct(cursor, "the pattern", () => {
    const start = cursor.at;
    const first = readNamed(cursor);
    const alternatives = [first];
    for (;;) {
      const bar = afterBlank(cursor.text, cursor.at);
      if (!isUnionBar(cursor.text, bar)) break;
      cursor.at = afterBlank(cursor.text, bar + 1);
      alternatives.push(readNamed(cursor));
    }
    if (alternatives.length === 1) return first;
    return { tag: "union", alternatives, region: regionFrom(cursor, start) };
  });
}

/** Parses a pattern with its `as` names. */
function readNamed(cursor: Cursor): Pattern {
  const start = cursor.at;
  let pattern = readPrimary(cursor);
  for (;;) {
    const as = afterSpaces(cursor.text, cursor.at);
    const follows = as > cursor.at && cursor.text.startsWith("as", as);
    if (!follows || !isSpace(cursor.text[as + 2])) return pattern;
    cursor.at = afterSpaces(cursor.text, as + 2);
    const name = expectValueName(cursor, "a name to bind this pattern to");
    pattern = { tag: "as", pattern, name, region: regionFrom(cursor, start) };
  }
}

function readPrimary(cursor: Cursor): Pattern {
  const start = cursor.at;
  switch (cursor.text[start]) {
    case "(":
      return readParens(cursor);
    case "[":
      return readList(cursor);
    case "'":
    case '"':
      return readStringPattern(cursor);
    default:
      if (upperAt(cursor.text, start) !== undefined) return readConstructor(cursor);
      return readLiteral(cursor) ?? readWildcardOrName(cursor);
  }
}

function readWildcardOrName(cursor: Cursor): Pattern {
  const start = cursor.at;
  if (takeWildcard(cursor)) return { tag: "wildcard", region: regionFrom(cursor, start) };
  const name = takeValueName(cursor);
  if (name === undefined) return fail(cursor, "a pattern");
  return { tag: "name", name: name.text, region: name.region };
}

function takeWildcard(cursor: Cursor): boolean {
  const next = cursor.text[cursor.at + 1] ?? "";
  return !/[_a-zA-Z0-9]/.test(next) && take(cursor, "_");
}

function readParens(cursor: Cursor): Pattern {
  const start = cursor.at;
  const { items, trailing } = readItems(cursor, parens, readBindPattern);
  const [only] = items;
  if (only !== undefined && items.length === 1 && !trailing) return only;
  return { tag: "tuple", items, region: regionFrom(cursor, start) };
}

function readList(cursor: Cursor): Pattern {
  const start = cursor.at;
  const { items } = readItems(cursor, list, readListItem);
  return { tag: "list", items, region: regionFrom(cursor, start) };
}

function readListItem(cursor: Cursor): ListPatternItem {
  const start = cursor.at;
  if (!take(cursor, "*")) return { tag: "item", pattern: readBindPattern(cursor) };
  const name = readGlobName(cursor);
  return { tag: "glob", name, region: regionFrom(cursor, start) };
}

/** Parses a name, or nothing for `_`. */
function readGlobName(cursor: Cursor): Name | undefined {
  if (takeWildcard(cursor)) return undefined;
  return expectValueName(cursor, "a name or `_`");
}

function readStringPattern(cursor: Cursor): Pattern {
  const start = cursor.at;
  const parts = readString(cursor, (kind): StringPatternPart => {
    const holeStart = cursor.at - (kind === "string" ? 2 : 3);
    const name = readGlobName(cursor);
    const tag = kind === "string" ? "glob" : "char";
    return { tag, name, region: { start: holeStart, end: cursor.at + 1 } };
  });
  const region = regionFrom(cursor, start);
  return plainString(parts, region) ?? { tag: "string", parts, region };
}

function readConstructor(cursor: Cursor): Pattern {
  const start = cursor.at;
  const name = expectUpperName(cursor, "a constructor");
  const args = readArguments(cursor, name.text);
  return { tag: "constructor", constructor: name, args, region: regionFrom(cursor, start) };
}

function readArguments(cursor: Cursor, name: string): PatternArguments {
  if (startsWith(cursor, "(")) {
    const brackets: Brackets = { open: "(", close: ")", construct: `the arguments of \`${name}\`` };
    return { style: "positional", ...readPartial(cursor, brackets, readBindPattern) };
  }
  if (cursor.text[afterSpaces(cursor.text, cursor.at)] !== "{") {
    return { style: "positional", items: [], rest: false };
  }
  skipSpaces(cursor);
  const brackets: Brackets = { open: "{", close: "}", construct: `the fields of \`${name}\`` };
  const { items, rest } = readPartial(cursor, brackets, readFieldPattern);
  return { style: "record", fields: items, rest };
}

function readFieldPattern(cursor: Cursor): { readonly name: Name; readonly pattern: Pattern } {
  const name = expectValueName(cursor, "the name of a field");
  if (takeSeparator(cursor, ":")) return { name, pattern: readBindPattern(cursor) };
  return { name, pattern: { tag: "name", name: name.text, region: name.region } };
}

/** Parses a non-empty list of items that may end in `...`, with or without a comma before it. */
function readPartial<Item>(
  cursor: Cursor,
  { open, close, construct }: Brackets,
  readItem: (cursor: Cursor) => Item,
): { readonly items: readonly Item[]; readonly rest: boolean } {
  return withinConstruct(cursor, construct, () => {
    const items: Item[] = [];
    expect(cursor, open);
    skipBlank(cursor);
    if (startsWith(cursor, close)) {
      fail(cursor, "a pattern or `...`", {
        hint: "Write a constructor that has no arguments without parentheses or braces.",
      });
    }
    while (!startsWith(cursor, close)) {
      if (take(cursor, "...")) {
        skipBlank(cursor);
        expect(cursor, close, "`...` matches all remaining fields and must come last.");
        return { items, rest: true };
      }
      items.push(readItem(cursor));
      skipBlank(cursor);
      if (!startsWith(cursor, "...")) readComma(cursor, close);
    }
    cursor.at += 1;
    return { items, rest: false };
  });
}
