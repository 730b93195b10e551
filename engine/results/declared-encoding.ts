import { readOnce } from "./read-once.ts";
import { decodeOrThrow } from "./result-text.ts";

export type DeclaredEncoding = {
  /** The encoding of a file that is not UTF-8 and has no byte order mark, such as `windows-1252` or `shift_jis`. */
  readonly encoding?: string | undefined;
};

const convertOnce = readOnce((name, bytes, encoding: string) =>
  new TextEncoder().encode(decodeOrThrow(name, bytes, encoding)),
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
