import { decodeText } from "@receipts/formats/text/decode-text.ts";

/**
 * Converts a file that is not text by today's rule, as the publisher of its page read it. Up to 0.17.0, marks named no
 * encoding: UTF-16 needed no byte order mark, and anything else that was not UTF-8 was Windows-1252.
 */
export function convertFromFormerEncoding(bytes: Uint8Array): Uint8Array {
  if (decodeText(bytes).ok) return bytes;
  const start = bytes.subarray(0, 200);
  const [even = 0, odd = 0] = [0, 1].map(
    (parity) => start.filter((byte, index) => index % 2 === parity && byte === 0).length,
  );
  const isWide = Math.max(even, odd) > start.length / 4 && Math.min(even, odd) === 0;
  const encodings = isWide ? [odd > 0 ? "utf-16le" : "utf-16be"] : ["utf-8", "windows-1252"];
  // No page could show a zero byte, but it could show another line of its file.
  const content = isWide ? bytes : bytes.map((byte) => byte || 1);
  const decoded = encodings.map((encoding) => decodeText(content, encoding)).find(({ ok }) => ok);
  return decoded?.ok ? new TextEncoder().encode(decoded.value) : bytes;
}
