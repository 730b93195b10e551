import type { Expression, ListItem, Name, Pattern } from "../tree/syntax.ts";
import {
  type Cursor,
  createDefaultMode,
  createHeaderMode,
  expect,
  fail,
  findSpacesEnd,
  findTriviaEnd,
  getRegionFrom,
  isSpace,
  type ParseMode,
  skipSpaces,
  skipTrivia,
  startsWith,
  take,
  withinConstruct,
} from "./cursor.ts";
import { readComma, readItemsTo } from "./items.ts";
import type { Keyword } from "./keyword.ts";
import { findNextCodeLine } from "./layout.ts";
import { peekBindingOperator } from "./look-ahead.ts";
import { expectValueName } from "./name.ts";
import { isStandaloneToken } from "./operator.ts";
import { readBindPattern } from "./pattern.ts";

/** Parses `( ... )`: a tuple, a block, or a grouped expression. Parentheses that only group produce no node. */
export function readParens(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  return withinConstruct(cursor, "the parentheses", () => {
    cursor.offset += 1;
    const indent = readParensIndent(cursor, mode.indent);
    if (isStatementAhead(cursor)) {
      const block = cursor.rules.block(cursor, createDefaultMode(indent.block));
      skipTrivia(cursor);
      expect(cursor, ")");
      return block;
    }
    const itemMode = createDefaultMode(indent.item);
    const { items, hasTrailingComma } = readItemsTo(cursor, ")", () =>
      cursor.rules.expression(cursor, itemMode),
    );
    const [only] = items;
    if (only !== undefined && items.length === 1 && !hasTrailingComma) return only;
    return { tag: "tuple", items, region: getRegionFrom(cursor, start) };
  });
}

/**
 * Moves to the contents of the parentheses, and returns the indents to use there. A block takes the indent of its
 * first line, whatever that is. An expression keeps the enclosing indent if its first line starts with it.
 */
function readParensIndent(
  cursor: Cursor,
  outer: string,
): { readonly block: string; readonly item: string } {
  skipSpaces(cursor);
  const onNextLine = cursor.text[cursor.offset] === "\n";
  const line = onNextLine ? findNextCodeLine(cursor.text, cursor.offset) : undefined;
  skipTrivia(cursor);
  if (line === undefined) return { block: outer, item: outer };
  return { block: line.indent, item: line.indent.startsWith(outer) ? outer : line.indent };
}

function isStatementAhead(cursor: Cursor): boolean {
  const isDef = startsWith(cursor, "def") && isSpace(cursor.text[cursor.offset + 3]);
  return isDef || peekBindingOperator(cursor) !== undefined;
}

/** Parses `[a, *b]` or `[e for p in source if condition]`. */
export function readList(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  return withinConstruct(cursor, "the list", () => {
    cursor.offset += 1;
    skipTrivia(cursor);
    const items: ListItem[] = [];
    while (!take(cursor, "]")) {
      const item = readListItem(cursor, mode);
      if (items.length === 0 && isForAhead(cursor)) {
        const { value: element, tag } = item;
        const rest = readComprehension(cursor, mode, "]");
        const region = getRegionFrom(cursor, start);
        return { tag: "list-comprehension", splice: tag === "splice", element, ...rest, region };
      }
      items.push(item);
      readComma(cursor, "]");
    }
    return { tag: "list", items, region: getRegionFrom(cursor, start) };
  });
}

function readListItem(cursor: Cursor, mode: ParseMode): ListItem {
  const tag = take(cursor, "*") ? "splice" : "item";
  return { tag, value: cursor.rules.expression(cursor, createDefaultMode(mode.indent)) };
}

/** Parses `{k: v, ...}` or `{k: v for p in source if condition}`. */
export function readDict(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  return withinConstruct(cursor, "the dict", () => {
    cursor.offset += 1;
    skipTrivia(cursor);
    const entries: { key: Expression; value: Expression }[] = [];
    while (!take(cursor, "}")) {
      const entry = readEntry(cursor, mode);
      if (entries.length === 0 && isForAhead(cursor)) {
        const rest = readComprehension(cursor, mode, "}");
        return {
          tag: "dict-comprehension",
          ...entry,
          ...rest,
          region: getRegionFrom(cursor, start),
        };
      }
      entries.push(entry);
      readComma(cursor, "}");
    }
    return { tag: "dict", entries, region: getRegionFrom(cursor, start) };
  });
}

