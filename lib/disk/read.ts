import { closeSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { whyNot } from "./why.ts";

/** The largest file that is read: its text has to fit into one string. */
export const fileBytesMax = 2 ** 28;

/** `why` continues "cannot be read: ". */
export type FileText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly why: string };

export type FileOctets =
  | { readonly ok: true; readonly octets: Uint8Array }
  | { readonly ok: false; readonly why: string };

/** Reads a file or a device without decoding it. */
export function readOctets(path: string): FileOctets {
  try {
    const octets = readAtMost(path);
    if (octets === undefined) return { ok: false, why: `it is larger than ${fileBytesMax} bytes` };
    return { ok: true, octets };
  } catch (error) {
    return { ok: false, why: whyNot(error) };
  }
}

/**
 * Reads a file or a device as UTF-8, and refuses invalid bytes. Keeps a byte order mark, so that the
 * text has the file's digest.
 */
export function readUtf8(path: string): FileText {
  const read = readOctets(path);
  if (!read.ok) return read;
  const text = decoded(read.octets);
  if (text === undefined) return { ok: false, why: "it is not UTF-8 text; save it as UTF-8" };
  return { ok: true, text };
}

function decoded(octets: Uint8Array): string | undefined {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(octets);
  } catch {
    return undefined;
  }
}

/** Reads to the end, or returns undefined beyond `fileBytesMax`: a device may never end. */
function readAtMost(path: string): Uint8Array | undefined {
  const file = openSync(path, "r");
  try {
    const stat = fstatSync(file);
    if (stat.isFile()) return stat.size > fileBytesMax ? undefined : readFileSync(file);
    const pieces: Uint8Array[] = [];
    let size = 0;
    for (;;) {
      const piece = new Uint8Array(2 ** 20);
      const count = readSync(file, piece);
      if (count === 0) return Buffer.concat(pieces);
      pieces.push(piece.subarray(0, count));
      size += count;
      if (size > fileBytesMax) return undefined;
    }
  } finally {
    closeSync(file);
  }
}
