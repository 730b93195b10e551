import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { CannotRunError } from "@receipts/command-line/context.ts";
import {
  decodeManifest,
  encodeCurrentManifest,
  type Manifest,
  type Run,
} from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { findConflictLine } from "../../merge/conflict-markers.ts";
import { saveUserFile } from "../../ownership/edit-file.ts";
import { inRoot, manifestPath } from "../../project.ts";
import { UnusableFileError } from "../../unusable-file.ts";
import { withComposedNames, withLocalNames } from "./name-spelling.ts";

/** The checked-in manifest with its text, for comparing bytes and for naming lines. */
export type ManifestFile = { readonly text: string; readonly manifest: Manifest };

/** The last text that was read. A site's build reads the manifest for each post. */
let decoded: ManifestFile | undefined;

/** Reads the manifest. Throws `UnusableFileError`. */
export async function readManifest(): Promise<ManifestFile> {
  let text = "";
  try {
    text = await readFile(inRoot(manifestPath), "utf8");
    if (decoded?.text !== text) decoded = { text, manifest: decodeManifest(text) };
    return { text, manifest: withLocalNames(decoded.manifest) };
  } catch (error) {
    throw new UnusableFileError(describeReadError(error, text), { cause: error });
  }
}

/** Reads the manifest for a command. Throws `CannotRunError` if the project has none. */
export async function readProjectManifest(): Promise<ManifestFile> {
  if (existsSync(inRoot(manifestPath))) return readManifest();
  throw new CannotRunError(
    `no ${manifestPath} in this directory or its parents. Run \`receipts init\` to create one.`,
  );
}

export function saveManifest(manifest: Manifest): void {
  saveUserFile(manifestPath, encodeCurrentManifest(withComposedNames(manifest)));
}

function describeReadError(error: unknown, text: string): string {
  const line = findConflictLine(text);
  if (line !== undefined) {
    return `${manifestPath}:${line}: unresolved merge conflict. Run \`npx --no -- receipts accept\` to merge the runs of both branches.`;
  }
  return `${manifestPath}: ${getErrorMessage(error)}`;
}

/** Returns the line of the manifest that names a run's file, in any formatting. */
export function findManifestLine(text: string, run: Run, name: string): number {
  const lines = text.replaceAll(/"[ \t]*:[ \t]*"/g, '": "').split("\n");
  const idLine = lines.findIndex((line) => line.includes(`"id": ${JSON.stringify(run.id)}`));
  const nameLine = lines.findIndex(
    (line, index) => index >= idLine && line.includes(`"name": ${JSON.stringify(name)}`),
  );
  return Math.max(idLine, nameLine, 0) + 1;
}
