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
  at: number;
  /** The constructs that are still being parsed, outermost first. */
  readonly open: Construct[];
  /** The innermost of the most recently finished constructs. An error just after it may mean that it ended too early. */
  closed: (Construct & { readonly end: number }) | undefined;
  /** The last string that spanned several lines, which often indicates a missing closing quote. */
  longString: Region | undefined;
  /** Caches the end of the bracket or string at each start offset, or -1 if it is unterminated. See look-ahead.ts. */
  readonly ends: Map<number, number>;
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
  /** False where a `:` after the expression opens a block or ends a key. */
  readonly annotation: boolean;
  /**
   * How to treat `a if c else b`. "absent" leaves a following `if` to the enclosing comprehension. "refused" reports
   * an error, because the expression is already inside a ternary.
   */
  readonly ternary: "allowed" | "absent" | "refused";
  /** Whether `e matches p if g else f` may take the `else`. */
  readonly matchesElse: boolean;
};

export function defaultMode(indent: string): ParseMode {
  return { indent, annotation: true, ternary: "allowed", matchesElse: true };
}

/** Returns the mode for an expression that is followed by a `:` other than an annotation. */
export function headMode(indent: string): ParseMode {
  return { indent, annotation: false, ternary: "allowed", matchesElse: true };
}

export function createCursor(text: string, rules: Rules): Cursor {
  return {
    text,
    at: 0,
    open: [],
    closed: undefined,
    longString: undefined,
    ends: new Map(),
    patternEnds: new Map(),
    rules,
  };
}

/**
 * The deepest nesting. Each level takes about fifteen stack frames here, and later phases recurse too.
 */
const nestingMax = 250;

/** Parses a construct with `read`. A syntax error inside it reports the construct's name and start. */
export function withinConstruct<Result>(
  cursor: Cursor,
  construct: string,
  read: () => Result,
): Result {
  return enclose(cursor, { construct, start: cursor.at }, read);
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
  const opened = { construct, start: cursor.at };
  const result = enclose(cursor, opened, read);
  if (cursor.closed === undefined || cursor.closed.end < cursor.at) {
    cursor.closed = { ...opened, end: cursor.at };
  }
  return result;
}

function enclose<Result>(cursor: Cursor, construct: Construct, read: () => Result): Result {
  if (cursor.open.length >= nestingMax) {
    fail(cursor, `at most ${nestingMax} levels of nesting`, {
      found: "one more",
      hint: "Extract the inner parts into named bindings.",
    });
  }
  cursor.open.push(construct);
  const result = read();
  cursor.open.pop();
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
  readonly at?: number;
  readonly found?: string;
  readonly hint?: string | undefined;
};

/**
 * Abandons the current statement with a syntax error. A hint from `findCertainHint` takes precedence over
 * `details.hint`.
 */
export function fail(cursor: Cursor, expected: string, details: FailureDetails = {}): never {
  const at = details.at ?? cursor.at;
  const token = describeTokenAt(cursor.text, at);
  throw new ParseAbort({
    code: "ParseFailure",
    expected,
    found: details.found ?? token.found,
    inside: findConstruct(cursor, at),
    hint:
      findCertainHint(cursor.text, at) ??
      findTemplateHint(cursor) ??
      details.hint ??
      findLikelyHint(cursor.text, at) ??
      findQuoteHint(cursor, at),
    region: { start: at, end: token.end },
  });
}

function findConstruct(cursor: Cursor, at: number): ParseProblem["inside"] {
  const { closed } = cursor;
  const innermost = cursor.open.findLast(({ start }) => start < at);
  const endedTooEarly =
    closed !== undefined &&
    closed.start < at &&
    closed.end <= at &&
    closed.start >= (innermost?.start ?? 0) &&
    /^[ \t]*$/.test(cursor.text.slice(closed.end, at));
  const construct = endedTooEarly ? closed : innermost;
  if (construct === undefined) return undefined;
  return {
    construct: construct.construct,
    start: construct.start,
    position: getLineAndColumn(cursor.text, construct.start),
  };
}

