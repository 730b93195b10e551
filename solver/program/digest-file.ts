import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { SourceFile } from "../bosatsu/tree/source.ts";

/** Returns a file's path, and the digest of the bytes in which it is stored. */
export async function digestFile(
  file: SourceFile,
): Promise<{ readonly path: string; readonly sha256: string }> {
  return { path: file.path, sha256: await sha256Hex(file.bytes ?? file.text) };
}
