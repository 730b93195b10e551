/**
 * A token for the formatter. Tokens keep every character except the white space between them, including
 * comments.
 */
export type Piece = {
  readonly tag: "word" | "operator" | "open" | "close" | "comma" | "colon" | "text" | "comment";
  readonly text: string;
  /** Whether white space stands before it on its line. */
  readonly spaced: boolean;
};

/** A line of code or comment. A multi-line string belongs to the line on which it begins. */
export type Line = {
  readonly indent: number;
  readonly pieces: readonly Piece[];
  /** Whether a blank line stands above. */
  readonly apart: boolean;
};

const tabWidth = 8;

/** Splits a source into lines of tokens. The source must parse. */
export function linesOf(text: string): readonly Line[] {
  const lines: Line[] = [];
  let apart = false;
  let at = 0;
  while (at < text.length) {
    const start = at;
    while (text[at] === " " || text[at] === "\t") at += 1;
    const indent = widthOf(text.slice(start, at));
    const pieces: Piece[] = [];
    let spaced = false;
    while (at < text.length && text[at] !== "\n") {
      const end = pieceEnd(text, at);
      const written = text.slice(at, end);
      if (written.trim() === "") {
        spaced = true;
      } else {
        pieces.push({ tag: tagOf(written), text: withoutEndSpace(written), spaced });
        spaced = false;
      }
      at = end;
    }
    at += 1;
    if (pieces.length > 0) lines.push({ indent, pieces, apart: apart && lines.length > 0 });
    apart = pieces.length === 0;
  }
  return lines;
}

function widthOf(indent: string): number {
  let width = 0;
  for (const character of indent) {
    width = character === "\t" ? (Math.floor(width / tabWidth) + 1) * tabWidth : width + 1;
  }
  return width;
}

function withoutEndSpace(written: string): string {
  return written.startsWith("#") ? written.trimEnd() : written;
}

const space = /[ \t\r\f\v]+/y;
const word = /\.?[\p{L}\p{N}_]+(?:\/[A-Z]\w*)*/uy;
const operator = /[-/%*+<>!$&^|?~.=]+|∞/uy;

function pieceEnd(text: string, at: number): number {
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

function tagOf(written: string): Piece["tag"] {
  if (written.startsWith("#")) return "comment";
  if (/^\.?["']/.test(written)) return "text";
  if (/^[([{]$/.test(written)) return "open";
  if (/^[)\]}]$/.test(written)) return "close";
  if (written === ",") return "comma";
  if (written === ":") return "colon";
  return /^[-/%*+<>!$&^|?~.=]+$/.test(written) ? "operator" : "word";
}
