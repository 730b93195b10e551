import { createHash } from "node:crypto";

/** Returns the SHA-256 of some bytes, or of a text's UTF-8 bytes. Needs Node; a page uses `sha256Hex`. */
export function sha256(data: string | Uint8Array, encoding: "hex" | "base64" = "hex"): string {
  return createHash("sha256").update(data).digest(encoding);
}
