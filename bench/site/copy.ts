import { existsSync } from "node:fs";
import path from "node:path";
import { type Copy, copyOfRepository } from "../../tests/support/copy-of-repository.ts";

let copy: Copy | undefined;

/** Returns the copy of the repository that all parts of this process measure. It is removed at the end. */
export function sharedCopy(): Copy {
  if (copy === undefined) {
    copy = copyOfRepository("receipts", { ASTRO_TELEMETRY_DISABLED: "1" });
    process.once("exit", copy.remove);
  }
  return copy;
}

/** Runs a script in the copy. Throws with its output when it fails. */
export function run(script: string, ...args: readonly string[]): void {
  const { status, output } = sharedCopy().run(script, ...args);
  if (status !== 0) throw new Error(output);
}

/** Returns the folder of the copy's site, and builds it first where no part has. */
export function builtSite(): string {
  const site = path.join(sharedCopy().folder, "dist");
  if (!existsSync(site)) run("build.ts");
  return site;
}
