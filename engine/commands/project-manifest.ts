import { existsSync } from "node:fs";
import { CannotRun } from "@receipts/command-line/world.ts";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import { inRoot, manifestPath } from "../project.ts";
import { readManifest, UnreadableManifest } from "../runs/manifest-file.ts";

/** Reads the project's manifest. Throws `CannotRun` when there is none, or none that can be read. */
export async function projectManifest(): Promise<Manifest> {
  if (!existsSync(inRoot(manifestPath))) {
    throw new CannotRun(
      `there is no ${manifestPath} here or in a folder above: receipts init makes one.`,
    );
  }
  try {
    return (await readManifest()).manifest;
  } catch (error) {
    if (error instanceof UnreadableManifest) throw new CannotRun(error.message);
    throw error;
  }
}
