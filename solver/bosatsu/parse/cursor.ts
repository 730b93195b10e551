import type { ParseProblem } from "../tree/problem-parse.ts";
import { getLineAndColumn, type Region } from "../tree/source.ts";
import type { Expression } from "../tree/syntax.ts";
import { describeTokenAt } from "./describe-token.ts";
import { findCertainHint, findLikelyHint } from "./hint.ts";
import type { Keyword } from "./keyword.ts";

/**
 * The parser's state: its offset in the text and the open constructs. The parser never backtracks,
 * except over white space.
 */
export type Cursor = {
  readonly text: string;
  offset: number;
  /** The constructs that are still being parsed, outermost first. */
  readonly openConstructs: Construct[];
  /**
   * The construct that finished most recently, or the innermost one if several ended together. An error just after it
   * may mean that it ended too early.
   */
  lastClosed: (Construct & { readonly end: number }) | undefined;
  /** The last string that spanned several lines, which often indicates a missing closing quote. */
  lastMultilineString: Region | undefined;
  /** Caches the end of the bracket or string at each start offset, or -1 if it is unterminated. See look-ahead.ts. */
  readonly bracketEnds: Map<number, number>;
  /** Caches the end of the pattern at each start offset, or -1 if there is none. See look-ahead.ts. */
  readonly patternEnds: Map<number, number>;
  readonly rules: Rules;
};

type Construct = { readonly construct: string; readonly start: number };

/** The two recursive entry points of the grammar, passed here to avoid an import cycle. */
type Rules = {
  readonly expression: (cursor: Cursor, mode: ParseMode) => Expression;
  /** Parses a block whose first statement starts at the cursor, at the mode's indent. */
  readonly block: (cursor: Cursor, mode: ParseMode) => Expression;
};

/** The context-dependent rules for parsing an expression. */
export type ParseMode = {
  /** The exact white space that begins each line of the current block. */
  readonly indent: string;
  /** Whether `: Type` may follow the expression. False where a `:` instead opens a block or ends a dictionary key. */
  readonly allowsAnnotation: boolean;
  /**
   * How to treat `a if c else b`. "absent" leaves a following `if` to the enclosing comprehension. "forbidden" reports
   * an error, because the expression is already inside a ternary.
   */
  readonly ternary: "allowed" | "absent" | "forbidden";
  /** Whether the `else` in `e matches p if g else f` may be parsed as part of this expression. */
  readonly allowsMatchesElse: boolean;
};

export function createDefaultMode(indent: string): ParseMode {
  return { indent, allowsAnnotation: true, ternary: "allowed", allowsMatchesElse: true };
}

/**
 * Returns the mode for an expression that is followed by a `:` that does not start a type annotation, such as the
 * condition of an `if`.
 */
export function createHeaderMode(indent: string): ParseMode {
  return { indent, allowsAnnotation: false, ternary: "allowed", allowsMatchesElse: true };
}

export function createCursor(text: string, rules: Rules): Cursor {
  return {
    text,
    offset: 0,
    openConstructs: [],
    lastClosed: undefined,
    lastMultilineString: undefined,
    bracketEnds: new Map(),
    patternEnds: new Map(),
    rules,
  };
}

/** The maximum nesting depth. Each level takes about fifteen stack frames in the parser, and later phases recurse too. */
const nestingMax = 250;

/** Parses a construct with `read`. A syntax error inside it reports the construct's name and start. */
export function withinConstruct<Result>(
  cursor: Cursor,
  construct: string,
  read: () => Result,
): Result {
  return readInsideConstruct(cursor, { construct, start: cursor.offset }, read);
}

/**
 * Works like `withinConstruct`, for a construct without a closing bracket. An error just after it is still attributed
 * to it.
 */
export function withinOpenEndedConstruct<Result>(
  cursor: Cursor,
  construct: string,
  read: () => Result,
): Result {
  const opened = { construct, start: cursor.offset };
  const result = readInsideConstruct(cursor, opened, read);
  if (cursor.lastClosed === undefined || cursor.lastClosed.end < cursor.offset) {
    cursor.lastClosed = { ...opened, end: cursor.offset };
  }
  return result;
}

function readInsideConstruct<Result>(
  cursor: Cursor,
  construct: Construct,
  read: () => Result,
): Result {
  if (cursor.openConstructs.length >= nestingMax) {
    fail(cursor, `at most ${nestingMax} levels of nesting`, {
      found: "one more",
      hint: "Extract the inner parts into named bindings.",
    });
  }
  cursor.openConstructs.push(construct);
  const result = read();
  cursor.openConstructs.pop();
  return result;
}

/**
 * Carries one syntax error from `fail` to recovery.ts, the only place that catches it, which resumes at the next
 * statement.
 */
export class ParseAbort extends Error {
  readonly problem: ParseProblem & { readonly region: Region };

  constructor(problem: ParseProblem & { readonly region: Region }) {
    super(`expected ${problem.expected}, found ${problem.found}`);
    this.problem = problem;
  }
}

type FailureDetails = {
  /** The offset of the error. Defaults to the cursor. */
  readonly offset?: number;
  readonly found?: string;
  readonly hint?: string | undefined;
};

/**
 * Abandons the current statement with a syntax error. A hint from `findCertainHint` takes precedence over
 * `details.hint`.
 */
