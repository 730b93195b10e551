/**
 * A token for the formatter. Tokens keep every character except the white space between them, including
 * comments.
 */
export type FormatToken = {
  readonly tag: "word" | "operator" | "open" | "close" | "comma" | "colon" | "text" | "comment";
  readonly text: string;
  /** Whether white space stands before it on its line. */
  readonly spaced: boolean;
};

/** A line of code or comment. A multi-line string belongs to the line on which it begins. */
export type TokenLine = {
  readonly indent: number;
  readonly tokens: readonly FormatToken[];
  /** Whether a blank line stands above. */
  readonly apart: boolean;
};

const tabWidth = 8;

/** Splits a source into lines of tokens. The source must parse. */
export function tokenizeLines(text: string): readonly TokenLine[] {
  const lines: TokenLine[] = [];
  let apart = false;
  let at = 0;
  while (at < text.length) {
    const start = at;
    while (text[at] === " " || text[at] === "\t") at += 1;
    const indent = getIndentWidth(text.slice(start, at));
    const tokens: FormatToken[] = [];
    let spaced = false;
    while (at < text.length && text[at] !== "\n") {
      const end = findTokenEnd(text, at);
      const raw = text.slice(at, end);
      if (raw.trim() === "") {
        spaced = true;
      } else {
        tokens.push({ tag: classifyToken(raw), text: trimTrailingSpace(raw), spaced });
        spaced = false;
      }
      at = end;
    }
    at += 1;
    if (tokens.length > 0) lines.push({ indent, tokens, apart: apart && lines.length > 0 });
    apart = tokens.length === 0;
  }
  return lines;
}

function getIndentWidth(indent: string): number {
  let width = 0;
  for (const character of indent) {
    width = character === "\t" ? (Math.floor(width / tabWidth) + 1) * tabWidth : width + 1;
  }
  return width;
}

function trimTrailingSpace(raw: string): string {
  return raw.startsWith("#") ? raw.trimEnd() : raw;
}

const space = /[ \t\r\f\v]+/y;
const word = /\.?[\p{L}\p{N}_]+(?:\/[A-Z]\w*)*/uy;
const operator = /[-/%*+<>!$&^|?~.=]+|∞/uy;

function findTokenEnd(text: string, at: number): number {
  const character = text.charAt(at);
  if (character === "#") {
    const end = text.indexOf("\n", at);
    return end === -1 ? text.length : end;
  }
  if (character === '"' || character === "'") return textEnd(text, at);
  if (/^\.["']/.test(text.slice(at, at + 2))) return textEnd(text, at + 1);
  if (character === "`") return text.indexOf("`", at + 1) + 1 || text.length;
  for (const pattern of [space, word, operator]) {
    pattern.lastIndex = at;
    if (pattern.test(text)) return pattern.lastIndex;
  }
  return at + 1;
}

/** Returns the offset after a string literal, whose interpolations may hold further strings. */
function textEnd(text: string, start: number): number {
  const quote = text.charAt(start);
  let at = start + 1;
  while (at < text.length && text[at] !== quote) {
    if (text[at] === "\\") at += 2;
    else if (/^\$\.?\{/.test(text.slice(at, at + 3))) at = bracesEnd(text, text.indexOf("{", at));
    else at += 1;
  }
  return at + 1;
}

function bracesEnd(text: string, start: number): number {
  let depth = 0;
  let at = start;
  while (at < text.length) {
    const character = text.charAt(at);
    if (character === '"' || character === "'") {
      at = textEnd(text, at);
      continue;
    }
    if (character === "{") depth += 1;
    if (character === "}") depth -= 1;
    at += 1;
    if (depth === 0) return at;
  }
  return at;
}

function classifyToken(raw: string): FormatToken["tag"] {
  if (raw.startsWith("#")) return "comment";
  if (/^\.?["']/.test(raw)) return "text";
  if (/^[([{]$/.test(raw)) return "open";
  if (/^[)\]}]$/.test(raw)) return "close";
  if (raw === ",") return "comma";
  if (raw === ":") return "colon";
  return /^[-/%*+<>!$&^|?~.=]+$/.test(raw) ? "operator" : "word";
}
