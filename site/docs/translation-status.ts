import { sha256 } from "@receipts/formats/text/sync-digest.ts";

/** Matches the last line of a translation: a comment in Markdown or in MDX, with the SHA-256 of the English text. */
export const digestLinePattern =
  /^(?:<!--|\{\/\*) original sha256: ([0-9a-f]{64}) (?:-->|\*\/\})$/m;

/** Returns the SHA-256 of the English text that a translation records. */
export function findOriginalDigest(translation: string): string | undefined {
  return digestLinePattern.exec(translation)?.[1];
}

/** Returns whether a translation was made from this text. One that records no digest is not current. */
export function isTranslationCurrent(translation: string, original: string): boolean {
  return findOriginalDigest(translation) === sha256(original);
}
