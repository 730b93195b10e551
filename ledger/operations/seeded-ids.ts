import { sha256OfText } from "@receipts/formats/text/digest.ts";

/**
 * Derives version 8 UUIDs (RFC 9562, 5.8) from the digest of a seed and a purpose, so that a retry gets the
 * same ids.
 */
export function createSeededIdSource(seed: string): (purpose: string) => Promise<string> {
  return async (purpose) => {
    const hex = await sha256OfText(`${seed}\n${purpose}`);
    const variant = "89ab"[Number.parseInt(hex.slice(16, 17), 16) % 4];
    return [
      hex.slice(0, 8),
      hex.slice(8, 12),
      `8${hex.slice(13, 16)}`,
      `${variant}${hex.slice(17, 20)}`,
      hex.slice(20, 32),
    ].join("-");
  };
}

/** Returns the id under which an entry is restored after this event reversed it. */
export function deriveRestoredId(reversal: string): Promise<string> {
  return createSeededIdSource(reversal)("again");
}

/** Returns an id without its last group of digits, which `offsetId` changes. */
export function getIdStem(id: string): string {
  return id.slice(0, 24);
}

/** Returns the id that is `offset` after this one and has the same stem. */
export function offsetId(id: string, offset: number): string {
  const tail = (BigInt(`0x${id.slice(24)}`) + BigInt(offset)) % 16n ** 12n;
  return `${getIdStem(id)}${tail.toString(16).padStart(12, "0")}`;
}
