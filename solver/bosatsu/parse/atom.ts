import type { Expression, InterpolationPart } from "../tree/syntax.ts";
import { readDict, readList, readParens, readRecord } from "./bracket.ts";
import { readIf, readLambda, readMatch } from "./branching.ts";
import {
  afterSpaces,
  atKeyword,
  type Cursor,
  defaultMode,
  fail,
  isSpace,
  type ParseMode,
  regionFrom,
  skipBlank,
  startsWith,
} from "./cursor.ts";
import { plainString, readLiteral } from "./literal.ts";
import { lambdaAhead } from "./look-ahead.ts";
import { isKeywordAt, lowerAt, takeUpperName, takeValueName } from "./name.ts";
import { standsAlone } from "./operator.ts";
import { readString } from "./string.ts";

/** Parses a literal, a name, a lambda, or an expression that begins with a keyword or a bracket. */
export function readAtom(cursor: Cursor, mode: ParseMode): Expression {
  if (lambdaAhead(cursor)) return readLambda(cursor, mode);
  switch (cursor.text[cursor.at]) {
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
  const start = cursor.at;
  const parts = readString(cursor, (tag): InterpolationPart => {
    skipBlank(cursor);
    const value = cursor.rules.expression(cursor, defaultMode(mode.indent));
    skipBlank(cursor);
    return { tag, value };
  });
  const region = regionFrom(cursor, start);
  return plainString(parts, region) ?? { tag: "interpolation", parts, region };
}

function readWord(cursor: Cursor, mode: ParseMode): Expression {
  if (atKeyword(cursor, "if")) return readIf(cursor, mode);
  if (atKeyword(cursor, "match")) return readMatch(cursor, mode, "match");
  if (atKeyword(cursor, "recur")) return readMatch(cursor, mode, "recur");
  if (atLoop(cursor)) return readMatch(cursor, mode, "loop");
  const upper = takeUpperName(cursor);
  if (upper !== undefined) {
    if (cursor.text[afterSpaces(cursor.text, cursor.at)] === "{") {
      return readRecord(cursor, mode, upper);
    }
    return { tag: "constructor", name: upper.text, region: upper.region };
  }
  rejectKeywordWithoutSpace(cursor);
  const name = isKeywordAt(cursor.text, cursor.at) ? undefined : takeValueName(cursor);
  if (name !== undefined) return { tag: "name", name: name.text, region: name.region };
  return fail(cursor, "an expression", { hint: findAtomHint(cursor) });
}

/** Returns whether `loop` is a keyword here. It is an ordinary name unless an expression to loop over follows. */
function atLoop(cursor: Cursor): boolean {
  if (!atKeyword(cursor, "loop")) return false;
  return cursor.text[afterSpaces(cursor.text, cursor.at + "loop".length)] !== "=";
}

/** Rejects a keyword followed directly by `(`, since `if(a): b` would parse as an annotated call of a function `if`. */
function rejectKeywordWithoutSpace(cursor: Cursor): void {
  const word = lowerAt(cursor.text, cursor.at);
  if (word !== "if" && word !== "match" && word !== "recur" && word !== "elif") return;
  const line = /^[a-z]+\(.*\)[ \t]*:/.exec(cursor.text.slice(cursor.at).split("\n", 1)[0] ?? "");
  if (line === null) return;
  fail(cursor, `a space after \`${word}\``, {
    at: cursor.at + word.length,
    hint: `Without a space before \`(\`, \`${word}\` is parsed as a function name.`,
  });
}

function findAtomHint(cursor: Cursor): string | undefined {
  const { text, at } = cursor;
  if (/^-[a-zA-Z(`]/.test(text.slice(at, at + 2))) {
    return "Unary minus applies only to number literals. Use `0.sub(x)` to negate a value.";
  }
  if (startsWith(cursor, "else") || startsWith(cursor, "elif")) {
    return "It must start a line, at the same indentation as its `if`.";
  }
  if (startsWith(cursor, "def") && isSpace(text[at + 3])) {
    return "A `def` must start its own line in a block. Use a lambda (`x -> ...`), or wrap the block in parentheses.";
  }
  if (startsWith(cursor, "_")) return "`_` is allowed only in patterns, not in expressions.";
  return standsAlone(text, at, "->")
    ? "A function without parameters is `() -> value`."
    : undefined;
}