/** Returns a hint for `${{`, which usually comes from another template language. */
function findTemplateHint(cursor: Cursor): string | undefined {
  const isTemplate = cursor.open.some(({ start }) => cursor.text.startsWith("${{", start));
  return isTemplate ? "A plain `$` before a brace in a string is written `\\$`." : undefined;
}

/** Returns a hint about a missing quote. An unclosed string extends to the next quote, so the error appears only there. */
function findQuoteHint(cursor: Cursor, at: number): string | undefined {
  const { longString, text } = cursor;
  if (longString === undefined || longString.end > at) return undefined;
  if (text.slice(longString.end, at).includes("\n")) return undefined;
  const { line, column } = getLineAndColumn(text, longString.start);
  return `The string starting at ${line}:${column} ends on this line. Is its closing quote missing on an earlier line?`;
}

export function startsWith(cursor: Cursor, token: string): boolean {
  return cursor.text.startsWith(token, cursor.at);
}

/** Consumes the token if it is next, and returns whether it was. */
export function take(cursor: Cursor, token: string): boolean {
  if (!startsWith(cursor, token)) return false;
  cursor.at += token.length;
  return true;
}

/** Moves over a token and the white space around it, or stays in place if the token is not next. */
export function takeSeparator(cursor: Cursor, token: string, after = afterBlank): boolean {
  const at = after(cursor.text, cursor.at);
  if (!cursor.text.startsWith(token, at)) return false;
  cursor.at = after(cursor.text, at + token.length);
  return true;
}

export function expect(cursor: Cursor, token: string, hint?: string): void {
  if (!take(cursor, token)) fail(cursor, `\`${token}\``, { hint });
}

export function regionFrom(cursor: Cursor, start: number): Region {
  return { start, end: cursor.at };
}

/** Returns whether the word is at the cursor and followed by a space or tab. */
export function atKeyword(cursor: Cursor, word: Keyword): boolean {
  return startsWith(cursor, word) && isSpace(cursor.text[cursor.at + word.length]);
}

/** Moves over the word and the spaces after it. */
export function takeKeyword(cursor: Cursor, word: Keyword): boolean {
  return atKeyword(cursor, word) && takeWord(cursor, word);
}

/** Works like `atKeyword`, but also accepts the word at the end of a line. */
export function atWord(cursor: Cursor, word: Keyword): boolean {
  const next = cursor.text[cursor.at + word.length];
  return startsWith(cursor, word) && (isSpace(next) || next === "\n" || next === undefined);
}

/** Consumes the word and the spaces after it, if the word is next. */
export function takeWord(cursor: Cursor, word: Keyword): boolean {
  if (!atWord(cursor, word)) return false;
  cursor.at = afterSpaces(cursor.text, cursor.at + word.length);
  return true;
}

export function isSpace(character: string | undefined): boolean {
  return character === " " || character === "\t";
}

export function afterSpaces(text: string, at: number): number {
  let end = at;
  while (isSpace(text[end])) end += 1;
  return end;
}

export function skipSpaces(cursor: Cursor): void {
  cursor.at = afterSpaces(cursor.text, cursor.at);
}

/** Returns the offset after any white space, line breaks and comments, all of which may appear between bracketed items. */
export function afterBlank(text: string, at: number): number {
  let end = at;
  for (;;) {
    const character = text[end];
    if (character === " " || character === "\n") end += 1;
    else if (character === "#") end = lineEnd(text, end);
    else if (character === undefined || (character > " " && character <= "~")) return end;
    else if (/\s/.test(character)) end += 1;
    else return end;
  }
}

export function skipBlank(cursor: Cursor): void {
  cursor.at = afterBlank(cursor.text, cursor.at);
}

/** Returns the offset of the `\n` that ends the line, or of the end of the text. */
export function lineEnd(text: string, at: number): number {
  const end = text.indexOf("\n", at);
  return end === -1 ? text.length : end;
}
