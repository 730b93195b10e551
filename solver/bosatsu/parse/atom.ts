import type { Expression, InterpolationPart } from "../tree/syntax.ts";
import { readDict, readList, readParens, readRecord } from "./bracket.ts";
import { readIf, readLambda, readMatch } from "./branching.ts";
import {
  type Cursor,
  createDefaultMode,
  fail,
  findSpacesEnd,
  getRegionFrom,
  isAtKeyword,
  isSpace,
  type ParseMode,
  skipTrivia,
  startsWith,
} from "./cursor.ts";
import { readLiteral, toPlainStringLiteral } from "./literal.ts";
import { isLambdaAhead } from "./look-ahead.ts";
import { isKeywordAt, peekLowerName, takeUpperName, takeValueName } from "./name.ts";
import { isStandaloneToken } from "./operator.ts";
import { readString } from "./string.ts";

/** Parses a literal, a name, a lambda, or an expression that begins with a keyword or a bracket. */
export function readAtom(cursor: Cursor, mode: ParseMode): Expression {
  if (isLambdaAhead(cursor)) return readLambda(cursor, mode);
  switch (cursor.text[cursor.offset]) {
    case "(":
      return readParens(cursor, mode);
    case "[":
      return readList(cursor, mode);
    case "{":
      return readDict(cursor, mode);
    case "'":
    case '"':
      return readStringExpression(cursor, mode);
    default:
      return readLiteral(cursor) ?? readWord(cursor, mode);
  }
}

function readStringExpression(cursor: Cursor, mode: ParseMode): Expression {
  const start = cursor.offset;
  const parts = readString(cursor, (tag): InterpolationPart => {
    skipTrivia(cursor);
    const value = cursor.rules.expression(cursor, createDefaultMode(mode.indent));
    skipTrivia(cursor);
    return { tag, value };
  });
  const region = getRegionFrom(cursor, start);
  return toPlainStringLiteral(parts, region) ?? { tag: "interpolation", parts, region };
}

function readWord(cursor: Cursor, mode: ParseMode): Expression {
  if (isAtKeyword(cursor, "if")) return readIf(cursor, mode);
  if (isAtKeyword(cursor, "match")) return readMatch(cursor, mode, "match");
  if (isAtKeyword(cursor, "recur")) return readMatch(cursor, mode, "recur");
  if (isAtLoopKeyword(cursor)) return readMatch(cursor, mode, "loop");
  const upperName = takeUpperName(cursor);
  if (upperName !== undefined) {
    if (cursor.text[findSpacesEnd(cursor.text, cursor.offset)] === "{") {
      return readRecord(cursor, mode, upperName);
    }
    return { tag: "constructor", name: upperName.text, region: upperName.region };
  }
  rejectKeywordWithoutSpace(cursor);
  const name = isKeywordAt(cursor.text, cursor.offset) ? undefined : takeValueName(cursor);
  if (name !== undefined) return { tag: "name", name: name.text, region: name.region };
  return fail(cursor, "an expression", { hint: findAtomHint(cursor) });
}

/** Returns whether `loop` is a keyword here. It is an ordinary name unless an expression to loop over follows. */
function isAtLoopKeyword(cursor: Cursor): boolean {
  if (!isAtKeyword(cursor, "loop")) return false;
  return cursor.text[findSpacesEnd(cursor.text, cursor.offset + "loop".length)] !== "=";
}

/** Rejects a keyword followed directly by `(`, since `if(a): b` would parse as an annotated call of a function `if`. */
function rejectKeywordWithoutSpace(cursor: Cursor): void {
  const word = peekLowerName(cursor.text, cursor.offset);
  if (word !== "if" && word !== "match" && word !== "recur" && word !== "elif") return;
  const line = /^[a-z]+\(.*\)[ \t]*:/.exec(
    cursor.text.slice(cursor.offset).split("\n", 1)[0] ?? "",
  );
  if (line === null) return;
  fail(cursor, `a space after \`${word}\``, {
    offset: cursor.offset + word.length,
    hint: `Without a space before \`(\`, \`${word}\` is parsed as a function name.`,
  });
}

function findAtomHint(cursor: Cursor): string | undefined {
  const { text, offset } = cursor;
  if (/^-[a-zA-Z(`]/.test(text.slice(offset, offset + 2))) {
    return "Unary minus applies only to number literals. Use `0.sub(x)` to negate a value.";
  }
  if (startsWith(cursor, "else") || startsWith(cursor, "elif")) {
    return "It must start a line, at the same indentation as its `if`.";
  }
  if (startsWith(cursor, "def") && isSpace(text[offset + 3])) {
    return "A `def` must start its own line in a block. Use a lambda (`x -> ...`), or wrap the block in parentheses.";
  }
  if (startsWith(cursor, "_")) return "`_` is allowed only in patterns, not in expressions.";
  return isStandaloneToken(text, offset, "->")
    ? "A function without parameters is `() -> value`."
    : undefined;
}
