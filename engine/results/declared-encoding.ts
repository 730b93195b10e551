import { isMislabeledUtf8 } from "@receipts/formats/text/decode-text.ts";
import { readOnce } from "./read-once.ts";
import { decodeOrThrow, UnreadableResultError } from "./result-text.ts";

export type DeclaredEncoding = {
  /** The encoding of a file that is not UTF-8 and has no byte order mark, such as `windows-1252` or `shift_jis`. */
  readonly encoding?: string | undefined;
};

const convertOnce = readOnce((name, bytes, encoding: string) =>
  new TextEncoder().encode(decodeOrThrow(name, bytes, encoding)),
);

const isMislabeled = readOnce((_name, bytes, encoding: string) =>
  isMislabeledUtf8(bytes, encoding),
);

/**
 * Converts a file from the encoding that a marker or component declares, so that no reader of results needs to know it.
 * Throws `UnreadableResultError`.
 */
export function convertToUtf8(
  name: string,
  bytes: Uint8Array,
  { encoding }: DeclaredEncoding,
): Uint8Array {
  return encoding === undefined ? bytes : convertOnce(name, bytes, encoding);
}

/**
 * Converts a file for a page that is being written, and refuses UTF-8 that is declared as another encoding. An audit
 * uses `convertToUtf8`, because it must read a published page as its publisher did.
 */
export function convertForPage(
  name: string,
  bytes: Uint8Array,
  { encoding }: DeclaredEncoding,
): Uint8Array {
  if (encoding !== undefined && isMislabeled(name, bytes, encoding))
    throw new UnreadableResultError(
      `${name}: it looks like UTF-8, but encoding names ${encoding}; remove encoding, or make the command write UTF-8 with a byte order mark`,
    );
  return convertToUtf8(name, bytes, { encoding });
}
