import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { encodeExecution, executionSchema } from "@receipts/formats/engine/execution.ts";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import { builtBytes, builtFiles, dist } from "../../support/built-site.ts";

/** A site like the built one, in a folder of its own. */
export type LighterSite = {
  readonly folder: string;
  readonly manifest: Manifest;
  remove(): void;
};

const manifestName = "deploy-manifest.json";
/** What names the digest of the manifest, and is listed in `execution.json`. */
const namingManifest = ["SHA256SUMS", "builders.json", "diff.json", "history.json"];

/** Copies the built site as if its manifest had only these runs, so that an audit passes and ends sooner. */
export async function siteOf(ids: readonly string[]): Promise<LighterSite> {
  const { runs, schema } = decodeManifest(textOf(manifestName));
  const manifest = { schema, runs: runs.filter(({ id }) => ids.includes(id)) };
  if (manifest.runs.length < ids.length) throw new Error(`not all are runs: ${ids.join(", ")}`);
  const kept = new Set(manifest.runs.flatMap(({ materials }) => materials.map(({ name }) => name)));
  const others = runs.map(({ id }) => id).filter((id) => !ids.includes(id));
  const isGone = (name: string) =>
    isUnvisited(name) ||
    others.some((id) => name.startsWith(`artifacts/${id}/`)) ||
    (name.startsWith("sources/") && !kept.has(name.slice("sources/".length)));

  const texts = new Map([[manifestName, encodeManifest(manifest)]]);
  const digest = await sha256OfText(encodeManifest(manifest));
  const before = await sha256OfText(textOf(manifestName));
  for (const name of namingManifest) {
    const lines = textOf(name).replaceAll(before, digest).split("\n");
    texts.set(name, lines.filter((line) => !isGone(line.slice(66))).join("\n"));
  }
  const execution = executionSchema.parse(JSON.parse(textOf("execution.json")));
  const files = await Promise.all(
    execution.files
      .filter(({ name }) => !isGone(name))
      .map(async (file) => {
        const text = texts.get(file.name);
        if (text === undefined) return file;
        return {
          name: file.name,
          digest: { sha256: await sha256OfText(text) },
          bytes: Buffer.byteLength(text),
        };
      }),
  );
  const told = { ...execution, manifest: { sha256: digest }, files };
  texts.set("execution.json", encodeExecution(told));
  return { manifest, ...laidOut(texts, isGone) };
}

/** Tells whether a file belongs to the hundreds of pages and downloads that the audit page does not need. */
function isUnvisited(name: string): boolean {
  return /^(?:(?:en|ja)\/(?:runs|sources|library)|cards|archives|programs)\//.test(name);
}

function textOf(name: string): string {
  return builtBytes(name).toString();
}

/** Copies the built site with some texts replaced and some files left out. */
function laidOut(
  texts: ReadonlyMap<string, string>,
  isGone: (name: string) => boolean,
): Pick<LighterSite, "folder" | "remove"> {
  const folder = mkdtempSync(path.join(os.tmpdir(), "receipts-lighter-"));
  for (const name of builtFiles().filter((each) => !isGone(each))) {
    const target = path.join(folder, name);
    mkdirSync(path.dirname(target), { recursive: true });
    const text = texts.get(name);
    if (text === undefined) copyFileSync(path.join(dist, name), target);
    else writeFileSync(target, text);
  }
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) };
}
