import { mkdir, writeFile } from "node:fs/promises";
import { addVersion } from "@receipts/formats/site/downloads.ts";
import { inRoot } from "../common/paths.ts";

/** Writes an archive to `build/packages/`, with and without its version. Returns the versioned path, from the root. */
export async function writeArchive(
  name: string,
  version: string,
  bytes: Uint8Array,
): Promise<string> {
  const file = `build/packages/${name}`;
  const versionedFile = addVersion(file, version);
  await mkdir(inRoot("build", "packages"), { recursive: true });
  await writeFile(inRoot(file), bytes);
  await writeFile(inRoot(versionedFile), bytes);
  return versionedFile;
}
