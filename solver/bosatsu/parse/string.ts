import { type Cursor, expect, fail, take, withinConstruct } from "./cursor.ts";

/** A non-empty run of text, or an interpolation: `${...}` for a string, or `$.{...}` for a character. */
type StringPiece<Interpolation> = { readonly tag: "text"; readonly text: string } | Interpolation;

/** Parses a string with its interpolations, starting at the opening quote. The string may contain literal line breaks. */
export function readString<Interpolation>(
  cursor: Cursor,
  readInterpolation: (kind: "string" | "char") => Interpolation,
): readonly StringPiece<Interpolation>[] {
  const start = cursor.offset;
  const quote = cursor.text.charAt(start);
  const pieces = withinConstruct(cursor, "the string", () => {
    cursor.offset += 1;
    return readPieces(cursor, quote, readInterpolation);
  });
  if (cursor.text.slice(start, cursor.offset).includes("\n")) {
    cursor.lastMultilineString = { start, end: cursor.offset };
  }
  return pieces;
}

function readPieces<Interpolation>(
  cursor: Cursor,
  quote: string,
  readInterpolation: (kind: "string" | "char") => Interpolation,
): readonly StringPiece<Interpolation>[] {
  const start = cursor.offset - 1;
  const pieces: StringPiece<Interpolation>[] = [];
  let text = "";
  const flushText = (): void => {
    if (text !== "") pieces.push({ tag: "text", text });
    text = "";
  };
  for (;;) {
    const interpolation = peekInterpolationKind(cursor);
    if (take(cursor, quote)) {
      flushText();
      return pieces;
    }
    if (cursor.offset >= cursor.text.length) failUnterminated(cursor, start, quote);
    if (interpolation === undefined) {
      text += readCharacter(cursor);
    } else {
      flushText();
      pieces.push(readBracedInterpolation(cursor, interpolation, readInterpolation));
    }
  }
}

function peekInterpolationKind(cursor: Cursor): "string" | "char" | undefined {
  if (cursor.text.startsWith("${", cursor.offset)) return "string";
  return cursor.text.startsWith("$.{", cursor.offset) ? "char" : undefined;
}

function readBracedInterpolation<Interpolation>(
  cursor: Cursor,
  kind: "string" | "char",
  readInterpolation: (kind: "string" | "char") => Interpolation,
): Interpolation {
  return withinConstruct(cursor, "the braces in the string", () => {
    cursor.offset += kind === "string" ? 2 : 3;
    const interpolation = readInterpolation(kind);
    expect(cursor, "}", "A plain `$` before a brace in a string is written `\\$`.");
    return interpolation;
  });
}

function failUnterminated(cursor: Cursor, start: number, quote: string): never {
  return fail(cursor, `the closing \`${quote}\` of this string`, {
    offset: start,
    found: "the end of the file",
    hint: "The string is unterminated, so it includes the rest of the file.",
  });
}

/** Parses text between backticks, which is a name. */
export function readBackticked(cursor: Cursor): string {
  const start = cursor.offset;
  cursor.offset += 1;
  let text = "";
  while (!take(cursor, "`")) {
    if (cursor.offset >= cursor.text.length) {
      fail(cursor, "the closing backtick of this name", {
        offset: start,
        found: "the end of the file",
      });
    }
    text += readCharacter(cursor);
  }
  return text;
}

/** Parses `.'x'`: exactly one code point. The cursor is at the dot. */
export function readCharLiteral(cursor: Cursor): string {
  const start = cursor.offset;
  const quote = cursor.text.charAt(start + 1);
  cursor.offset += 2;
  const value = cursor.text[cursor.offset] === quote ? "" : readCharacter(cursor);
  if (value !== "" && take(cursor, quote)) return value;
  return fail(cursor, "exactly one character between the quotes", {
    offset: start,
    found: value === "" ? "none" : "more",
    hint: "Remove the dot to write a `String` of any length.",
  });
}

const namedEscapes: ReadonlyMap<string, string> = new Map([
  ["\\", "\\"],
  ["'", "'"],
  ['"', '"'],
  ["$", "$"],
  ["`", "`"],
  ["a", "\u0007"],
  ["b", "\b"],
  ["f", "\f"],
  ["n", "\n"],
  ["r", "\r"],
  ["t", "\t"],
  ["v", "\u000B"],
  // A backslash at the end of a line joins it with the next one.
  ["\n", ""],
]);

/** Parses one code point, either literal or escaped. */
function readCharacter(cursor: Cursor): string {
  const codePoint = cursor.text.codePointAt(cursor.offset);
  if (codePoint === undefined) return fail(cursor, "a character");
  const character = String.fromCodePoint(codePoint);
  if (character !== "\\") {
    cursor.offset += character.length;
    return character;
  }
  const named = namedEscapes.get(cursor.text.charAt(cursor.offset + 1));
  if (named !== undefined) {
    cursor.offset += 2;
    return named;
  }
  return readNumericEscape(cursor);
}

function readNumericEscape(cursor: Cursor): string {
  const numeric = /\\(?:o([0-7]{2})|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))/y;
  numeric.lastIndex = cursor.offset;
  const [escapeText, octal, ...hexadecimal] = numeric.exec(cursor.text) ?? [];
  const hex = hexadecimal.find((it) => it !== undefined);
  const codePoint =
    octal === undefined ? Number.parseInt(hex ?? "", 16) : Number.parseInt(octal, 8);
  if (escapeText === undefined || codePoint > 0x10ffff) {
    return fail(cursor, "a valid escape sequence", {
      found: `\`${cursor.text.slice(cursor.offset, cursor.offset + 2)}\``,
      hint: "Valid escapes are `\\n`, `\\t`, `\\\\`, `\\\"`, `\\'`, `\\$`, `\\a`, `\\b`, `\\f`, `\\r`, `\\v`, `\\oNN`, `\\xNN`, `\\uNNNN` and `\\UNNNNNNNN` up to 10FFFF.",
    });
  }
  cursor.offset += escapeText.length;
  return String.fromCodePoint(codePoint);
}
