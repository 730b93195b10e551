import type { Name } from "../tree/syntax.ts";
import { type Cursor, fail, findSpacesEnd, getRegionFrom, isSpace } from "./cursor.ts";
import { type Keyword, reservedWords } from "./keyword.ts";
import { peekOperator } from "./operator.ts";
import { readBackticked } from "./string.ts";

const reserved: ReadonlySet<string> = new Set(reservedWords);
const lowerNamePattern = /[a-z][_a-zA-Z0-9]*/y;
const upperNamePattern = /[A-Z][_a-zA-Z0-9]*/y;

export function isKeywordAt(text: string, offset: number): boolean {
  const word = peekLowerName(text, offset);
  return word !== undefined && reserved.has(word) && isSpace(text[offset + word.length]);
}

export function peekLowerName(text: string, offset: number): string | undefined {
  return peekMatch(lowerNamePattern, text, offset);
}

export function peekUpperName(text: string, offset: number): string | undefined {
  return peekMatch(upperNamePattern, text, offset);
}

function peekMatch(word: RegExp, text: string, offset: number): string | undefined {
  word.lastIndex = offset;
  return word.test(text) ? text.slice(offset, word.lastIndex) : undefined;
}

/**
 * Returns the end of the value name that starts at `offset`, or -1 if there is none. A name in backticks must have its
 * closing backtick.
 */
export function findValueNameEnd(text: string, offset: number): number {
  const operatorEnd = findOperatorNameEnd(text, offset);
  if (operatorEnd !== -1) return operatorEnd;
  const word = peekLowerName(text, offset);
  if (word !== undefined) return offset + word.length;
  const backticked = peekMatch(/`(?:[^`\\]|\\[\s\S])*`/y, text, offset);
  return backticked === undefined ? -1 : offset + backticked.length;
}

/** Returns the end of a name such as `operator +`, or -1. */
function findOperatorNameEnd(text: string, offset: number): number {
  const word: Keyword = "operator";
  if (!text.startsWith(word, offset) || !isSpace(text[offset + word.length])) return -1;
  const tokenStart = findSpacesEnd(text, offset + word.length);
  const token = peekOperator(text, tokenStart);
  return token === undefined ? -1 : tokenStart + token.length;
}

/**
 * Parses the name of a value, if one starts at the cursor. An operator has the same name whether it is written as
 * `operator +` or in backticks.
 */
export function takeValueName(cursor: Cursor): Name | undefined {
  const start = cursor.offset;
  const { text } = cursor;
  if (text[start] === "`") {
    const name = readBackticked(cursor);
    return { text: name, region: getRegionFrom(cursor, start) };
  }
  const end = findValueNameEnd(text, start);
  if (end === -1) return undefined;
  cursor.offset = end;
  const operatorEnd = findOperatorNameEnd(text, start);
  const from = operatorEnd === -1 ? start : findSpacesEnd(text, start + "operator".length);
  return { text: text.slice(from, end), region: getRegionFrom(cursor, start) };
}

export function expectValueName(cursor: Cursor, expected: string): Name {
  return takeValueName(cursor) ?? fail(cursor, expected, { hint: findCaseHint(cursor, "lower") });
}

export function takeUpperName(cursor: Cursor): Name | undefined {
  return consumeName(cursor, peekUpperName(cursor.text, cursor.offset));
}

export function expectUpperName(cursor: Cursor, expected: string): Name {
  return takeUpperName(cursor) ?? fail(cursor, expected, { hint: findCaseHint(cursor, "upper") });
}

/** Parses a type variable. */
export function expectLowerName(cursor: Cursor, expected: string): Name {
  const name = consumeName(cursor, peekLowerName(cursor.text, cursor.offset));
  return name ?? fail(cursor, expected, { hint: findCaseHint(cursor, "lower") });
}

function consumeName(cursor: Cursor, word: string | undefined): Name | undefined {
  if (word === undefined) return undefined;
  const start = cursor.offset;
  cursor.offset += word.length;
  return { text: word, region: getRegionFrom(cursor, start) };
}

function findCaseHint(cursor: Cursor, expectedCase: "lower" | "upper"): string | undefined {
  const word = peekMatch(/[a-zA-Z][_a-zA-Z0-9]*/y, cursor.text, cursor.offset);
  if (word === undefined) return undefined;
  const [first, rest] = [word.charAt(0), word.slice(1)];
  return expectedCase === "lower"
    ? `Values, fields and type variables start with a lowercase letter: \`${first.toLowerCase()}${rest}\`.`
    : `Types, constructors and packages start with an uppercase letter: \`${first.toUpperCase()}${rest}\`.`;
}

/** Parses a name such as `Shop/Ledger`. */
export function expectPackageName(cursor: Cursor): Name {
  const start = cursor.offset;
  expectUpperName(cursor, "the name of a package, such as `Shop/Ledger`");
  while (cursor.text[cursor.offset] === "/") {
    cursor.offset += 1;
    expectUpperName(cursor, "the next part of the package's name");
  }
  return { text: cursor.text.slice(start, cursor.offset), region: getRegionFrom(cursor, start) };
}
