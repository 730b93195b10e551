import { spawnSync } from "node:child_process";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findWithheldFiles } from "receipts/privacy/withheld-files.ts";
import { listWithheldOutputs } from "receipts/privacy/withheld-inputs.ts";

/** The maximum number of input files that an error message names. */
const namedInputsMax = 3;

/**
 * Returns an error message if an input or output of these runs is withheld from publication, by its `publish` setting or because
 * git ignores it. Returns undefined otherwise. The site must publish every input, because its source pages, in-browser
 * reruns and downloadable archives contain them all.
 */
export function findWithheldInputsProblem(runs: readonly Run[], root: string): string | undefined {
  const files = findWithheldFiles(runs, root);
  const withheld = [...files.inputs.keys(), ...listWithheldOutputs(files)];
  if (withheld.length === 0) return undefined;
  if (spawnSync("git", ["--version"]).status !== 0) {
    return "git was not found on PATH. The build needs it to check that no ignored file is published. Install git.";
  }
  const remainingCount = withheld.length - namedInputsMax;
  const inputList =
    withheld.slice(0, namedInputsMax).join(", ") +
    (remainingCount > 0 ? ` and ${remainingCount} more` : "");
  return `${inputList}: withheld, but this site shows every input and output. Remove the file's "publish" setting, or the rule that makes git ignore it; with the glob **, add the file to git. If that is a global rule, run: git init && git config core.excludesFile /dev/null`;
}

/**
 * Returns an error message if git cannot list the tracked files in `root`, which some tests need. Returns undefined
 * otherwise.
 */
export function findCloneProblem(root: string): string | undefined {
  const args = ["ls-files", "--error-unmatch", "package.json"];
  const { status, error } = spawnSync("git", args, { cwd: root, encoding: "utf8" });
  if (status === 0) return undefined;
  if (error !== undefined) return "git was not found on PATH. Install git.";
  return "git cannot list the files of this directory, as in a ZIP download. Run the tests in a clone of the repository.";
}
