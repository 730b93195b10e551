import type { Result } from "@receipts/formats/result.ts";

/** The error completes the message "cannot be read: ". */
export type DecodeResult = Result<string, string>;

/** Reads a text as editors save it: UTF-8, or UTF-16 with or without a byte order mark. */
export function decodeText(bytes: Uint8Array): DecodeResult {
  const encoding = detectEncoding(bytes);
  try {
    return { ok: true, value: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    return { ok: false, error: `it is not valid ${encoding.toUpperCase()}; save it as UTF-8` };
  }
}

/** Detects the encoding by its byte order mark, or by the zero byte of a first ASCII character in UTF-16. */
function detectEncoding([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  if (second === 0 && first !== 0) return "utf-16le";
  return first === 0 && second !== 0 ? "utf-16be" : "utf-8";
}
