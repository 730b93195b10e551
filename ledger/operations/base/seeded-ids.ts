import { sha256Hex } from "@receipts/formats/text/digest.ts";

/**
 * Returns a function that derives version 8 UUIDs (RFC 9562, 5.8) from the digest of the seed and a label, `purpose`.
 * A retry with the same seed therefore gets the same ids.
 */
export function createSeededIdSource(seed: string): (purpose: string) => Promise<string> {
  return async (purpose) => {
    const hex = await sha256Hex(`${seed}\n${purpose}`);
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

/**
 * Returns the new id that an entry gets when it is restored. `reversalId` is the id of the event that reversed the
 * entry.
 */
export function deriveRestoredId(reversalId: string): Promise<string> {
  return createSeededIdSource(reversalId)("again");
}

/** Returns an id without its last group of digits, which `offsetId` changes. */
export function getIdPrefix(id: string): string {
  return id.slice(0, 24);
}

/** Returns the id whose last group of digits is greater by `offset`. The prefix stays the same. */
export function offsetId(id: string, offset: number): string {
  const tail = (BigInt(`0x${id.slice(24)}`) + BigInt(offset)) % 16n ** 12n;
  return `${getIdPrefix(id)}${tail.toString(16).padStart(12, "0")}`;
}
