// Node's own decoder departs from the Encoding Standard. Only a bundle for browsers gets the platform's from here.
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-browser.js";
import { failure, type Result, success } from "../result.ts";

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
    const text = new TextDecoder(label, { fatal: true }).decode(bytes);
    if (!text.includes("\0")) return success(text);
    const cause = "the file is binary, or UTF-16 without a byte order mark";
    return failure(`line ${findLine(text, "\0")} has a zero byte, so ${cause}; ${fix}`);
  } catch (error) {
    if (error instanceof RangeError) return failure(`"${label}" is not a known encoding; ${fix}`);
    if (!(error instanceof TypeError)) throw error;
    const line = findLine(new TextDecoder(label).decode(bytes), "\ufffd");
    return failure(`line ${line} is not ${label.toUpperCase()} text; ${fix}`);
  }
}

/** Decodes the file of a command that has `--encoding`, unless the file contradicts that flag. */
export function decodeWithFlag(
  bytes: Uint8Array,
  encoding: string | undefined,
): Result<string, string> {
  if (encoding !== undefined && isMislabeledUtf8(bytes, encoding)) {
    return failure(
      `it looks like UTF-8, but --encoding names ${encoding}; remove --encoding, or save the file as UTF-8 with a byte order mark`,
    );
  }
  const fix = "save the file as UTF-8, or pass --encoding, such as windows-1252 or shift_jis";
  return decodeText(bytes, encoding, fix);
}

/** Returns whether a file is UTF-8 that `encoding` would misread. Windows-1252 does so without an error. */
export function isMislabeledUtf8(bytes: Uint8Array, encoding: string): boolean {
  const utf8 = decodeText(bytes);
  if (!utf8.ok || !/\P{ASCII}/u.test(utf8.value)) return false;
  const named = decodeText(bytes, encoding);
  return !named.ok || named.value !== utf8.value;
}

function findLine(text: string, character: string): number {
  return text.slice(0, text.indexOf(character)).split(/\r\n|\r|\n/).length;
}
