import { spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { printError } from "@receipts/command-line/terminal.ts";
import { findProgram } from "receipts/runs/programs/index.ts";

/** Returns whether `micromamba` is on `PATH`. The project never downloads it. */
export function hasMicromamba(): boolean {
  return findProgram("micromamba") !== undefined;
}

/**
 * Installs one conda-forge package, given as `name=version`, into a prefix in the project's cache. On failure it
 * reports the command and removes the prefix; callers check whether the program is available afterwards.
 */
export async function installCondaPackage(spec: string, prefix: string): Promise<void> {
  const args = ["create", "--yes", "--quiet", "--prefix", prefix, "--override-channels"];
  args.push("--channel", "conda-forge", spec);
  // micromamba fails if the prefix contains files from an interrupted installation.
  rmSync(prefix, { recursive: true, force: true });
  const succeeded = await new Promise<boolean>((resolve) => {
    spawn("micromamba", args, { stdio: ["ignore", "ignore", "inherit"] })
      .on("error", () => resolve(false))
      .on("close", (code) => resolve(code === 0));
  });
  if (succeeded) return;
  rmSync(prefix, { recursive: true, force: true });
  printError(`micromamba ${args.join(" ")} failed`);
}
