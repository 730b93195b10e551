import type { Result } from "@receipts/formats/result.ts";

/** The decoded text, or a reason that is printed after "cannot be read: ". */
export type DecodeResult = Result<string, string>;

/** Decodes a text file in one of the encodings that editors use: UTF-8 or UTF-16, with or without a byte order mark. */
export function decodeText(bytes: Uint8Array): DecodeResult {
  const encoding = detectEncoding(bytes);
  try {
    return { ok: true, value: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    return { ok: false, error: `it is not valid ${encoding.toUpperCase()}; save it as UTF-8` };
  }
}

/**
 * Detects the encoding from the byte order mark. Without one, it recognizes UTF-16 by the zero byte that an ASCII
 * first character has in that encoding.
 */
function detectEncoding([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (second === 0 && first !== 0) return "utf-16le";
  return first === 0 && second !== 0 ? "utf-16be" : "utf-8";
}
