import { closeSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { describeFsError } from "./fs-error.ts";

/** The maximum size of a file that can be read. The limit exists because the text has to fit into one string. */
export const fileBytesMax = 2 ** 28;

/** `error` is a reason that is printed after "cannot be read: ". */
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
