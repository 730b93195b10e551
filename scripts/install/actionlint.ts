import { spawnSync } from "node:child_process";
import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import { findProgram } from "receipts/runs/programs/index.ts";
import { inRoot } from "../common/paths.ts";
import { hasMicromamba, installCondaPackage } from "./conda-packages.ts";

/** The conda-forge package of actionlint. The GitHub workflows install the same version. */
export const actionlintPackage = "actionlint=1.7.12";

const installPrefix = inRoot("node_modules", ".cache", "actionlint");

/** Returns the path of `actionlint`, from `PATH` or the project's cache. */
export function findActionlint(): string | undefined {
  const searchPath = [process.env["PATH"] ?? "", path.join(installPrefix, "bin")].join(
    path.delimiter,
  );
  const program = findProgram("actionlint", searchPath);
  return program?.kind === "executable" ? program.file : undefined;
}

/** Installs `actionlint` from conda-forge if it is missing and `micromamba` is available. */
export async function installActionlint(): Promise<void> {
  if (findActionlint() === undefined && hasMicromamba()) {
    printLine(`Installing ${actionlintPackage} from conda-forge into node_modules/.cache.`);
    await installCondaPackage(actionlintPackage, installPrefix);
  }
  if (findActionlint() === undefined)
    printLine("actionlint was not found: workflows are not linted.");
}

/**
 * Lints workflow files. The optional shellcheck and pyflakes passes are disabled, so that the result is the same on
 * every machine.
 */
export function lintWorkflows(files: readonly string[]): { status: number | null; output: string } {
  const args = ["-shellcheck=", "-pyflakes=", "-no-color", ...files];
  const { status, stdout, stderr } = spawnSync(findActionlint() ?? "actionlint", args, {
    encoding: "utf8",
  });
  return { status, output: `${stdout}${stderr}` };
}
