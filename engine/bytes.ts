import { isUtf8 } from "node:buffer";

// biome-ignore lint/performance/noBarrelFile: the engine has its helpers for bytes in one module.
export { sha256 } from "@receipts/formats/text/sync-digest.ts";

/** Returns whether a file is UTF-8 text, and so can be searched and edited as bytes. To show a file, use `decodeText`. */
export function isText(bytes: Uint8Array): boolean {
  return isUtf8(bytes) && !bytes.includes(0);
}
