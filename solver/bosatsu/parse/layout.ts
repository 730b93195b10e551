/** Parses indentation. The lines of a block begin with the same white space, compared as text. */
import {
  type Cursor,
  createDefaultMode,
  fail,
  findLineEnd,
  findSpacesEnd,
  type ParseMode,
  skipSpaces,
} from "./cursor.ts";
import { findLikelyHint } from "./hint.ts";

type CodeLine = {
  readonly indent: string;
  /** The offset of the first character after the indent. */
  readonly offset: number;
  /** The comment lines skipped before this line. Only the first of each consecutive group is listed. */
  readonly comments: readonly { readonly indent: string; readonly offset: number }[];
};

/** Returns the next line that holds more than a comment. */
export function findNextCodeLine(text: string, from: number): CodeLine | undefined {
  return findCodeLineFrom(text, findLineEnd(text, from) + 1);
}

/** Returns the first line of code at or after `lineStart`. */
export function findCodeLineFrom(text: string, lineStart: number): CodeLine | undefined {
  const comments: { indent: string; offset: number }[] = [];
  let isInCommentGroup = false;
  for (let start = lineStart; start < text.length; start = findLineEnd(text, start) + 1) {
    const offset = findSpacesEnd(text, start);
    const indent = text.slice(start, offset);
    if (text[offset] === "#") {
      if (!isInCommentGroup) comments.push({ indent, offset });
      isInCommentGroup = true;
    } else if (offset === text.length) {
      return undefined;
    } else if (text[offset] === "\n") {
      isInCommentGroup = false;
    } else {
      return { indent, offset, comments };
    }
  }
  return undefined;
}

/** Skips spaces, and returns whether the line ends there. */
export function skipSpacesAndCheckLineEnd(cursor: Cursor): boolean {
  skipSpaces(cursor);
  const character = cursor.text[cursor.offset];
  return character === undefined || character === "\n";
}

export function expectLineEnd(cursor: Cursor): void {
  if (!skipSpacesAndCheckLineEnd(cursor)) fail(cursor, "the end of the line");
}

/** Moves to the next line of a block. Comments before that line must be indented at least as far as the block. */
export function moveToLine(cursor: Cursor, line: CodeLine, indent: string): void {
  const misindentedComment = line.comments.find((comment) => !comment.indent.startsWith(indent));
  if (misindentedComment !== undefined) {
    fail(cursor, "this comment at the indentation of its block", {
      offset: misindentedComment.offset,
      found: "less indentation",
      hint: "Indent the comment like the lines of the block.",
    });
  }
  cursor.offset = line.offset;
}

/**
 * Parses the body after a `:`, `=`, `<-` or `->`. The body is either the rest of the line, at the current indent, or
 * the deeper lines below, which set a new indent.
 */
export function readBody<Result>(
  cursor: Cursor,
  mode: ParseMode,
  description: string,
  read: (mode: ParseMode, onOwnLines: boolean) => Result,
): Result {
  if (!skipSpacesAndCheckLineEnd(cursor)) return read(mode, false);
  const line = findNextCodeLine(cursor.text, cursor.offset);
  if (line === undefined) return fail(cursor, description);
  if (!isDeeper(line.indent, mode.indent)) {
    rejectMixedIndent(cursor, line, mode.indent);
    return fail(cursor, `${description}, indented`, {
      offset: line.offset,
      found: describeShallowLine(cursor, line, mode.indent),
    });
  }
  moveToLine(cursor, line, line.indent);
  return read({ ...mode, indent: line.indent }, true);
}

function describeShallowLine(cursor: Cursor, line: CodeLine, indent: string): string {
  const word = /^[_a-zA-Z0-9]+/.exec(
    cursor.text.slice(line.offset, findLineEnd(cursor.text, line.offset)),
  );
  const description = word === null ? "a line" : `\`${word[0]}\``;
  return line.indent === indent
    ? `${description} at the same indentation`
    : `${description} at a different indentation`;
}

export function isDeeper(indent: string, outer: string): boolean {
  return indent.length > outer.length && indent.startsWith(outer);
}

/** Fails if a line mixes tabs and spaces differently from the lines above. */
export function rejectMixedIndent(
  cursor: Cursor,
  line: CodeLine | undefined,
  indent: string,
): void {
  if (line === undefined || line.indent === "" || indent === "") return;
  if (line.indent.startsWith(indent) || indent.startsWith(line.indent)) return;
  const describeWhitespace = (it: string | undefined): string =>
    it === "\t" ? "a tab" : "a space";
  let commonLength = 0;
  while (line.indent[commonLength] === indent[commonLength]) commonLength += 1;
  fail(
    cursor,
    `the same whitespace as the lines above, ${describeWhitespace(indent[commonLength])}`,
    {
      offset: line.offset - line.indent.length + commonLength,
      found: describeWhitespace(line.indent[commonLength]),
      hint: "A tab never equals spaces in indentation. Use one or the other consistently.",
    },
  );
}

/** Parses the block after a `:` or `->`. */
export function readBlock(cursor: Cursor, mode: ParseMode, description: string) {
  return readBody(cursor, mode, description, (inner, onOwnLines) => {
    const block = cursor.rules.block(cursor, inner);
    if (onOwnLines) rejectMoreLines(cursor, inner.indent);
    return block;
  });
}

/** Parses the value of a binding: an expression, on the same line or indented on the next. */
export function readValue(cursor: Cursor, mode: ParseMode) {
  return readBody(cursor, createDefaultMode(mode.indent), "an expression", (inner, onOwnLines) => {
    const value = cursor.rules.expression(cursor, inner);
    if (onOwnLines) rejectMoreLines(cursor, inner.indent);
    return value;
  });
}

/** Fails if another line follows a block's value at the same indent or deeper. */
function rejectMoreLines(cursor: Cursor, indent: string): void {
  const { text } = cursor;
  const end = findSpacesEnd(text, cursor.offset);
  if (text[end] !== "\n") return;
  const line = findNextCodeLine(text, end);
  if (line === undefined || !line.indent.startsWith(indent)) return;
  if (/^(?:[,)\]}]|(?:if|for|elif|else|case)\b)/.test(text.slice(line.offset, line.offset + 6)))
    return;
  if (line.indent === indent) {
    fail(cursor, "the end of the block", {
      offset: line.offset,
      hint: "Only the last line of a block can be a bare expression. Bind the previous one to a name, or use `_ = ...`.",
    });
  }
  failIndent(cursor, line);
}

export function failIndent(cursor: Cursor, line: CodeLine): never {
  return fail(cursor, "the same indentation as the lines above", {
    offset: line.offset,
    found: "more indentation",
    hint:
      findLikelyHint(cursor.text, line.offset) ??
      "An indented block can follow only `:`, `=`, `<-`, `->` or an opening bracket.",
  });
}

/** Fails because a top-level statement is indented. */
export function failStatementIndent(cursor: Cursor, line: CodeLine): never {
  return fail(cursor, "a top-level statement", { offset: line.offset, found: "an indented line" });
}
