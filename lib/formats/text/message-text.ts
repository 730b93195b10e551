/** How much of a text a message repeats, in UTF-16 code units. */
export const quotedMax = 200;

/**
 * Quotes user input for a message, as a JSON string cut to `quotedMax`. Invisible characters and those
 * that change text direction are escaped.
 */
export function inMessage(text: string): string {
  const shown = JSON.stringify(text.slice(0, quotedMax)).replaceAll(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    escaped,
  );
  return text.length > quotedMax
    ? `${shown} and ${text.length - quotedMax} more characters`
    : shown;
}

/** Escapes each UTF-16 code unit, as JSON does. */
function escaped(character: string): string {
  return Array.from(
    { length: character.length },
    (_, at) => `\\u${character.charCodeAt(at).toString(16).padStart(4, "0")}`,
  ).join("");
}
