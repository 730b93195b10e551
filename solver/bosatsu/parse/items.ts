import { getLineAndColumn } from "../tree/source.ts";
import {
  type Cursor,
  expect,
  fail,
  skipTrivia,
  startsWith,
  take,
  withinConstruct,
} from "./cursor.ts";

export type Brackets = {
  readonly open: "(" | "[" | "{";
  readonly close: ")" | "]" | "}";
  /** The name of the bracketed construct, for error messages. */
  readonly construct: string;
  /** If set, at least one item is required, and this describes it in the error message. */
  readonly requiredItem?: string;
  readonly emptyHint?: string;
};

export type ParsedItems<Item> = {
  readonly items: readonly Item[];
  /** Whether a comma follows the last item. */
  readonly hasTrailingComma: boolean;
};

/**
 * Parses comma-separated items between brackets. A trailing comma is allowed, as are line breaks and comments between
 * items.
 */
export function readItems<Item>(
  cursor: Cursor,
  { open, close, construct, requiredItem, emptyHint }: Brackets,
  readItem: (cursor: Cursor) => Item,
): ParsedItems<Item> {
  return withinConstruct(cursor, construct, () => {
    expect(cursor, open);
    skipTrivia(cursor);
    if (requiredItem !== undefined && startsWith(cursor, close))
      fail(cursor, requiredItem, { hint: emptyHint });
    return readItemsTo(cursor, close, readItem);
  });
}

/** Parses the rest of a bracketed list, starting at an item or at the closing bracket. */
export function readItemsTo<Item>(
  cursor: Cursor,
  close: string,
  readItem: (cursor: Cursor) => Item,
): ParsedItems<Item> {
  const items: Item[] = [];
  let hasTrailingComma = false;
  while (!take(cursor, close)) {
    items.push(readItem(cursor));
    hasTrailingComma = readComma(cursor, close);
  }
  return { items, hasTrailingComma };
}

/**
 * Skips a comma after an item, and returns whether there was one. Otherwise the closing bracket must
 * follow.
 */
export function readComma(cursor: Cursor, close: string): boolean {
  skipTrivia(cursor);
  const comma = take(cursor, ",");
  skipTrivia(cursor);
  if (!comma && !startsWith(cursor, close)) {
    fail(cursor, `\`,\` or \`${close}\``, { hint: findUnclosedBracketHint(cursor, close) });
  }
  return comma;
}

/**
 * Returns a hint about a missing bracket or comma. An unindented statement below the opening bracket suggests that the
 * bracket was not closed.
 */
function findUnclosedBracketHint(cursor: Cursor, close: string): string | undefined {
  const { text, offset, openConstructs } = cursor;
  const bracket = openConstructs.at(-1);
  if (bracket === undefined) return undefined;
  const lineStart = text.lastIndexOf("\n", offset - 1) + 1;
  const isNewStatement = bracket.start < lineStart && /[a-zA-Z_]/.test(text.charAt(lineStart));
  if (isNewStatement || offset === text.length) {
    const { line, column } = getLineAndColumn(text, bracket.start);
    return `Is the closing \`${close}\` missing for the bracket at ${line}:${column}?`;
  }
  return /\s[\w"'([{`]$/.test(text.slice(offset - 1, offset + 1))
    ? "Is a comma missing?"
    : undefined;
}
