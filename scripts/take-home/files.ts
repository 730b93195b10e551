import type { Manifest } from "@receipts/formats/manifest.ts";
import { archiveFile, programFile, programsTakenHome } from "@receipts/formats/take-home.ts";
import { sha256 } from "receipts/runs/differences.ts";
import type { Rerun } from "receipts/runs/rerun-all.ts";
import { programPackage } from "../pack/program-package.ts";
import { rerunProgram, runArchive } from "./run-archive.ts";

/**
 * Returns the downloads by their names on the site: both programs, and for each of their runs an archive that
 * repeats it. The same sources give the same bytes.
 */
export async function takeHomeFiles({
  executions,
  unavailable,
  after,
}: Pick<Rerun, "executions" | "unavailable"> & {
  readonly after: Manifest;
}): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const versions = new Map<string, string>();
  for (const program of programsTakenHome) {
    const { version, bytes } = await programPackage(program);
    versions.set(program, version);
    files.set(programFile(program, version), bytes);
  }
  const rerun = await rerunProgram();
  for (const run of after.runs) {
    const shown = executions.get(run.id) ?? unavailable.get(run.id);
    const version = versions.get(run.command[0]);
    if (shown === undefined) throw new Error(`${run.id} was not run`);
    // What only this repository has is run again in a copy of it.
    if (version === undefined) continue;
    files.set(archiveFile(run), await runArchive(run, shown, { rerun, version }));
  }
  return files;
}

/** Returns each download's digest. Pages put it into the address, so that no cache serves an old archive. */
export function takeHomeDigests(
  files: ReadonlyMap<string, Buffer>,
): Readonly<Record<string, string>> {
  return Object.fromEntries([...files].map(([name, bytes]) => [name, sha256(bytes)]));
}
