import { closeSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { describeFsError } from "./fs-error.ts";

/** The maximum size of a file that can be read. The limit exists because the text has to fit into one string. */
export const fileBytesMax = 2 ** 28;

/** The result of reading a text file. `error` is a reason that is printed after "cannot be read: ". */
export type FileText =
  | { readonly ok: true; readonly value: string }
  | { readonly ok: false; readonly error: string };

export type FileBytes =
  | { readonly ok: true; readonly value: Uint8Array }
  | { readonly ok: false; readonly error: string };

/** Reads a file or a device without decoding it. */
export function readBytes(path: string): FileBytes {
  try {
    const bytes = readWithSizeLimit(path);
    if (bytes === undefined) return { ok: false, error: `it is larger than ${fileBytesMax} bytes` };
    return { ok: true, value: bytes };
  } catch (error) {
    return { ok: false, error: describeFsError(error) };
  }
}

/**
 * Reads a file or a device as UTF-8, and fails on invalid bytes. A byte order mark is preserved, so that hashing the
 * text gives the same digest as hashing the file.
 */
export function readUtf8(path: string): FileText {
  const result = readBytes(path);
  if (!result.ok) return result;
  const text = decodeUtf8(result.value);
  if (text === undefined) return { ok: false, error: "it is not UTF-8 text; save it as UTF-8" };
  return { ok: true, value: text };
}

function decodeUtf8(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Reads a whole file, or returns undefined if it is larger than `fileBytesMax`. The limit also stops reading from a
 * device that never ends.
 */
function readWithSizeLimit(path: string): Uint8Array | undefined {
  const fd = openSync(path, "r");
  try {
    const stat = fstatSync(fd);
    if (stat.isFile()) return stat.size > fileBytesMax ? undefined : readFileSync(fd);
    const chunks: Uint8Array[] = [];
    let size = 0;
    for (;;) {
      const chunk = new Uint8Array(2 ** 20);
      const count = readSync(fd, chunk);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(chunk.subarray(0, count));
      size += count;
      if (size > fileBytesMax) return undefined;
    }
  } finally {
    closeSync(fd);
  }
}
