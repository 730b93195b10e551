import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { failure, type Result, success } from "../result.ts";

/** The fix that a command with `--encoding` names. */
export const encodingFlagFix =
  "save the file as UTF-8, or pass --encoding, such as windows-1252 or shift_jis";

/**
 * Decodes a user's file in the encoding that its byte order mark names, or else in `encoding`, and removes the mark.
 * It never guesses. The error is a phrase that follows "cannot be read: ", and ends with `fix`.
 */
export function decodeText(
  bytes: Uint8Array,
  encoding = "utf-8",
  fix = "save the file as UTF-8",
): Result<string, string> {
  const label = getBOMEncoding(bytes) ?? encoding;
  try {
    const text = decode(bytes, label, true);
    if (!text.includes("\0")) return success(text);
    const cause = "the file is binary, or UTF-16 without a byte order mark";
    return failure(`line ${findLine(text, "\0")} has a zero byte, so ${cause}; ${fix}`);
  } catch (error) {
    if (error instanceof RangeError) return failure(`"${label}" is not a known encoding; ${fix}`);
    if (!(error instanceof TypeError)) throw error;
    const line = findLine(decode(bytes, label, false), "\ufffd");
    return failure(`line ${line} is not ${label.toUpperCase()} text; ${fix}`);
  }
}

function decode(bytes: Uint8Array, label: string, fatal: boolean): string {
  const decoder = new TextDecoder(label, { fatal });
  // Unless it streams, Node 20 reads Windows-1252 as Latin-1, and loses the euro sign.
  return decoder.decode(bytes, { stream: decoder.encoding === "windows-1252" });
}

function findLine(text: string, character: string): number {
  return text.slice(0, text.indexOf(character)).split(/\r\n|\r|\n/).length;
}
