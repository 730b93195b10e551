import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import { inRoot } from "../common/paths.ts";

// Packages that only one command needs are left out of the main install. They have a separate directory with a lock
// file, and are installed when that command first runs.

/**
 * Runs `npm ci` in `directory` unless its packages are up to date, and returns the path of its `node_modules`. Throws
 * if npm fails.
 */
export function installOnDemand(directory: string, description: string): string {
  const packages = inRoot(directory, "node_modules");
  const marker = path.join(packages, ".installed-lock.json");
  const lock = readFileSync(inRoot(directory, "package-lock.json"), "utf8");
  if (existsSync(marker) && readFileSync(marker, "utf8") === lock) return packages;
  printLine(`Installing ${description} into ${directory}/node_modules (first use only).`);
  const { status } = spawnSync("npm", ["ci"], { cwd: inRoot(directory), stdio: "inherit" });
  if (status !== 0)
    throw new Error(`npm could not install ${description} in ${directory}; see its output above`);
  writeFileSync(marker, lock);
  return packages;
}
