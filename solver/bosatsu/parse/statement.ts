import type { Statement } from "../tree/syntax.ts";
import { readBinding, readDef } from "./block.ts";
import {
  type Cursor,
  createDefaultMode,
  fail,
  findLineEnd,
  findSpacesEnd,
  isAtKeyword,
  isAtWord,
  startsWith,
} from "./cursor.ts";
import { expectLineEnd } from "./layout.ts";
import { peekBindingOperator } from "./look-ahead.ts";
import { peekLowerName, peekUpperName } from "./name.ts";
import { isStandaloneToken } from "./operator.ts";
import { readAlias, readEnum, readExternal, readStruct } from "./type-declaration.ts";

/** Parses a top-level statement, up to the end of its line. */
export function readStatement(cursor: Cursor): Statement {
  const statement = readKeywordStatement(cursor) ?? readTopBinding(cursor);
  expectLineEnd(cursor);
  return statement;
}

function readKeywordStatement(cursor: Cursor): Statement | undefined {
  const start = cursor.offset;
  if (isAtWord(cursor, "def")) {
    const def = readDef(cursor, "");
    return { tag: "def", def, region: { start, end: cursor.offset } };
  }
  if (isAtWord(cursor, "struct")) return readStruct(cursor);
  if (isAtWord(cursor, "enum")) return readEnum(cursor);
  if (isAtWord(cursor, "external") && peekBindingOperator(cursor) === undefined) {
    return readExternal(cursor);
  }
  if (isAtKeyword(cursor, "type")) {
    const name = peekUpperName(cursor.text, findSpacesEnd(cursor.text, start + "type".length));
    if (name !== undefined) return readAlias(cursor);
  }
  return undefined;
}

function readTopBinding(cursor: Cursor): Statement {
  const operator = peekBindingOperator(cursor);
  if (operator === "=") return { tag: "binding", ...readBinding(cursor, "", operator) };
  if (operator === "<-") {
    fail(cursor, "a statement", {
      found: "a binding with `<-`",
      hint: "`<-` passes the rest of a block to a function, so it is not allowed at the top level. Use `=`.",
    });
  }
  return failStatement(cursor);
}

/** Fails with the best explanation of why no statement begins here. */
function failStatement(cursor: Cursor): never {
  const start = cursor.offset;
  const word = peekLowerName(cursor.text, start);
  const hint = word === undefined ? undefined : findKeywordHint(word, cursor);
  if (hint !== undefined || !/[a-zA-Z0-9([{"'`.+-]/.test(cursor.text.charAt(start))) {
    fail(cursor, "a statement", { hint });
  }
  // The text may be meant as an expression or a function. Parse it as one, since an error inside it is closer to the
  // cause.
  cursor.rules.expression(cursor, createDefaultMode(""));
  const end = findSpacesEnd(cursor.text, cursor.offset);
  if (isStandaloneToken(cursor.text, end, "=")) {
    fail(cursor, "a statement", {
      offset: end,
      hint: "The left side of `=` must be a pattern. Define a function with `def name(x): ...` or `name = x -> ...`.",
    });
  }
  if (end < findLineEnd(cursor.text, end)) fail(cursor, "the end of the line", { offset: end });
  return fail(cursor, "a statement", {
    offset: start,
    found: "an expression",
    hint: "A top-level expression needs a name: write `name = ...` before it.",
  });
}

function findKeywordHint(word: string, cursor: Cursor): string | undefined {
  switch (word) {
    case "package":
    case "from":
    case "export":
    case "exposes":
      return "The file header comes first, in this order: `package`, `from` imports, `export`, `exposes`.";
    case "import":
      return "Imports are written `from Some/Package import name`.";
    case "case":
    case "elif":
    case "else":
      return `\`${word}\` continues an earlier construct. Indent it to match.`;
    case "external":
    case "type":
      return startsWith(cursor, "type")
        ? "A type alias is written `type Name = Type`, with an uppercase name."
        : undefined;
    default:
      return undefined;
  }
}
