import type { BlockStatement, Def, Expression, Pattern } from "../tree/syntax.ts";
import {
  type Cursor,
  createDefaultMode,
  expect,
  fail,
  findSpacesEnd,
  getRegionFrom,
  isAtKeyword,
  type ParseMode,
  skipSpaces,
  skipTrivia,
  startsWith,
  takeSeparator,
  takeWord,
  withinOpenEndedConstruct,
} from "./cursor.ts";
import { type Brackets, readItems } from "./items.ts";
import {
  failIndent,
  findNextCodeLine,
  isDeeper,
  moveToLine,
  readBlock,
  readValue,
  rejectMixedIndent,
  skipSpacesAndCheckLineEnd,
} from "./layout.ts";
import { peekBindingOperator } from "./look-ahead.ts";
import { expectValueName } from "./name.ts";
import { readBindPattern } from "./pattern.ts";
import { readDefParameters, readType } from "./type-ref.ts";

/**
 * Parses the bindings and defs at one indent, followed by the block's result. If there are none, returns the result
 * expression alone.
 */
export function readBlockStatements(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  const statements: BlockStatement[] = [];
  for (;;) {
    const statementStart = cursor.offset;
    const statement = readBlockStatement(cursor, mode);
    if (statement === undefined) break;
    statements.push(statement);
    // A block that begins on the line of its `:` or `->` must continue at that line's indent. This is usually a
    // mistake, so the error points to the start of the block.
    const errorOffset = beginsLine(cursor.text, start) ? statementStart : start;
    moveToNextStatement(cursor, mode.indent, errorOffset);
  }
  const result = cursor.rules.expression(cursor, mode);
  if (statements.length === 0) return result;
  return { tag: "block", statements, result, region: getRegionFrom(cursor, start) };
}

function beginsLine(text: string, offset: number): boolean {
  return text.slice(text.lastIndexOf("\n", offset - 1) + 1, offset).trim() === "";
}

function readBlockStatement(cursor: Cursor, mode: ParseMode): BlockStatement | undefined {
  if (isAtKeyword(cursor, "def")) return { tag: "def", def: readDef(cursor, mode.indent) };
  const operator = peekBindingOperator(cursor);
  if (operator === undefined) return undefined;
  const tag = operator === "=" ? "binding" : "left-apply";
  return { tag, ...readBinding(cursor, mode.indent, operator) };
}

/** Moves to the next line of a block. Fails at `errorOffset` if there is none. */
function moveToNextStatement(cursor: Cursor, indent: string, errorOffset: number): void {
  if (!skipSpacesAndCheckLineEnd(cursor)) {
    if (/[)\]}]/.test(cursor.text.charAt(cursor.offset))) failWithoutValue(cursor, errorOffset);
    fail(cursor, "the end of the line");
  }
  const line = findNextCodeLine(cursor.text, cursor.offset);
  if (line !== undefined && isDeeper(line.indent, indent)) failIndent(cursor, line);
  const isBlockEnd = line?.indent !== indent || /[)\]}]/.test(cursor.text.charAt(line.offset));
  if (isBlockEnd) {
    rejectMixedIndent(cursor, line, indent);
    failWithoutValue(cursor, errorOffset);
  }
  moveToLine(cursor, line, indent);
}

function failWithoutValue(cursor: Cursor, offset: number): never {
  return fail(cursor, "an expression after this, at the same indentation", {
    offset,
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
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the binding", () => {
    const pattern = readBindPattern(cursor);
    skipSpaces(cursor);
    expect(cursor, operator);
    const value = readValue(cursor, createDefaultMode(indent));
    return { pattern, value, region: getRegionFrom(cursor, start) };
  });
}

const parameters: Brackets = { open: "(", close: ")", construct: "the parameters" };

/** Parses a `def`, starting at the keyword. */
export function readDef(cursor: Cursor, indent: string): Def {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `def`", () => {
    takeWord(cursor, "def");
    const name = expectValueName(cursor, "the name of the function");
    const typeParameters = readDefParameters(cursor);
    const groups = readGroups(cursor);
    const result = readResult(cursor);
    skipSpaces(cursor);
    expect(cursor, ":", "Add `:` between the signature of a `def` and its body.");
    const body = readBlock(cursor, createDefaultMode(indent), "the body of the `def`");
    return { name, typeParameters, groups, result, body, region: getRegionFrom(cursor, start) };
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
    const start = cursor.offset;
    const { items } = readItems(cursor, parameters, readBindPattern);
    const unit: Pattern = { tag: "tuple", items: [], region: getRegionFrom(cursor, start) };
    groups.push(items.length === 0 ? [unit] : items);
  }
  return groups;
}

function readResult(cursor: Cursor) {
  if (!takeSeparator(cursor, "->", findSpacesEnd)) return undefined;
  skipTrivia(cursor);
  return readType(cursor);
}
