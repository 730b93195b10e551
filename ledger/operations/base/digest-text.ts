import { sha256OfText } from "@receipts/formats/text/digest.ts";

const nodeCrypto = globalThis.process?.getBuiltinModule?.("node:crypto");

/** Returns the SHA-256 of a short text. In Node it avoids Web Crypto, which hands each digest to another thread. */
export async function digestShortText(text: string): Promise<string> {
  return nodeCrypto?.hash("sha256", text) ?? sha256OfText(text);
}
