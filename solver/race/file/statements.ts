import type { FileStatement } from "./race-file.ts";

/** Matches a semicolon, or a string, quoted name or comment, in which a semicolon ends nothing. */
const piece =
  /'(?:[^']|'')*'|\b[eE]'(?:[^'\\]|''|\\.)*'|"(?:[^"]|"")*"|--[^\n]*|\/\*[\s\S]*?\*\/|(\$(?:[^\W\d]\w*)?\$)[\s\S]*?\1|;/g;

/** Spaces from web pages and word processors, which SQL does not accept as white space. */
const strangeSpace = /[\u00A0\u2007\u200B\u202F\uFEFF]/;
const pieceOrSpace = new RegExp(`${piece.source}|${strangeSpace.source}`, "g");

/** Replaces unusual spaces with plain ones, except in strings, quoted names and comments. */
export function withPlainSpaces(sql: string): string {
  return sql.replace(pieceOrSpace, (text) => (text.length === 1 && text !== ";" ? " " : text));
}

/** Splits SQL that starts on `line` into statements, and removes line comments. */
export function statementsOf(sql: string, line: number): readonly FileStatement[] {
  const found: FileStatement[] = [];
  let from = 0;
  const take = (to: number) => {
    const text = sql.slice(from, to);
    const before = /^(?:\s+|--[^\n]*)*/.exec(text)?.[0] ?? "";
    const bare = withoutLineComments(text.slice(before.length)).trim();
    const start = line + countLines(sql.slice(0, from + before.length));
    if (bare !== "") found.push({ text: bare, line: start });
  };
  for (const { 0: text, index } of sql.matchAll(piece)) {
    if (text !== ";") continue;
    take(index);
    from = index + 1;
  }
  take(sql.length);
  return found;
}

function withoutLineComments(sql: string): string {
  return sql.replace(piece, (text) => (text.startsWith("--") ? "" : text)).replace(/[ \t]+$/gm, "");
}

function countLines(text: string): number {
  return text.split("\n").length - 1;
}
