import { readFile } from "node:fs/promises";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { conflictLine } from "../merging/conflict-markers.ts";
import { inRoot, manifestPath } from "../project.ts";
import { UnusableFile } from "./unusable-file.ts";

/** The checked-in manifest with its text, for comparing bytes and for naming lines. */
export type ManifestFile = { readonly text: string; readonly manifest: Manifest };

/** The manifest cannot be read: the message names the file and the place in it. */
export class UnreadableManifest extends UnusableFile {}

/** Reads the manifest. Throws `UnreadableManifest`. */
export async function readManifest(): Promise<ManifestFile> {
  let text = "";
  try {
    text = await readFile(inRoot(manifestPath), "utf8");
    return { text, manifest: decodeManifest(text) };
  } catch (error) {
    throw new UnreadableManifest(describe(error, text), { cause: error });
  }
}

function describe(error: unknown, text: string): string {
  const line = conflictLine(text);
  if (line !== undefined) {
    return `${manifestPath}:${line}: unresolved merge conflict. Run \`npx --no -- receipts accept\` to merge the runs of both branches.`;
  }
  return `${manifestPath}: ${error instanceof Error ? error.message : String(error)}`;
}

/** Returns the line of the manifest that names a row's file. */
export function lineOf(text: string, run: Run, name: string): number {
  const lines = text.split("\n");
  const row = lines.findIndex((line) => line.includes(`"id": ${JSON.stringify(run.id)}`));
  const named = lines.findIndex(
    (line, index) => index > row && line.includes(`"name": ${JSON.stringify(name)}`),
  );
  return (named === -1 ? row : named) + 1;
}
