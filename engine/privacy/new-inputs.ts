import { existsSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { findIgnoreRules } from "../git/rules.ts";
import { isGlob, isWithin } from "../paths/globs.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { acceptedDirectory } from "../project.ts";
import { isCompiledProgram } from "./compiled-programs.ts";
import { findPrivateFiles, noGitReason } from "./private-files.ts";
import { getUnreadReason } from "./unread-inputs.ts";
import { readStoredRuns, readWithheldList } from "./withheld-list.ts";

// A private file may get any name and any content, and git may track it. So nothing here tries to recognize one: once a
// project has had one, only its author's decision publishes a new input.

const scriptName =
  /\.(?:[cm]?[jt]s|awk|bash|c|cc|cpp|go|h|hpp|java|jl|kt|lua|php|pl|py|r|rb|rs|sh|swift)$/i;

/** The files that `accept` generates from a post. */
const generatedName = /(?:\.block|\/post\.cells|\/run_cells)\.(?:m[jt]s|py|sh|bash|sql)$/;

/** Returns those inputs of some runs that the stored manifest does not have as public, and that need a decision. */
export function findUndecidedInputs(
  names: readonly string[],
  runs: readonly Run[],
  root: string,
): readonly string[] {
  if (names.length === 0) return [];
  const stored = readStoredRuns(root);
  const accepted = new Set(stored.flatMap(listAcceptedInputs).map(({ name }) => name.normalize()));
  const added = names.filter((name) => !accepted.has(name.normalize()));
  if (added.length === 0) return [];
  return added.filter(createDecisionTest([...stored, ...runs], root, findJoined(runs, stored)));
}

/** Lists the inputs that a run's entry has as public: they are read, and have a digest and no mark. */
export function listAcceptedInputs(run: Run): Run["materials"] {
  return run.materials.filter(
    (it) => it.digest && !it.digest.key && !isWithheld(it) && !getUnreadReason(it.name, run),
  );
}

/**
 * Returns a test for the files that need a decision while they are new: any, once the project has had a private file. A
 * script is exempt, unless the project has had a private one, or it has `joined` a private run. Neither a script nor a
 * program is exempt after a withheld file has vanished, because it may be that file.
 */
export function createDecisionTest(
  runs: readonly Run[],
  root: string,
  joined: ReadonlySet<string> = new Set(),
): (name: string) => boolean {
  const files = listPrivateFiles(runs, root).filter(mayHaveData);
  const hasPrivateScript = files.some((name) => scriptName.test(name));
  const isExempt = (name: string) =>
    scriptName.test(name) && !hasPrivateScript && !joined.has(name);
  if (findVanishedFile(runs, root) !== undefined)
    return (name) => !(isGenerated(name) || isLibraryListName(name));
  return (name) => files.length > 0 && !isExempt(name) && mayHaveData(name);
}

/** Returns the missing file that one of some new scripts or programs may be, if there is such a file. */
export function findPossibleOriginal(names: readonly string[], root: string): string | undefined {
  const hasProgram = names.some((name) => scriptName.test(name) || isCompiledProgram(name));
  return hasProgram ? findVanishedFile(readStoredRuns(root), root) : undefined;
}

/**
 * Returns a missing withheld input, or a missing file of a former run. An accepted input that git ignores does not count,
 * because no clone has it, and its digest identifies an unedited copy. The others have no digest.
 */
function findVanishedFile(runs: readonly Run[], root: string): string | undefined {
  const marked = runs
    .flatMap(({ materials }) => materials)
    .filter(({ from, publish }) => publish === "name" && !from);
  const missing = [...new Set([...marked.map(({ name }) => name), ...readWithheldList(root)])]
    .filter(
      (name) => !(isGlob(name) || isLibraryListName(name) || isWithin(name, acceptedDirectory)),
    )
    .filter((name) => !existsSync(path.join(root, name)));
  if (missing.length === 0) return undefined;
  const accepted = new Set(marked.flatMap(({ name, digest }) => (digest ? name : [])));
  const ignored = findIgnoreRules(missing, resolveRealPath(root), "all");
  return missing.find((name) => !(accepted.has(name) && ignored.has(name)));
}

/** Lists the private inputs and output files of some runs, and those of the project's former runs. */
function listPrivateFiles(runs: readonly Run[], root: string): readonly string[] {
  const inputs = runs.flatMap(({ materials }) => materials.filter(({ from }) => !from));
  const outputs = runs.flatMap((run) =>
    run.products.map((output) => ({ ...output, name: getOutputPath(run, output) })),
  );
  const decided = new Set(inputs.flatMap(({ name, publish }) => (publish ? name : [])));
  const unset = new Set(inputs.map(({ name }) => name)).difference(decided);
  return [
    ...[...inputs, ...outputs].flatMap(({ name, publish }) => (publish === "name" ? name : [])),
    // A failure of git withholds every input, but only while it lasts.
    ...[...findPrivateFiles([...unset], root)].flatMap(([name, reason]) =>
      reason === noGitReason ? [] : name,
    ),
    // The list has a withheld stream by the path of its accepted copy.
    ...[...readWithheldList(root)].filter((name) => !isWithin(name, acceptedDirectory)),
  ];
}

/** Returns the files that a run with a withheld input has started to read since `add` listed its inputs for review. */
function findJoined(runs: readonly Run[], stored: readonly Run[]): ReadonlySet<string> {
  const withheld = new Set(
    stored.flatMap(({ materials }) => materials.filter(isWithheld).map(({ name }) => name)),
  );
  const entries = new Map(stored.map((entry) => [entry.id, entry]));
  return new Set(
    runs.flatMap(({ id, materials }) => {
      const { materials: known = [], unread = [] } = entries.get(id) ?? {};
      if (!known.some(({ name }) => withheld.has(name))) return [];
      const listed = new Set(known.map(({ name }) => name)).difference(new Set(unread));
      return materials.map(({ name }) => name).filter((name) => !listed.has(name.normalize()));
    }),
  );
}

export function isGenerated(name: string): boolean {
  return generatedName.test(name);
}

function mayHaveData(name: string): boolean {
  return !(isGenerated(name) || isLibraryListName(name) || isCompiledProgram(name));
}
