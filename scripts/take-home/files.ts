import { gunzipSync } from "node:zlib";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import {
  getArchivePath,
  getProgramPath,
  isDownloadable,
  listArchivePackages,
  siteAuditFile,
} from "@receipts/formats/site/downloads.ts";
import { unpackTar } from "modern-tar";
import type { RerunResult } from "receipts/runs/index.ts";
import { sha256 } from "receipts/runs/index.ts";
import { type NpmPackage, readPackageJson } from "../pack/npm-package.ts";
import { extensionFileName, packExtension } from "../pack/vscode-extension.ts";
import { hashFiles, type ProgramBuild } from "./program-build.ts";
import { bundleRerunProgram, createRunArchive } from "./run-archive.ts";
import { packSiteAudit } from "./site-audit-archive.ts";

/**
 * Returns the site's downloads by file name: the npm packages, the VS Code extension, an archive for each run that lets
 * a reader repeat the run without the repository, and one archive that repeats all runs. The same sources give the same
 * bytes.
 */
export async function buildDownloads(
  {
    executions,
    unavailable,
    after: manifest,
  }: Pick<RerunResult, "executions" | "unavailable"> & { readonly after: Manifest },
  packages: readonly NpmPackage[],
): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const builds = new Map<string, ProgramBuild>();
  for (const { name, version, bytes } of packages) {
    files.set(getProgramPath(name), bytes);
    if (isDownloadable(name)) builds.set(name, await identifyBuild(version, bytes));
  }
  const { version } = readPackageJson("engine");
  const [declaredScript, observedScript] = await Promise.all([
    bundleRerunProgram("rerun.ts"),
    bundleRerunProgram("rerun-observed.ts"),
  ]);
  for (const run of manifest.runs) {
    const result = executions.get(run.id) ?? unavailable.get(run.id);
    if (result === undefined) throw new Error(`${run.id} was not run`);
    // A run without an archive is rerun in a checkout.
    if (listArchivePackages(run) === undefined) continue;
    const rerun = run.observed ? observedScript : declaredScript;
    const parts = { rerun, version, program: builds.get(run.command[0]) };
    files.set(getArchivePath(run), await createRunArchive(run, result, parts));
  }
  files.set(`programs/${extensionFileName}`, Buffer.from(await packExtension()));
  files.set(siteAuditFile, await packSiteAudit(manifest.runs));
  return files;
}

/** Returns each download's digest. Pages add it to the URL, so that no cache serves an old archive. */
export function hashDownloads(
  files: ReadonlyMap<string, Buffer>,
): Readonly<Record<string, string>> {
  return Object.fromEntries([...files].map(([name, bytes]) => [name, sha256(bytes)]));
}

/** Computes the digest of the JavaScript files in a package, which identifies that build of the program. */
async function identifyBuild(version: string, archive: Buffer): Promise<ProgramBuild> {
  const code = new Map<string, Uint8Array | undefined>();
  for (const { header, data } of await unpackTar(gunzipSync(archive))) {
    const [, name] = /^package\/bin\/(.+\.[cm]?js)$/.exec(header.name) ?? [];
    if (name !== undefined) code.set(name, data);
  }
  if (code.size === 0) throw new Error("the package has no JavaScript in bin/");
  const files = [...code.keys()].sort();
  return { version, files, sha256: hashFiles(files, (name) => code.get(name)) };
}