export function fail(cursor: Cursor, expected: string, details: FailureDetails = {}): never {
  const offset = details.offset ?? cursor.offset;
  const token = describeTokenAt(cursor.text, offset);
  throw new ParseAbort({
    code: "ParseFailure",
    expected,
    found: details.found ?? token.found,
    enclosingConstruct: findConstruct(cursor, offset),
    hint:
      findCertainHint(cursor.text, offset) ??
      findTemplateHint(cursor) ??
      details.hint ??
      findLikelyHint(cursor.text, offset) ??
      findQuoteHint(cursor, offset),
    region: { start: offset, end: token.end },
  });
}

function findConstruct(cursor: Cursor, offset: number): ParseProblem["enclosingConstruct"] {
  const { lastClosed } = cursor;
  const innermost = cursor.openConstructs.findLast(({ start }) => start < offset);
  const endedTooEarly =
    lastClosed !== undefined &&
    lastClosed.start < offset &&
    lastClosed.end <= offset &&
    lastClosed.start >= (innermost?.start ?? 0) &&
    /^[ \t]*$/.test(cursor.text.slice(lastClosed.end, offset));
  const construct = endedTooEarly ? lastClosed : innermost;
  if (construct === undefined) return undefined;
  return {
    construct: construct.construct,
    start: construct.start,
    position: getLineAndColumn(cursor.text, construct.start),
  };
}

/** Returns a hint for `${{`, which usually comes from another template language. */
function findTemplateHint(cursor: Cursor): string | undefined {
  const isTemplate = cursor.openConstructs.some(({ start }) =>
    cursor.text.startsWith("${{", start),
  );
  return isTemplate ? "A plain `$` before a brace in a string is written `\\$`." : undefined;
}

/** Returns a hint about a missing quote. An unclosed string extends to the next quote, so the error appears only there. */
function findQuoteHint(cursor: Cursor, offset: number): string | undefined {
  const { lastMultilineString, text } = cursor;
  if (lastMultilineString === undefined || lastMultilineString.end > offset) return undefined;
  if (text.slice(lastMultilineString.end, offset).includes("\n")) return undefined;
  const { line, column } = getLineAndColumn(text, lastMultilineString.start);
  return `The string starting at ${line}:${column} ends on this line. Is its closing quote missing on an earlier line?`;
}

export function startsWith(cursor: Cursor, token: string): boolean {
  return cursor.text.startsWith(token, cursor.offset);
}

/** Consumes the token if it is next, and returns whether it was. */
export function take(cursor: Cursor, token: string): boolean {
  if (!startsWith(cursor, token)) return false;
  cursor.offset += token.length;
  return true;
}

/** Moves over a token and the white space around it, or stays in place if the token is not next. */
export function takeSeparator(cursor: Cursor, token: string, findSkipEnd = findTriviaEnd): boolean {
  const offset = findSkipEnd(cursor.text, cursor.offset);
  if (!cursor.text.startsWith(token, offset)) return false;
  cursor.offset = findSkipEnd(cursor.text, offset + token.length);
  return true;
}

export function expect(cursor: Cursor, token: string, hint?: string): void {
  if (!take(cursor, token)) fail(cursor, `\`${token}\``, { hint });
}

export function getRegionFrom(cursor: Cursor, start: number): Region {
  return { start, end: cursor.offset };
}

/** Returns whether the word is at the cursor and followed by a space or tab. */
export function isAtKeyword(cursor: Cursor, word: Keyword): boolean {
  return startsWith(cursor, word) && isSpace(cursor.text[cursor.offset + word.length]);
}

/** Consumes the keyword and the spaces after it, if the keyword is next and a space or tab follows it. */
export function takeKeyword(cursor: Cursor, word: Keyword): boolean {
  return isAtKeyword(cursor, word) && takeWord(cursor, word);
}

/** Works like `isAtKeyword`, but also accepts the word at the end of a line. */
export function isAtWord(cursor: Cursor, word: Keyword): boolean {
  const next = cursor.text[cursor.offset + word.length];
  return startsWith(cursor, word) && (isSpace(next) || next === "\n" || next === undefined);
}

/** Consumes the word and the spaces after it, if the word is next. */
export function takeWord(cursor: Cursor, word: Keyword): boolean {
  if (!isAtWord(cursor, word)) return false;
  cursor.offset = findSpacesEnd(cursor.text, cursor.offset + word.length);
  return true;
}

export function isSpace(character: string | undefined): boolean {
  return character === " " || character === "\t";
}

export function findSpacesEnd(text: string, offset: number): number {
  let end = offset;
  while (isSpace(text[end])) end += 1;
  return end;
}

export function skipSpaces(cursor: Cursor): void {
  cursor.offset = findSpacesEnd(cursor.text, cursor.offset);
}

/**
 * Returns the offset after any trivia (white space, line breaks and comments), which may appear between bracketed
 * items.
 */
export function findTriviaEnd(text: string, offset: number): number {
  let end = offset;
  for (;;) {
    const character = text[end];
    if (character === " " || character === "\n") end += 1;
    else if (character === "#") end = findLineEnd(text, end);
    else if (character === undefined || (character > " " && character <= "~")) return end;
    else if (/\s/.test(character)) end += 1;
    else return end;
  }
}

export function skipTrivia(cursor: Cursor): void {
  cursor.offset = findTriviaEnd(cursor.text, cursor.offset);
}

/** Returns the offset of the `\n` that ends the line, or of the end of the text. */
export function findLineEnd(text: string, offset: number): number {
  const end = text.indexOf("\n", offset);
  return end === -1 ? text.length : end;
}
