import type { Statement } from "../tree/syntax.ts";
import { readBinding, readDef } from "./block.ts";
import {
  afterSpaces,
  atKeyword,
  atWord,
  type Cursor,
  defaultMode,
  fail,
  lineEnd,
  startsWith,
} from "./cursor.ts";
import { expectLineEnd } from "./layout.ts";
import { bindingAhead } from "./look-ahead.ts";
import { lowerAt, upperAt } from "./name.ts";
import { standsAlone } from "./operator.ts";
import { readAlias, readEnum, readExternal, readStruct } from "./type-declaration.ts";

/** Parses a top-level statement, up to the end of its line. */
export function readStatement(cursor: Cursor): Statement {
  const statement = readKeywordStatement(cursor) ?? readTopBinding(cursor);
  expectLineEnd(cursor);
  return statement;
}

function readKeywordStatement(cursor: Cursor): Statement | undefined {
  const start = cursor.at;
  if (atWord(cursor, "def")) {
    const def = readDef(cursor, "");
    return { tag: "def", def, region: { start, end: cursor.at } };
  }
  if (atWord(cursor, "struct")) return readStruct(cursor);
  if (atWord(cursor, "enum")) return readEnum(cursor);
  if (atWord(cursor, "external") && bindingAhead(cursor) === undefined) {
    return readExternal(cursor);
  }
  if (atKeyword(cursor, "type")) {
    const name = upperAt(cursor.text, afterSpaces(cursor.text, start + "type".length));
    if (name !== undefined) return readAlias(cursor);
  }
  return undefined;
}

function readTopBinding(cursor: Cursor): Statement {
  const operator = bindingAhead(cursor);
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
  const start = cursor.at;
  const word = lowerAt(cursor.text, start);
  const hint = word === undefined ? undefined : wordHint(word, cursor);
  if (hint !== undefined || !/[a-zA-Z0-9([{"'`.+-]/.test(cursor.text.charAt(start))) {
    fail(cursor, "a statement", { hint });
  }
  // The text may be meant as an expression or a function. Parse it as one, since an error inside it is closer to the
  // cause.
  cursor.rules.expression(cursor, defaultMode(""));
  const end = afterSpaces(cursor.text, cursor.at);
  if (standsAlone(cursor.text, end, "=")) {
    fail(cursor, "a statement", {
      at: end,
      hint: "The left side of `=` must be a pattern. Define a function with `def name(x): ...` or `name = x -> ...`.",
    });
  }
  if (end < lineEnd(cursor.text, end)) fail(cursor, "the end of the line", { at: end });
  return fail(cursor, "a statement", {
    at: start,
    found: "an expression",
    hint: "A top-level expression needs a name: write `name = ...` before it.",
  });
}

function wordHint(word: string, cursor: Cursor): string | undefined {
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
