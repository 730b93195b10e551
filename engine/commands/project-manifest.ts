import { existsSync } from "node:fs";
import { CannotRun } from "@receipts/command-line/world.ts";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import { inRoot, manifestPath } from "../project.ts";
import { readManifest, UnreadableManifest } from "../runs/manifest-file.ts";

/** Reads the project's manifest. Throws `CannotRun` when there is none, or none that can be read. */
export async function projectManifest(): Promise<Manifest> {
  if (!existsSync(inRoot(manifestPath))) {
    throw new CannotRun(
      `no ${manifestPath} in this directory or its parents. Run \`receipts init\` to create one.`,
    );
  }
  try {
    return (await readManifest()).manifest;
  } catch (error) {
    if (error instanceof UnreadableManifest) throw new CannotRun(error.message);
    throw error;
  }
}
