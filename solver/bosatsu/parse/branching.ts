import type { Branch, Expression, Pattern } from "../tree/syntax.ts";
import {
  type Cursor,
  createDefaultMode,
  createHeaderMode,
  expect,
  fail,
  findSpacesEnd,
  getRegionFrom,
  isSpace,
  type ParseMode,
  skipSpaces,
  startsWith,
  takeKeyword,
  takeWord,
  withinOpenEndedConstruct,
} from "./cursor.ts";
import { findLikelyHint } from "./hint.ts";
import { type Brackets, readItems } from "./items.ts";
import {
  failIndent,
  findNextCodeLine,
  isDeeper,
  moveToLine,
  readBlock,
  readBody,
  skipSpacesAndCheckLineEnd,
} from "./layout.ts";
import { isParameterListAhead } from "./look-ahead.ts";
import { readBindPattern, readMatchPattern } from "./pattern.ts";

type ConditionalBranch = { readonly condition: Expression; readonly body: Expression };

/** Parses an `if` with its `elif` branches and its required `else`. */
export function readIf(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `if`", () => {
    takeKeyword(cursor, "if");
    const branches: ConditionalBranch[] = [readCondition(cursor, mode, "if")];
    // `elif` and `else` may be indented deeper than the enclosing block, but must all share one indent.
    let indent = moveToAlternative(cursor, start, (line) => line.startsWith(mode.indent));
    while (takeKeyword(cursor, "elif")) {
      branches.push(readCondition(cursor, createDefaultMode(indent), "elif"));
      const previousIndent = indent;
      indent = moveToAlternative(cursor, start, (line) => line === previousIndent);
    }
    cursor.offset += "else".length;
    readColon(cursor, "else");
    const otherwise = readBlock(cursor, createDefaultMode(indent), "the value for `else`");
    return { tag: "if", branches, otherwise, region: getRegionFrom(cursor, start) };
  });
}

function readCondition(cursor: Cursor, mode: ParseMode, word: string): ConditionalBranch {
  const condition = cursor.rules.expression(cursor, createHeaderMode(mode.indent));
  readColon(cursor, word);
  return {
    condition,
    body: readBlock(cursor, createDefaultMode(mode.indent), `the value for \`${word}\``),
  };
}

/** Parses the `:` that ends the head of a construct. */
function readColon(cursor: Cursor, word: string): void {
  skipSpaces(cursor);
  const hint = `Add \`:\` before the body of the \`${word}\`.`;
  expect(cursor, ":", findLikelyHint(cursor.text, cursor.offset) ?? hint);
}

/** Moves to the line of the next `elif` or `else`, and returns its indent. `start` is the offset of the `if`. */
function moveToAlternative(
  cursor: Cursor,
  start: number,
  acceptsIndent: (indent: string) => boolean,
): string {
  if (!skipSpacesAndCheckLineEnd(cursor)) fail(cursor, "the end of the line, then `else`");
  const line = findNextCodeLine(cursor.text, cursor.offset);
  const word = /(?:elif[ \t]|else(?![_a-zA-Z0-9]))/y;
  word.lastIndex = line?.offset ?? cursor.text.length;
  if (line === undefined || !word.test(cursor.text)) {
    return fail(cursor, "`else` after this `if`", {
      offset: start,
      found: "none",
      hint: "An `if` is an expression, so it requires an `else:` branch.",
    });
  }
  if (!acceptsIndent(line.indent)) {
    fail(cursor, "`elif` and `else` at the same indentation as their `if`", {
      offset: line.offset,
      found: "different indentation",
    });
  }
  moveToLine(cursor, line, line.indent);
  return line.indent;
}

/** Parses a `match`, `recur` or `loop`, starting at the keyword. */
export function readMatch(
  cursor: Cursor,
  mode: ParseMode,
  kind: "match" | "recur" | "loop",
): Expression {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, `the \`${kind}\``, () => {
    takeKeyword(cursor, kind);
    const scrutinee = cursor.rules.expression(cursor, createHeaderMode(mode.indent));
    readColon(cursor, kind);
    const branches = readBody(cursor, createDefaultMode(mode.indent), "`case`", (inner) =>
      readBranches(cursor, inner),
    );
    return { tag: "match", kind, scrutinee, branches, region: getRegionFrom(cursor, start) };
  });
}

function readBranches(cursor: Cursor, mode: ParseMode): readonly Branch[] {
  const branches: Branch[] = [];
  do {
    branches.push(readBranch(cursor, mode));
  } while (moveToNextCase(cursor, mode.indent));
  return branches;
}

/** Goes to the next `case` of the same match, if there is one. */
function moveToNextCase(cursor: Cursor, indent: string): boolean {
  const end = findSpacesEnd(cursor.text, cursor.offset);
  if (cursor.text[end] !== "\n") return false;
  const line = findNextCodeLine(cursor.text, end);
  if (line === undefined || !cursor.text.startsWith("case", line.offset)) return false;
  if (!isSpace(cursor.text[line.offset + "case".length])) return false;
  if (isDeeper(line.indent, indent)) failIndent(cursor, line);
  if (line.indent !== indent) return false;
  moveToLine(cursor, line, indent);
  return true;
}

function readBranch(cursor: Cursor, mode: ParseMode): Branch {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the `case`", () => {
    if (!takeWord(cursor, "case")) {
      fail(cursor, "`case`", {
        hint: "Each branch of a `match` is written `case pattern: value`.",
      });
    }
    const pattern = readMatchPattern(cursor);
    const guard = readGuard(cursor, mode);
    skipSpaces(cursor);
    expect(cursor, ":", "Add `:` between the pattern of a `case` and its value.");
    const body = readBlock(cursor, createDefaultMode(mode.indent), "the value for this `case`");
    return { pattern, guard, body, region: getRegionFrom(cursor, start) };
  });
}

function readGuard(cursor: Cursor, mode: ParseMode): Expression | undefined {
  const end = cursor.offset;
  skipSpaces(cursor);
  if (cursor.offset === end || !takeKeyword(cursor, "if")) return undefined;
  return cursor.rules.expression(cursor, createHeaderMode(mode.indent));
}

const parameters: Brackets = { open: "(", close: ")", construct: "the parameters" };

/** Parses `x -> e` or `(x, y) -> e`. */
export function readLambda(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  return withinOpenEndedConstruct(cursor, "the lambda", () => {
    const params = readLambdaParameters(cursor);
    skipSpaces(cursor);
    expect(cursor, "->");
    const bodyMode: ParseMode = {
      ...createDefaultMode(mode.indent),
      allowsAnnotation: mode.allowsAnnotation,
    };
    const body = readBlock(cursor, bodyMode, "the body of the lambda");
    return { tag: "lambda", params, body, region: getRegionFrom(cursor, start) };
  });
}

function readLambdaParameters(cursor: Cursor): readonly Pattern[] {
  const start = cursor.offset;
  if (!startsWith(cursor, "(") || !isParameterListAhead(cursor)) return [readBindPattern(cursor)];
  const { items } = readItems(cursor, parameters, readBindPattern);
  if (items.length > 0) return items;
  return [{ tag: "tuple", items: [], region: getRegionFrom(cursor, start) }];
}
