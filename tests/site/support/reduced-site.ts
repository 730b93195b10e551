import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { encodeExecution, executionSchema } from "@receipts/formats/engine/execution.ts";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { dist, listSiteFiles, readSiteFile } from "../../support/built-site.ts";

/** A copy of the built site with fewer runs, in its own directory. */
export type ReducedSite = {
  readonly directory: string;
  readonly manifest: Manifest;
  remove(): void;
};

const manifestName = "deploy-manifest.json";
/** The files that contain the manifest's digest and are listed in `execution.json`. */
const filesWithManifestDigest = ["SHA256SUMS", "builders.json", "diff.json", "history.json"];

/** Copies the built site as if its manifest had only these runs, so that an audit passes and ends sooner. */
export async function createReducedSite(ids: readonly string[]): Promise<ReducedSite> {
  const { runs, schema } = decodeManifest(readBuiltText(manifestName));
  const manifest = { schema, runs: runs.filter(({ id }) => ids.includes(id)) };
  if (manifest.runs.length < ids.length)
    throw new Error(`some of these runs are not in the manifest: ${ids.join(", ")}`);
  const keptInputs = new Set(
    manifest.runs.flatMap(({ materials: inputs }) => inputs.map(({ name }) => name)),
  );
  const omittedRunIds = runs.map(({ id }) => id).filter((id) => !ids.includes(id));
  const isOmitted = (name: string) =>
    isUnneededForAudit(name) ||
    omittedRunIds.some((id) => name.startsWith(`artifacts/${id}/`)) ||
    (name.startsWith("sources/") && !keptInputs.has(name.slice("sources/".length)));

  const texts = new Map([[manifestName, encodeManifest(manifest)]]);
  const digest = await sha256Hex(encodeManifest(manifest));
  const originalDigest = await sha256Hex(readBuiltText(manifestName));
  for (const name of filesWithManifestDigest) {
    const lines = readBuiltText(name).replaceAll(originalDigest, digest).split("\n");
    texts.set(name, lines.filter((line) => !isOmitted(line.slice(66))).join("\n"));
  }
  // The home pages have figures from runs that may be omitted.
  for (const name of ["index.html", "en/index.html", "ja/index.html"]) {
    const keepKnown = (mark: string) => (ids.some((id) => mark.includes(`;${id}&`)) ? mark : "");
    texts.set(name, readBuiltText(name).replaceAll(/ data-receipts-mark="[^"]*"/g, keepKnown));
  }
  const execution = executionSchema.parse(JSON.parse(readBuiltText("execution.json")));
  const files = await Promise.all(
    execution.files
      .filter(({ name }) => !isOmitted(name))
      .map(async (file) => {
        const text = texts.get(file.name);
        if (text === undefined) return file;
        return {
          name: file.name,
          digest: { sha256: await sha256Hex(text) },
          bytes: Buffer.byteLength(text),
        };
      }),
  );
  const updatedReport = { ...execution, manifest: { sha256: digest }, files };
  texts.set("execution.json", encodeExecution(updatedReport));
  return { manifest, ...copySite(texts, isOmitted) };
}

/** Returns whether a file belongs to the hundreds of pages and downloads that the audit page does not need. */
function isUnneededForAudit(name: string): boolean {
  return /^(?:(?:en|ja)\/(?!audit\/|index\.html$)|(?:cards|archives|programs)\/)/.test(name);
}

function readBuiltText(name: string): string {
  return readSiteFile(name).toString();
}

/** Copies the built site with some texts replaced and some files left out. */
function copySite(
  texts: ReadonlyMap<string, string>,
  isOmitted: (name: string) => boolean,
): Pick<ReducedSite, "directory" | "remove"> {
  const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-lighter-"));
  for (const name of listSiteFiles().filter((file) => !isOmitted(file))) {
    const target = path.join(directory, name);
    mkdirSync(path.dirname(target), { recursive: true });
    const text = texts.get(name);
    if (text === undefined) copyFileSync(path.join(dist, name), target);
    else writeFileSync(target, text);
  }
  return { directory, remove: () => rmSync(directory, { recursive: true, force: true }) };
}
