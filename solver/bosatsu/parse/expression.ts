/**
 * Parses expressions, from the loosest form to the tightest: ternary, operators, `matches`, annotation,
 * application.
 */
import type { Expression } from "../tree/syntax.ts";
import { readAtom } from "./atom.ts";
import {
  afterSpaces,
  type Cursor,
  defaultMode,
  expect,
  fail,
  isSpace,
  type ParseMode,
  regionFrom,
  skipBlank,
  skipSpaces,
  startsWith,
  take,
  takeKeyword,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import type { Keyword } from "./keyword.ts";
import { isKeywordAt, takeValueName } from "./name.ts";
import { operatorAt, reduceChain } from "./operator.ts";
import { readMatchPattern } from "./pattern.ts";
import { readAnnotation } from "./type-ref.ts";

/** Parses an expression as it may appear on the right of `=`, which excludes the bindings of a block. */
export function readExpression(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.at;
  const operations = readOperations(cursor, mode);
  if (mode.ternary === "absent") return operations;
  const value = readMatchesElse(cursor, mode, operations, start);
  return readTernary(cursor, mode, value, start);
}

/** `e matches p if g else f` means `True if (e matches p if g) else f`. */
function readMatchesElse(
  cursor: Cursor,
  mode: ParseMode,
  condition: Expression,
  start: number,
): Expression {
  const isBare = condition.tag === "matches" && condition.region.start === start;
  if (!isBare || condition.guard === undefined || !mode.matchesElse) return condition;
  if (!keywordFollowsSpace(cursor, "else")) return condition;
  skipSpaces(cursor);
  const otherwise = withinConstruct(cursor, "the `else`", () => {
    takeKeyword(cursor, "else");
    return readExpression(cursor, { ...mode, ternary: "allowed", matchesElse: true });
  });
  const region = regionFrom(cursor, start);
  return { tag: "ternary", condition, otherwise, region };
}

function readTernary(cursor: Cursor, mode: ParseMode, then: Expression, start: number): Expression {
  if (!keywordFollowsSpace(cursor, "if")) return then;
  skipSpaces(cursor);
  if (mode.ternary === "refused") {
    fail(cursor, "parentheses around the nested conditional", {
      hint: "Write `a if (b if c else d) else e`, or `a if c else (b if d else e)`.",
    });
  }
  const inner: ParseMode = { ...mode, ternary: "refused" };
  return withinConstruct(cursor, "the `... if ... else ...`", () => {
    takeKeyword(cursor, "if");
    const condition = readExpression(cursor, { ...inner, matchesElse: false });
    if (!keywordFollowsSpace(cursor, "else")) failWithoutElse(cursor);
    skipSpaces(cursor);
    takeKeyword(cursor, "else");
    const otherwise = readExpression(cursor, { ...inner, matchesElse: true });
    return { tag: "ternary", condition, then, otherwise, region: regionFrom(cursor, start) };
  });
}

function failWithoutElse(cursor: Cursor): never {
  skipSpaces(cursor);
  const hint =
    "A conditional expression requires both branches on one line: `a if condition else b`.";
  if (take(cursor, "else")) return fail(cursor, "a space and a value after `else`", { hint });
  return fail(cursor, "`else` on the same line", { hint });
}

/** Returns whether the word comes next, with spaces on both sides. Does not move the cursor. */
function keywordFollowsSpace(cursor: Cursor, word: Keyword): boolean {
  return isSpace(cursor.text[cursor.at]) && keywordFollows(cursor, word);
}

/** An operand with its source range, including any parentheses around it. */
type Operand = { readonly value: Expression; readonly start: number; readonly end: number };

function readOperations(cursor: Cursor, mode: ParseMode): Expression {
  const first = readOperand(cursor, mode);
  const rest: { operator: InfixOperator; operand: Operand }[] = [];
  for (;;) {
    const operator = takeOperator(cursor);
    if (operator === undefined) break;
    skipBlank(cursor);
    rest.push({ operator, operand: readOperand(cursor, mode) });
  }
  return reduceChain(first, rest, combine).value;
}

type InfixOperator = { readonly token: string; readonly at: number };

function takeOperator(cursor: Cursor): InfixOperator | undefined {
  const at = afterSpaces(cursor.text, cursor.at);
  const token = operatorAt(cursor.text, at);
  if (token === undefined) return undefined;
  cursor.at = at + token.length;
  return { token, at };
}

function combine(left: Operand, { token, at }: InfixOperator, right: Operand): Operand {
  const { start } = left;
  const { end } = right;
  const fn: Expression = {
    tag: "name",
    name: token,
    region: { start: at, end: at + token.length },
  };
  const args = [left.value, right.value];
  const region = { start, end };
  const value: Expression = {
    tag: "apply",
    fn,
    args,
    style: "operator",
    emptyParens: false,
    region,
  };
  return { value, start, end };
}

function readOperand(cursor: Cursor, mode: ParseMode): Operand {
  const start = cursor.at;
  const value = readMatches(cursor, mode, readAnnotated(cursor, mode), start);
  return { value, start, end: cursor.at };
}

function readMatches(
  cursor: Cursor,
  mode: ParseMode,
  first: Expression,
  start: number,
): Expression {
  let value = first;
  while (keywordFollows(cursor, "matches")) {
    skipSpaces(cursor);
    const matched = value;
    value = withinConstruct(cursor, "the `matches`", () => {
      takeKeyword(cursor, "matches");
      const pattern = readMatchPattern(cursor);
      const guard = readMatchesGuard(cursor, mode);
      return { tag: "matches", value: matched, pattern, guard, region: regionFrom(cursor, start) };
    });
  }
  return value;
}

function keywordFollows(cursor: Cursor, word: string): boolean {
  const at = afterSpaces(cursor.text, cursor.at);
  return cursor.text.startsWith(word, at) && isSpace(cursor.text[at + word.length]);
}

function readMatchesGuard(cursor: Cursor, mode: ParseMode): Expression | undefined {
  if (!keywordFollowsSpace(cursor, "if")) return undefined;
  skipSpaces(cursor);
  takeKeyword(cursor, "if");
  return readExpression(cursor, { ...mode, ternary: "allowed", matchesElse: false });
}

function readAnnotated(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.at;
  const value = readApplied(cursor, mode);
  const type = mode.annotation ? readAnnotation(cursor) : undefined;
  if (type === undefined) return value;
  return { tag: "annotated", value, type, region: regionFrom(cursor, start) };
}

/** Parses an atom and the calls that follow it. */
function readApplied(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.at;
  let value = readAtom(cursor, mode);
  for (;;) {
    if (startsWith(cursor, "(")) {
      value = readCall(cursor, mode, value, start);
    } else if (methodFollows(cursor)) {
      value = readMethod(cursor, mode, value, start);
    } else {
      return value;
    }
  }
}

function readCall(cursor: Cursor, mode: ParseMode, fn: Expression, start: number): Expression {
  const open = cursor.at;
  const items = readArguments(cursor, mode);
  const unit: Expression = { tag: "tuple", items: [], region: regionFrom(cursor, open) };
  const emptyParens = items.length === 0;
  return {
    tag: "apply",
    fn,
    args: emptyParens ? [unit] : items,
    style: "call",
    emptyParens,
    region: regionFrom(cursor, start),
  };
}

const callArguments: Brackets = { open: "(", close: ")", construct: "the arguments" };

function readArguments(cursor: Cursor, mode: ParseMode): readonly Expression[] {
  const argumentMode = defaultMode(mode.indent);
  return readItems(cursor, callArguments, () => readExpression(cursor, argumentMode)).items;
}

/** Returns whether a method call follows. Skips a `\` line continuation, after which a method call is required. */
function methodFollows(cursor: Cursor): boolean {
  const backslash = afterSpaces(cursor.text, cursor.at);
  if (cursor.text[backslash] === "\\") {
    const end = afterSpaces(cursor.text, backslash + 1);
    if (cursor.text[end] !== "\n") return false;
    cursor.at = end;
    while (/\s/.test(cursor.text.charAt(cursor.at))) cursor.at += 1;
    if (!/^\.[a-z`(]/.test(cursor.text.slice(cursor.at, cursor.at + 2))) {
      fail(cursor, "`.name(...)` after the `\\` at the end of the line above");
    }
    return true;
  }
  return /^\.[a-zA-Z_`(]/.test(cursor.text.slice(cursor.at, cursor.at + 2));
}

/** Parses `.name(args)` or `.(expression)(args)`. */
function readMethod(
  cursor: Cursor,
  mode: ParseMode,
  receiver: Expression,
  start: number,
): Expression {
  cursor.at += 1;
  const fn = startsWith(cursor, "(") ? readFunction(cursor, mode) : readMethodName(cursor);
  if (!startsWith(cursor, "(")) {
    fail(cursor, "`(` and the other arguments", {
      hint: "`a.f()` is the call `f(a)`. Bosatsu has no field access syntax. Use a pattern, such as `Point(x, _) = point`.",
    });
  }
  const args = [receiver, ...readArguments(cursor, mode)];
  return {
    tag: "apply",
    fn,
    args,
    style: "method",
    emptyParens: false,
    region: regionFrom(cursor, start),
  };
}

function readMethodName(cursor: Cursor): Expression {
  const name = isKeywordAt(cursor.text, cursor.at) ? undefined : takeValueName(cursor);
  if (name !== undefined) return { tag: "name", name: name.text, region: name.region };
  return fail(cursor, "the name of a function", {
    hint: "Method syntax requires a lowercase name. For any other expression, write `a.(F)(b)`.",
  });
}

function readFunction(cursor: Cursor, mode: ParseMode): Expression {
  return withinConstruct(cursor, "the function in parentheses", () => {
    expect(cursor, "(");
    skipBlank(cursor);
    const fn = readExpression(cursor, defaultMode(mode.indent));
    skipBlank(cursor);
    expect(cursor, ")");
    return fn;
  });
}
