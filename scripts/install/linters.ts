import { spawnSync } from "node:child_process";
import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import { findProgram } from "receipts/runs/programs/index.ts";
import { inRoot } from "../common/paths.ts";
import { hasMicromamba, installCondaPackage } from "./conda-packages.ts";

/** The linters' versions on conda-forge. The GitHub workflows install the same. */
const versions = { actionlint: "1.7.12", mypy: "2.3.0", ruff: "0.16.9" };

export const linterPackages = Object.entries(versions).map((entry) => entry.join("="));

const getInstallPrefix = (name: string) => inRoot("node_modules", ".cache", name);

/** Returns the path of a linter, from the project's cache or `PATH`. */
export function findLinter(name: string): string | undefined {
  const directories = [path.join(getInstallPrefix(name), "bin"), process.env["PATH"] ?? ""];
  const program = findProgram(name, directories.join(path.delimiter));
  return program?.kind === "executable" ? program.file : undefined;
}

/** Installs each missing linter from conda-forge, if `micromamba` is available. */
export async function installLinters(): Promise<void> {
  for (const [name, version] of Object.entries(versions)) {
    if (findLinter(name) === undefined && hasMicromamba()) {
      printLine(`Installing ${name}=${version} from conda-forge into node_modules/.cache.`);
      await installCondaPackage(`${name}=${version}`, getInstallPrefix(name));
    }
    if (findLinter(name) === undefined)
      printLine(`${name} was not found, so its checks are skipped.`);
  }
}

/**
 * Lints workflow files. The optional shellcheck and pyflakes passes are disabled, so that the result is the same on
 * every machine.
 */
export function lintWorkflows(files: readonly string[]) {
  return runLinter("actionlint", ["-shellcheck=", "-pyflakes=", "-no-color", ...files]);
}

export function runLinter(name: keyof typeof versions, args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(findLinter(name) ?? name, args, {
    encoding: "utf8",
  });
  return { status, output: `${stdout}${stderr}` };
}
