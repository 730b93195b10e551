/** Describes the token at an offset for a syntax error, and returns where it ends. */
export function describeTokenAt(
  text: string,
  offset: number,
): { readonly found: string; readonly end: number } {
  const codePoint = text.codePointAt(offset);
  if (codePoint === undefined) return { found: "the end of the file", end: offset };
  const character = String.fromCodePoint(codePoint);
  const end = offset + character.length;
  if (character === "\n") return { found: "the end of the line", end };
  const tokenPattern = /[_a-zA-Z0-9]+|[-/%*+<>!$&^|?~.=]+/y;
  tokenPattern.lastIndex = offset;
  const word = tokenPattern.exec(text)?.[0];
  if (word !== undefined) return { found: `\`${word}\``, end: offset + word.length };
  return { found: describeCharacter(character, codePoint), end };
}

/** Names a character, with its code point if it is invisible or not ASCII. */
function describeCharacter(character: string, codePoint: number): string {
  if (character === " ") return "a space";
  if (character === "\t") return "a tab";
  if (character === "\r") return "a carriage return";
  if (character === "`") return "a backtick";
  if (codePoint > 0x20 && codePoint < 0x7f) return `\`${character}\``;
  const hexCode = codePoint.toString(16).toUpperCase().padStart(4, "0");
  const visible = /^[\p{L}\p{N}\p{P}\p{S}]$/u.test(character);
  return visible ? `\`${character}\` (U+${hexCode})` : `the character U+${hexCode}`;
}
