/**
 * Parses expressions, from the lowest precedence to the highest: ternaries, operators, `matches`, type annotations and
 * calls.
 */
import type { Expression } from "../tree/syntax.ts";
import { readAtom } from "./atom.ts";
import {
  type Cursor,
  createDefaultMode,
  expect,
  fail,
  findSpacesEnd,
  getRegionFrom,
  isSpace,
  type ParseMode,
  skipSpaces,
  skipTrivia,
  startsWith,
  take,
  takeKeyword,
  withinConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import type { Keyword } from "./keyword.ts";
import { isKeywordAt, takeValueName } from "./name.ts";
import { peekOperator, reduceChain } from "./operator.ts";
import { readMatchPattern } from "./pattern.ts";
import { readAnnotation } from "./type-ref.ts";

/** Parses an expression as it may appear on the right of `=`, which excludes the bindings of a block. */
export function readExpression(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  const operations = readOperations(cursor, mode);
  if (mode.ternary === "absent") return operations;
  const value = readMatchesElse(cursor, mode, operations, start);
  return readTernary(cursor, mode, value, start);
}

/** Parses the `else` of `e matches p if g else f`, which is shorthand for `True if (e matches p if g) else f`. */
function readMatchesElse(
  cursor: Cursor,
  mode: ParseMode,
  condition: Expression,
  start: number,
): Expression {
  const isUnparenthesizedMatches = condition.tag === "matches" && condition.region.start === start;
  if (!isUnparenthesizedMatches || condition.guard === undefined || !mode.allowsMatchesElse)
    return condition;
  if (!isSpacedKeywordAhead(cursor, "else")) return condition;
  skipSpaces(cursor);
  const otherwise = withinConstruct(cursor, "the `else`", () => {
    takeKeyword(cursor, "else");
    return readExpression(cursor, { ...mode, ternary: "allowed", allowsMatchesElse: true });
  });
  const region = getRegionFrom(cursor, start);
  return { tag: "ternary", condition, otherwise, region };
}

function readTernary(cursor: Cursor, mode: ParseMode, then: Expression, start: number): Expression {
  if (!isSpacedKeywordAhead(cursor, "if")) return then;
  skipSpaces(cursor);
  if (mode.ternary === "forbidden") {
    fail(cursor, "parentheses around the nested conditional", {
      hint: "Write `a if (b if c else d) else e`, or `a if c else (b if d else e)`.",
    });
  }
  const inner: ParseMode = { ...mode, ternary: "forbidden" };
  return withinConstruct(cursor, "the `... if ... else ...`", () => {
    takeKeyword(cursor, "if");
    const condition = readExpression(cursor, { ...inner, allowsMatchesElse: false });
    if (!isSpacedKeywordAhead(cursor, "else")) failWithoutElse(cursor);
    skipSpaces(cursor);
    takeKeyword(cursor, "else");
    const otherwise = readExpression(cursor, { ...inner, allowsMatchesElse: true });
    return { tag: "ternary", condition, then, otherwise, region: getRegionFrom(cursor, start) };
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
function isSpacedKeywordAhead(cursor: Cursor, word: Keyword): boolean {
  return isSpace(cursor.text[cursor.offset]) && isKeywordAhead(cursor, word);
}

/** An operand with its source range, including any parentheses around it. */
type Operand = { readonly value: Expression; readonly start: number; readonly end: number };

function readOperations(cursor: Cursor, mode: ParseMode): Expression {
  const first = readOperand(cursor, mode);
  const rest: { operator: InfixOperator; operand: Operand }[] = [];
  for (;;) {
    const operator = takeOperator(cursor);
    if (operator === undefined) break;
    skipTrivia(cursor);
    rest.push({ operator, operand: readOperand(cursor, mode) });
  }
  return reduceChain(first, rest, createInfixCall).value;
}

type InfixOperator = { readonly token: string; readonly offset: number };

function takeOperator(cursor: Cursor): InfixOperator | undefined {
  const offset = findSpacesEnd(cursor.text, cursor.offset);
  const token = peekOperator(cursor.text, offset);
  if (token === undefined) return undefined;
  cursor.offset = offset + token.length;
  return { token, offset };
}

function createInfixCall(left: Operand, { token, offset }: InfixOperator, right: Operand): Operand {
  const { start } = left;
  const { end } = right;
  const fn: Expression = {
    tag: "name",
    name: token,
    region: { start: offset, end: offset + token.length },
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
  const start = cursor.offset;
  const value = readMatches(cursor, mode, readAnnotated(cursor, mode), start);
  return { value, start, end: cursor.offset };
}

function readMatches(
  cursor: Cursor,
  mode: ParseMode,
  first: Expression,
  start: number,
): Expression {
  let value = first;
  while (isKeywordAhead(cursor, "matches")) {
    skipSpaces(cursor);
    const matched = value;
    value = withinConstruct(cursor, "the `matches`", () => {
      takeKeyword(cursor, "matches");
      const pattern = readMatchPattern(cursor);
      const guard = readMatchesGuard(cursor, mode);
      return {
        tag: "matches",
        value: matched,
        pattern,
        guard,
        region: getRegionFrom(cursor, start),
      };
    });
  }
  return value;
}

function isKeywordAhead(cursor: Cursor, word: string): boolean {
  const offset = findSpacesEnd(cursor.text, cursor.offset);
  return cursor.text.startsWith(word, offset) && isSpace(cursor.text[offset + word.length]);
}

function readMatchesGuard(cursor: Cursor, mode: ParseMode): Expression | undefined {
  if (!isSpacedKeywordAhead(cursor, "if")) return undefined;
  skipSpaces(cursor);
  takeKeyword(cursor, "if");
  return readExpression(cursor, { ...mode, ternary: "allowed", allowsMatchesElse: false });
}

function readAnnotated(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  const value = readPostfixCalls(cursor, mode);
  const type = mode.allowsAnnotation ? readAnnotation(cursor) : undefined;
  if (type === undefined) return value;
  return { tag: "annotated", value, type, region: getRegionFrom(cursor, start) };
}

/** Parses an atom and the calls that follow it. */
function readPostfixCalls(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  let value = readAtom(cursor, mode);
  for (;;) {
    if (startsWith(cursor, "(")) {
      value = readCall(cursor, mode, value, start);
    } else if (isMethodCallAhead(cursor)) {
      value = readMethod(cursor, mode, value, start);
    } else {
      return value;
    }
  }
}

function readCall(cursor: Cursor, mode: ParseMode, fn: Expression, start: number): Expression {
  const open = cursor.offset;
  const items = readArguments(cursor, mode);
  const unit: Expression = { tag: "tuple", items: [], region: getRegionFrom(cursor, open) };
  const emptyParens = items.length === 0;
  return {
    tag: "apply",
    fn,
    args: emptyParens ? [unit] : items,
    style: "call",
    emptyParens,
    region: getRegionFrom(cursor, start),
  };
}

const callArguments: Brackets = { open: "(", close: ")", construct: "the arguments" };

function readArguments(cursor: Cursor, mode: ParseMode): readonly Expression[] {
  const argumentMode = createDefaultMode(mode.indent);
  return readItems(cursor, callArguments, () => readExpression(cursor, argumentMode)).items;
}

/** Returns whether a method call follows. Skips a `\` line continuation, after which a method call is required. */
function isMethodCallAhead(cursor: Cursor): boolean {
  const backslash = findSpacesEnd(cursor.text, cursor.offset);
  if (cursor.text[backslash] === "\\") {
    const end = findSpacesEnd(cursor.text, backslash + 1);
    if (cursor.text[end] !== "\n") return false;
    cursor.offset = end;
    while (/\s/.test(cursor.text.charAt(cursor.offset))) cursor.offset += 1;
    if (!/^\.[a-z`(]/.test(cursor.text.slice(cursor.offset, cursor.offset + 2))) {
      fail(cursor, "`.name(...)` after the `\\` at the end of the line above");
    }
    return true;
  }
  return /^\.[a-zA-Z_`(]/.test(cursor.text.slice(cursor.offset, cursor.offset + 2));
}

/** Parses `.name(args)` or `.(expression)(args)`. */
function readMethod(
  cursor: Cursor,
  mode: ParseMode,
  receiver: Expression,
  start: number,
): Expression {
  cursor.offset += 1;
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
    region: getRegionFrom(cursor, start),
  };
}

function readMethodName(cursor: Cursor): Expression {
  const name = isKeywordAt(cursor.text, cursor.offset) ? undefined : takeValueName(cursor);
  if (name !== undefined) return { tag: "name", name: name.text, region: name.region };
  return fail(cursor, "the name of a function", {
    hint: "Method syntax requires a lowercase name. For any other expression, write `a.(F)(b)`.",
  });
}

function readFunction(cursor: Cursor, mode: ParseMode): Expression {
  return withinConstruct(cursor, "the function in parentheses", () => {
    expect(cursor, "(");
    skipTrivia(cursor);
    const fn = readExpression(cursor, createDefaultMode(mode.indent));
    skipTrivia(cursor);
    expect(cursor, ")");
    return fn;
  });
}
