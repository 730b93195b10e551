import { decodeText } from "@receipts/formats/tables/decode-text.ts";

/** An output cannot be read as text, JSON or a table. The message names the file and the position. */
export class UnreadableResultError extends Error {}

/** Terminal escape sequences (ECMA-48): control sequences, commands such as links, and character set switches. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it removes
const escapeSequence = /\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\)|[()][0-~])/g;

// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches an escape sequence
const eraseLine = /\r\x1b\[0?K|\x1b\[2K/g;

/**
 * Decodes an output from UTF-8, UTF-16 or Windows-1252, with LF line endings and without colour codes. Throws
 * `UnreadableResultError` for any other encoding.
 */
export function decodeResultText(name: string, bytes: Uint8Array): string {
  return stripColors(decodeOrThrow(name, bytes)).replaceAll("\r\n", "\n");
}

/** Decodes an output as `decodeResultText` does, and keeps only the last state of each progress line. */
export function decodeTerminalText(name: string, bytes: Uint8Array): string {
  // An erased line is a state of its own: the form feed is not empty, and is not shown.
  const text = stripColors(decodeOrThrow(name, bytes).replaceAll(eraseLine, "\r\f"));
  return text.split("\n").map(getLastState).join("\n");
}

export function isStreamName(name: string): boolean {
  return name === "stdout.txt" || name === "stderr.txt";
}

/** Removes terminal colour codes and other escape sequences. */
export function stripColors(text: string): string {
  return text.replaceAll(escapeSequence, "");
}

function decodeOrThrow(name: string, bytes: Uint8Array): string {
  const decoded = decodeText(bytes);
  if (decoded.ok) return decoded.value.text;
  throw new UnreadableResultError(
    `${name} is not valid UTF-8, UTF-16 or Windows-1252 text. Make the command write UTF-8`,
  );
}

/** Returns the text after a line's last carriage return, with backspaces applied and without bells and page breaks. */
function getLastState(line: string): string {
  const characters: string[] = [];
  let erased = 0;
  for (const character of line.split("\r").findLast((state) => state !== "") ?? "") {
    if (character === "\b") erased += 1;
    else if (character !== "\x07") {
      characters.length = Math.max(0, characters.length - erased);
      erased = 0;
      characters.push(character);
    }
  }
  // A backspace only moves the cursor, so at the end of a line it erases nothing.
  const pages = characters.join("").split(/[\f\v]/);
  return pages.filter((page) => page !== "").join(" ");
}
