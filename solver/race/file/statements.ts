import type { FileProblem, ScriptStatement } from "./race-file.ts";
import { type Token, tokenAt } from "./tokens.ts";

/** A line comment that has its line to itself, and is not inside a statement. */
export type Comment = { readonly comment: string; readonly line: number };

export type Script = {
  readonly items: readonly (ScriptStatement | Comment)[];
  readonly problems: readonly FileProblem[];
};

/** The statement that is being read. */
type Draft = {
  text: string;
  line: number;
  /** Its first words outside parentheses, in lower case. */
  readonly words: string[];
  isEmpty: boolean;
  parentheses: number;
  /** The open `begin atomic` and `case` blocks of a function body. */
  blocks: number;
  previous: string;
};

const wordsMax = 12;

/** Matches the first word of a statement, after any line comments. */
const statementStart =
  /(?:\s|--[^\n]*\n)*(?:$|(?:begin|start|select|with|insert|update|delete|merge|create|call|do|lock|set|table|values)\b)/iy;

/**
 * Splits a script into statements as psql does, and removes their line comments. A comment for which `isDivider`
 * is true also ends a statement that lacks its semicolon.
 */
export function readScript(sql: string, isDivider = (_comment: string) => false): Script {
  const items: (ScriptStatement | Comment)[] = [];
  const problems: FileProblem[] = [];
  let [at, line, isLineStart] = [0, 1, true];
  let draft = emptyDraft();
  const advance = (text: string) => {
    at += text.length;
    line += text.split("\n").length - 1;
  };
  const finish = () => {
    const { text, words, isEmpty } = draft;
    const statement = { text: text.trimEnd(), line: draft.line, words };
    draft = emptyDraft();
    if (isEmpty) return;
    if (words[0] !== "copy" || !words.join(" ").includes("from stdin")) {
      items.push(statement);
      return;
    }
    const rows = copyRowsAt(sql, at);
    if (rows === undefined) {
      problems.push({ line: statement.line, message: "the COPY data must end with the line \\." });
    }
    items.push({ ...statement, data: rows?.data ?? "" });
    advance(sql.slice(at, rows?.end));
  };
  const takeComment = (comment: string) => {
    const isBetween =
      draft.isEmpty || (isOutermost(draft) && isDivider(comment) && startsStatement(sql, at));
    if (!isLineStart || !isBetween) {
      draft.text = draft.text.replace(/(?<![ \t])[ \t]+$/, "");
      return;
    }
    finish();
    items.push({ comment, line });
  };
  while (at < sql.length) {
    const token = tokenAt(sql, at);
    const start = line;
    advance(token.text);
    const message = problemOf(token);
    if (message !== undefined) problems.push({ line: start, message });
    if (token.kind === "lineComment") takeComment(token.text);
    else if (token.text === ";" && isOutermost(draft)) finish();
    else if (token.kind !== "meta") append(draft, token, start);
    isLineStart = token.kind === "space" && (isLineStart || token.text.includes("\n"));
  }
  if (!isOutermost(draft) && problems.length === 0) problems.push(unclosed(draft));
  finish();
  return { items, problems };
}

export function isStatement(item: ScriptStatement | Comment): item is ScriptStatement {
  return "text" in item;
}

/** Returns whether a statement opens, commits or rolls back a transaction block. */
export function controlOf({ words }: ScriptStatement): "begin" | "commit" | "rollback" | undefined {
  const [first] = words;
  if (first === "begin" || first === "start") return "begin";
  if (first === "commit" || first === "end") return "commit";
  const isRollback = first === "abort" || (first === "rollback" && !words.includes("to"));
  return isRollback ? "rollback" : undefined;
}

/** Returns whether one of the statements in a query's text is LISTEN. */
export function isListen(text: string): boolean {
  if (!/\blisten\b/i.test(text)) return false;
  return readScript(text).items.some((item) => isStatement(item) && item.words[0] === "listen");
}

function emptyDraft(): Draft {
  return { text: "", line: 0, words: [], isEmpty: true, parentheses: 0, blocks: 0, previous: "" };
}

function isOutermost({ parentheses, blocks }: Draft): boolean {
  return parentheses === 0 && blocks === 0;
}

function unclosed({ line, parentheses }: Draft): FileProblem {
  const what = parentheses > 0 ? "a parenthesis" : "a BEGIN ATOMIC block";
  return { line, message: `this statement has ${what} that is not closed` };
}

function startsStatement(sql: string, at: number): boolean {
  statementStart.lastIndex = at;
  return statementStart.test(sql);
}

function append(draft: Draft, { kind, text }: Token, line: number): void {
  if (kind === "space") {
    const plain = text.replace(/[^\n\t]/g, " ").replace(/(?<![ \t])[ \t]+\n/g, "\n");
    if (draft.text !== "") draft.text += plain;
    return;
  }
  if (draft.text === "") draft.line = line;
  draft.text += text;
  if (kind === "blockComment") return;
  draft.isEmpty = false;
  if (text === "(") draft.parentheses += 1;
  if (text === ")" && draft.parentheses > 0) draft.parentheses -= 1;
  const word = kind === "word" ? text.toLowerCase() : "";
  if (word !== "" && draft.parentheses === 0) appendWord(draft, word);
  draft.previous = word;
}

function appendWord(draft: Draft, word: string): void {
  if (draft.words.length < wordsMax) draft.words.push(word);
  if (word === "atomic" && draft.previous === "begin") draft.blocks += 1;
  else if (draft.blocks > 0 && word === "case") draft.blocks += 1;
  else if (draft.blocks > 0 && word === "end") draft.blocks -= 1;
}

function problemOf({ kind, text, isUnclosed }: Token): string | undefined {
  if (isUnclosed) return `this ${kind === "quoted" ? "quote" : "comment"} is not closed`;
  // pg_dump wraps its output in these two commands, which only restrict psql itself.
  if (kind !== "meta" || /^\\(un)?restrict\s/.test(text)) return undefined;
  if (/^\\gset\b/.test(text)) {
    return "\\gset is not supported; end the query with a semicolon, and write /*n*/0 in place of :n";
  }
  if (/^\\c(onnect)?\b/.test(text)) {
    return "\\connect is not supported; run pg_dump on one database, without --create";
  }
  return "psql meta-commands are not supported; use plain SQL";
}

/** Returns the lines between a COPY statement that ends at `from` and the end-of-data marker. */
function copyRowsAt(sql: string, from: number) {
  const marker = /\n\\\.\r?(?=\n|$)/g;
  marker.lastIndex = from;
  const found = marker.exec(sql);
  if (found === null) return undefined;
  return { data: sql.slice(sql.indexOf("\n", from) + 1, found.index + 1), end: marker.lastIndex };
}
