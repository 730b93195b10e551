import type { BlockStatement, Def, Expression, Pattern } from "../tree/syntax.ts";
import {
  afterSpaces,
  atKeyword,
  type Cursor,
  defaultMode,
  expect,
  fail,
  type ParseMode,
  regionFrom,
  skipBlank,
  skipSpaces,
  startsWith,
  takeSeparator,
  takeWord,
  withinOpenEndedConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import {
  atLineEnd,
  failIndent,
  isDeeper,
  moveToLine,
  nextCodeLine,
  readBlock,
  readValue,
  rejectMixedIndent,
} from "./layout.ts";
import { bindingAhead } from "./look-ahead.ts";
import { expectValueName } from "./name.ts";
import { readBindPattern } from "./pattern.ts";
import { readDefParameters, readType } from "./type-ref.ts";

/**
 * Parses the bindings and defs at one indent, followed by the block's result. If there are none, returns the result
 * expression alone.
 */
export function readBlockStatements(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.at;
  const statements: BlockStatement[] = [];
  for (;;) {
    const statementStart = cursor.at;
    const statement = readBlockStatement(cursor, mode);
    if (statement === undefined) break;
    statements.push(statement);
    // A block that begins on its opener's line continues at the opener's indent, usually by mistake.
    const errorOffset = beginsLine(cursor.text, start) ? statementStart : start;
    moveToNextStatement(cursor, mode.indent, errorOffset);
  }
  const result = cursor.rules.expression(cursor, mode);
  if (statements.length === 0) return result;
  return { tag: "block", statements, result, region: regionFrom(cursor, start) };
}

function beginsLine(text: string, at: number): boolean {
  return text.slice(text.lastIndexOf("\n", at - 1) + 1, at).trim() === "";
}

function readBlockStatement(cursor: Cursor, mode: ParseMode): BlockStatement | undefined {
  if (atKeyword(cursor, "def")) return { tag: "def", def: readDef(cursor, mode.indent) };
  const operator = bindingAhead(cursor);
  if (operator === undefined) return undefined;
  const tag = operator === "=" ? "binding" : "left-apply";
  return { tag, ...readBinding(cursor, mode.indent, operator) };
}

/** Moves to the next line of a block. Fails at `errorOffset` if there is none. */
function moveToNextStatement(cursor: Cursor, indent: string, errorOffset: number): void {
  if (!atLineEnd(cursor)) {
    if (/[)\]}]/.test(cursor.text.charAt(cursor.at))) failWithoutValue(cursor, errorOffset);
    fail(cursor, "the end of the line");
  }
  const line = nextCodeLine(cursor.text, cursor.at);
  if (line !== undefined && isDeeper(line.indent, indent)) failIndent(cursor, line);
  const isBlockEnd = line?.indent !== indent || /[)\]}]/.test(cursor.text.charAt(line.at));
  if (isBlockEnd) {
    rejectMixedIndent(cursor, line, indent);
    failWithoutValue(cursor, errorOffset);
  }
  moveToLine(cursor, line, indent);
}

function failWithoutValue(cursor: Cursor, at: number): never {
  return fail(cursor, "an expression after this, at the same indentation", {
    at,
    found: "the end of the block",
    hint: "A block ends with an expression, which is its value.",
  });
}

/** Parses `p = e` or `p <- e`, after lookahead has found the operator. */
export function readBinding(
  cursor: Cursor,
  indent: string,
  operator: "=" | "<-",
): { readonly pattern: Pattern; readonly value: Expression; readonly region: Def["region"] } {
  const start = cursor.at;
  return withinOpenEndedConstruct(cursor, "the binding", () => {
    const pattern = readBindPattern(cursor);
    skipSpaces(cursor);
    expect(cursor, operator);
    const value = readValue(cursor, defaultMode(indent));
    return { pattern, value, region: regionFrom(cursor, start) };
  });
}

const parameters: Brackets = { open: "(", close: ")", construct: "the parameters" };

/** Parses a `def`, starting at the keyword. */
export function readDef(cursor: Cursor, indent: string): Def {
  const start = cursor.at;
  return withinOpenEndedConstruct(cursor, "the `def`", () => {
    takeWord(cursor, "def");
    const name = expectValueName(cursor, "the name of the function");
    const typeParameters = readDefParameters(cursor);
    const groups = readGroups(cursor);
    const result = readResult(cursor);
    skipSpaces(cursor);
    expect(cursor, ":", "Add `:` between the signature of a `def` and its body.");
    const body = readBlock(cursor, defaultMode(indent), "the body of the `def`");
    return { name, typeParameters, groups, result, body, region: regionFrom(cursor, start) };
  });
}

/** Parses one or more parameter groups. Each group becomes one curried function. */
function readGroups(cursor: Cursor): readonly (readonly Pattern[])[] {
  const groups: (readonly Pattern[])[] = [];
  if (!startsWith(cursor, "(")) {
    fail(cursor, "`(` and the parameters", {
      hint: "A `def` needs a parameter list, even an empty `()`. To define a value, write `name = value`.",
    });
  }
  while (startsWith(cursor, "(")) {
    const start = cursor.at;
    const { items } = readItems(cursor, parameters, readBindPattern);
    const unit: Pattern = { tag: "tuple", items: [], region: regionFrom(cursor, start) };
    groups.push(items.length === 0 ? [unit] : items);
  }
  return groups;
}

function readResult(cursor: Cursor) {
  if (!takeSeparator(cursor, "->", afterSpaces)) return undefined;
  skipBlank(cursor);
  return readType(cursor);
}
