import { existsSync } from "node:fs";
import path from "node:path";
import { copyRepository, type RepositoryCopy } from "../../tests/support/repository-copy.ts";

let sharedCopy: RepositoryCopy | undefined;

/** Returns the copy of the repository that all benchmarks in this process share. It is removed when the process exits. */
export function getSharedCopy(): RepositoryCopy {
  if (sharedCopy === undefined) {
    sharedCopy = copyRepository("receipts", { ASTRO_TELEMETRY_DISABLED: "1" });
    process.once("exit", sharedCopy.remove);
  }
  return sharedCopy;
}

/** Runs a script in the repository copy. If the script fails, throws an error that contains its output. */
export function runInCopy(script: string, ...args: readonly string[]): void {
  const { status, output } = getSharedCopy().run(script, ...args);
  if (status !== 0) throw new Error(output);
}

/** Returns the directory of the copy's built site, and builds it first if necessary. */
export function ensureSiteBuilt(): string {
  const site = path.join(getSharedCopy().directory, "dist");
  if (!existsSync(site)) runInCopy("build.ts");
  return site;
}
