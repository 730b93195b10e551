/** The maximum length of the text that a message quotes, in UTF-16 code units. The message gives the omitted length. */
export const quotedLengthMax = 200;

/**
 * Quotes user input for a message, as a JSON string truncated to `quotedLengthMax`. Invisible characters and those
 * that change text direction are escaped.
 */
export function quoteInput(text: string): string {
  const quoted = JSON.stringify(text.slice(0, quotedLengthMax)).replaceAll(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    escapeCodeUnits,
  );
  return text.length > quotedLengthMax
    ? `${quoted} and ${text.length - quotedLengthMax} more characters`
    : quoted;
}

/** Escapes each UTF-16 code unit, as JSON does. */
function escapeCodeUnits(character: string): string {
  return Array.from(
    { length: character.length },
    (_, index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, "0")}`,
  ).join("");
}