function readEntry(
  cursor: Cursor,
  mode: ParseMode,
): { readonly key: Expression; readonly value: Expression } {
  const key = cursor.rules.expression(cursor, createHeaderMode(mode.indent));
  skipTrivia(cursor);
  expect(cursor, ":", "Each entry of a dict is `key: value`.");
  skipTrivia(cursor);
  return { key, value: cursor.rules.expression(cursor, createHeaderMode(mode.indent)) };
}

/** Returns whether white space and then `for` follow the cursor. */
function isForAhead(cursor: Cursor): boolean {
  const offset = findTriviaEnd(cursor.text, cursor.offset);
  return offset > cursor.offset && isWordAt(cursor.text, offset, "for");
}

function isWordAt(text: string, offset: number, word: Keyword): boolean {
  return text.startsWith(word, offset) && /\s/.test(text.charAt(offset + word.length));
}

type ComprehensionTail = {
  readonly pattern: Pattern;
  readonly source: Expression;
  readonly condition: Expression | undefined;
};

function readComprehension(cursor: Cursor, mode: ParseMode, close: "]" | "}"): ComprehensionTail {
  skipTrivia(cursor);
  return withinConstruct(cursor, "the `for`", () => {
    // Ternaries are disabled here, because one would consume the `if` of the comprehension.
    const sourceMode: ParseMode = { ...createDefaultMode(mode.indent), ternary: "absent" };
    cursor.offset += "for".length;
    skipTrivia(cursor);
    const pattern = readBindPattern(cursor);
    skipTrivia(cursor);
    if (!isWordAt(cursor.text, cursor.offset, "in")) fail(cursor, "`in`");
    cursor.offset += "in".length;
    skipTrivia(cursor);
    const source = cursor.rules.expression(cursor, sourceMode);
    skipTrivia(cursor);
    let condition: Expression | undefined;
    if (isWordAt(cursor.text, cursor.offset, "if")) {
      cursor.offset += "if".length;
      skipTrivia(cursor);
      condition = cursor.rules.expression(cursor, sourceMode);
      skipTrivia(cursor);
    }
    expect(cursor, close, findComprehensionHint(cursor));
    return { pattern, source, condition };
  });
}

function findComprehensionHint(cursor: Cursor): string | undefined {
  if (startsWith(cursor, "for"))
    return "A comprehension has one `for`; nest them, with `[*[...] for ...]`.";
  if (!startsWith(cursor, "if") && !startsWith(cursor, "else")) return undefined;
  return "Put parentheses around a conditional inside a comprehension's `for` or `if`.";
}

/** Parses `Money { cents: 5, currency, ..base }`. The cursor is just after the constructor's name. */
export function readRecord(cursor: Cursor, mode: ParseMode, name: Name): Expression {
  const { start } = name.region;
  return withinConstruct(cursor, `the fields of \`${name.text}\``, () => {
    cursor.offset = findSpacesEnd(cursor.text, cursor.offset) + 1;
    skipTrivia(cursor);
    const fields: { name: Name; value: Expression }[] = [];
    let base: Expression | undefined;
    while (!take(cursor, "}")) {
      rejectEllipsis(cursor);
      if (take(cursor, "..")) {
        base = readBase(cursor, mode);
        break;
      }
      fields.push(readField(cursor, mode));
      readComma(cursor, "}");
    }
    return { tag: "record", constructor: name, fields, base, region: getRegionFrom(cursor, start) };
  });
}

function rejectEllipsis(cursor: Cursor): void {
  if (!startsWith(cursor, "...")) return;
  fail(cursor, "the name of a field, or `..` and a record", {
    hint: "`...` omits fields in a pattern. To copy fields from a record, write `..record`.",
  });
}

function readBase(cursor: Cursor, mode: ParseMode): Expression {
  skipTrivia(cursor);
  const base = cursor.rules.expression(cursor, createHeaderMode(mode.indent));
  skipTrivia(cursor);
  if (take(cursor, ",")) skipTrivia(cursor);
  expect(cursor, "}", "The base record comes last: `Name { field: value, ..record }`.");
  return base;
}

function readField(
  cursor: Cursor,
  mode: ParseMode,
): { readonly name: Name; readonly value: Expression } {
  const name = expectValueName(cursor, "the name of a field, or `..` and a record");
  const end = cursor.offset;
  skipTrivia(cursor);
  if (isStandaloneToken(cursor.text, cursor.offset, "=")) {
    fail(cursor, "`:`", { hint: "A field of a record is `name: value`." });
  }
  if (take(cursor, ":")) {
    skipTrivia(cursor);
    return { name, value: cursor.rules.expression(cursor, createHeaderMode(mode.indent)) };
  }
  cursor.offset = end;
  return { name, value: { tag: "name", name: name.text, region: name.region } };
}
