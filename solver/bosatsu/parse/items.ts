import { getLineAndColumn } from "../tree/source.ts";
import {
  type Cursor,
  expect,
  fail,
  skipBlank,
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
  readonly required?: string;
  readonly emptyHint?: string;
};

export type Items<Item> = {
  readonly items: readonly Item[];
  /** Whether a comma follows the last item. */
  readonly trailing: boolean;
};

/**
 * Parses comma-separated items between brackets. A trailing comma is allowed, as are line breaks and comments between
 * items.
 */
export function readItems<Item>(
  cursor: Cursor,
  { open, close, construct, required, emptyHint }: Brackets,
  readItem: (cursor: Cursor) => Item,
): Items<Item> {
  return withinConstruct(cursor, construct, () => {
    expect(cursor, open);
    skipBlank(cursor);
    if (required !== undefined && startsWith(cursor, close))
      fail(cursor, required, { hint: emptyHint });
    return readItemsTo(cursor, close, readItem);
  });
}

/** Parses the rest of a bracketed list, starting at an item or at the closing bracket. */
export function readItemsTo<Item>(
  cursor: Cursor,
  close: string,
  readItem: (cursor: Cursor) => Item,
): Items<Item> {
  const items: Item[] = [];
  let trailing = false;
  while (!take(cursor, close)) {
    items.push(readItem(cursor));
    trailing = readComma(cursor, close);
  }
  return { items, trailing };
}

/**
 * Skips a comma after an item, and returns whether there was one. Otherwise the closing bracket must
 * follow.
 */
export function readComma(cursor: Cursor, close: string): boolean {
  skipBlank(cursor);
  const comma = take(cursor, ",");
  skipBlank(cursor);
  if (!comma && !startsWith(cursor, close)) {
    fail(cursor, `\`,\` or \`${close}\``, { hint: unclosedHint(cursor, close) });
  }
  return comma;
}

/**
 * Returns a hint about a missing bracket or comma. An unindented statement below the opening bracket suggests that the
 * bracket was not closed.
 */
function unclosedHint(cursor: Cursor, close: string): string | undefined {
  const { text, at, open } = cursor;
  const bracket = open.at(-1);
  if (bracket === undefined) return undefined;
  const lineStart = text.lastIndexOf("\n", at - 1) + 1;
  const newStatement = bracket.start < lineStart && /[a-zA-Z_]/.test(text.charAt(lineStart));
  if (newStatement || at === text.length) {
    const { line, column } = getLineAndColumn(text, bracket.start);
    return `Is the closing \`${close}\` missing for the bracket at ${line}:${column}?`;
  }
  return /\s[\w"'([{`]$/.test(text.slice(at - 1, at + 1)) ? "Is a comma missing?" : undefined;
}
