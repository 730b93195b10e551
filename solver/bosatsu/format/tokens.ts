/**
 * A token for the formatter. Together, the tokens contain every character of the source, including comments, except
 * for the white space between them.
 */
export type FormatToken = {
  readonly tag: "word" | "operator" | "open" | "close" | "comma" | "colon" | "text" | "comment";
  readonly text: string;
  /** Whether white space precedes the token on its line. */
  readonly hasSpaceBefore: boolean;
};

/** A line of code or comment. A multi-line string belongs to the line on which it begins. */
export type TokenLine = {
  readonly indent: number;
  readonly tokens: readonly FormatToken[];
  /** Whether a blank line precedes this line. */
  readonly hasBlankLineAbove: boolean;
};

const tabWidth = 8;

/** Splits a source into lines of tokens. The source must parse. */
export function tokenizeLines(text: string): readonly TokenLine[] {
  const lines: TokenLine[] = [];
  let hasBlankLineAbove = false;
  let offset = 0;
  while (offset < text.length) {
    const start = offset;
    while (text[offset] === " " || text[offset] === "\t") offset += 1;
    const indent = getIndentWidth(text.slice(start, offset));
    const tokens: FormatToken[] = [];
    let hasSpaceBefore = false;
    while (offset < text.length && text[offset] !== "\n") {
      const end = findTokenEnd(text, offset);
      const raw = text.slice(offset, end);
      if (raw.trim() === "") {
        hasSpaceBefore = true;
      } else {
        tokens.push({ tag: classifyToken(raw), text: trimTrailingSpace(raw), hasSpaceBefore });
        hasSpaceBefore = false;
      }
      offset = end;
    }
    offset += 1;
    if (tokens.length > 0)
      lines.push({ indent, tokens, hasBlankLineAbove: hasBlankLineAbove && lines.length > 0 });
    hasBlankLineAbove = tokens.length === 0;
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

function findTokenEnd(text: string, offset: number): number {
  const character = text.charAt(offset);
  if (character === "#") {
    const end = text.indexOf("\n", offset);
    return end === -1 ? text.length : end;
  }
  if (character === '"' || character === "'") return findStringEnd(text, offset);
  if (/^\.["']/.test(text.slice(offset, offset + 2))) return findStringEnd(text, offset + 1);
  if (character === "`") return text.indexOf("`", offset + 1) + 1 || text.length;
  for (const pattern of [space, word, operator]) {
    pattern.lastIndex = offset;
    if (pattern.test(text)) return pattern.lastIndex;
  }
  return offset + 1;
}

/** Returns the offset after a string literal, whose interpolations may hold further strings. */
function findStringEnd(text: string, start: number): number {
  const quote = text.charAt(start);
  let offset = start + 1;
  while (offset < text.length && text[offset] !== quote) {
    if (text[offset] === "\\") offset += 2;
    else if (/^\$\.?\{/.test(text.slice(offset, offset + 3)))
      offset = findBracesEnd(text, text.indexOf("{", offset));
    else offset += 1;
  }
  return offset + 1;
}

function findBracesEnd(text: string, start: number): number {
  let depth = 0;
  let offset = start;
  while (offset < text.length) {
    const character = text.charAt(offset);
    if (character === '"' || character === "'") {
      offset = findStringEnd(text, offset);
      continue;
    }
    if (character === "{") depth += 1;
    if (character === "}") depth -= 1;
    offset += 1;
    if (depth === 0) return offset;
  }
  return offset;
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
