import { gunzipSync } from "node:zlib";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import {
  archiveFile,
  programFile,
  programsTakenHome,
  siteAuditFile,
} from "@receipts/formats/site/take-home.ts";
import { unpackTar } from "modern-tar";
import type { Rerun } from "receipts/runs/index.ts";
import { sha256, UnusableFile } from "receipts/runs/index.ts";
import type { NpmPackage } from "../pack/npm-package.ts";
import { digestOfFiles, type ProgramBuild } from "./program-build.ts";
import { rerunProgram, runArchive } from "./run-archive.ts";
import { packSiteAudit } from "./site-audit-archive.ts";

/**
 * Returns the downloads by their names on the site: the packages, for each run of yichus or evenly an archive
 * that repeats it, and one archive that repeats all runs. The same sources give the same bytes.
 */
export async function takeHomeFiles(
  {
    executions,
    unavailable,
    after,
  }: Pick<Rerun, "executions" | "unavailable"> & { readonly after: Manifest },
  packages: readonly NpmPackage[],
): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const builds = new Map<string, ProgramBuild>();
  for (const { name, version, bytes } of packages) {
    files.set(programFile(name, version), bytes);
    if (programsTakenHome.some((it) => it === name))
      builds.set(name, await buildOf(version, bytes));
  }
  const rerun = await rerunProgram();
  for (const run of after.runs) {
    const shown = executions.get(run.id) ?? unavailable.get(run.id);
    const program = builds.get(run.command[0]);
    if (shown === undefined) throw new Error(`${run.id} was not run`);
    // This site's run pages and archives claim identical bytes, from the published inputs alone.
    if (run.observed) {
      throw new UnusableFile(
        `deploy-manifest.json: ${run.id} is an observed run, which this site cannot publish. Declare it by hand, as CONTRIBUTING.md describes.`,
      );
    }
    // What only this repository has is run again in a copy of it.
    if (program === undefined) continue;
    files.set(archiveFile(run), await runArchive(run, shown, { rerun, program }));
  }
  files.set(siteAuditFile, await packSiteAudit(after.runs));
  return files;
}

/** Returns each download's digest. Pages put it into the address, so that no cache serves an old archive. */
export function takeHomeDigests(
  files: ReadonlyMap<string, Buffer>,
): Readonly<Record<string, string>> {
  return Object.fromEntries([...files].map(([name, bytes]) => [name, sha256(bytes)]));
}

/** Identifies the program in a package by its code. */
async function buildOf(version: string, archive: Buffer): Promise<ProgramBuild> {
  const code = new Map<string, Uint8Array | undefined>();
  for (const { header, data } of await unpackTar(gunzipSync(archive))) {
    const [, name] = /^package\/bin\/(.+\.[cm]?js)$/.exec(header.name) ?? [];
    if (name !== undefined) code.set(name, data);
  }
  if (code.size === 0) throw new Error("the package has no JavaScript in bin/");
  const files = [...code.keys()].sort();
  return { version, files, sha256: digestOfFiles(files, (name) => code.get(name)) };
}
