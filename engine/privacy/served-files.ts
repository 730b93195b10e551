import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { sha256 } from "../bytes.ts";
import { isWithin } from "../paths/globs.ts";
import { listRunOutputs } from "../paths/outputs.ts";
import { acceptedDirectory, fallbackBackupsDirectory, workDirectory } from "../project.ts";
import { createUndecidedTest } from "./new-inputs.ts";
import { findPrivateFiles } from "./private-files.ts";
import { findWithheldFiles, listPrivateSources } from "./withheld-files.ts";
import { readStoredRuns } from "./withheld-list.ts";

/** `undecided`: the project has private files, and the author has not published this one. */
type FileStatus = "public" | "private" | "undecided";

/**
 * Returns whether a development server may show a project file to others, whether or not a run reads it. `artifacts` is
 * the directory of the latest outputs.
 */
export function getFileStatus(
  name: string,
  { root, artifacts }: Readonly<Record<"root" | "artifacts", string>>,
): FileStatus {
  const workDirectories = [artifacts, workDirectory, fallbackBackupsDirectory, ".git"];
  if (workDirectories.some((directory) => isWithin(name, directory))) return "private";
  const runs = readStoredRuns(root);
  const { inputs, outputs } = findWithheldFiles(runs, root);
  const input = inputs.get(name);
  if (input && !input.isOnlyUnread) return input.isUndecided ? "undecided" : "private";
  const written = runs.flatMap((run) =>
    listRunOutputs(run).flatMap((output) => (output.path === name ? { run, output } : [])),
  );
  // A command that was run by hand may have left a result that lacks consent.
  const isPublic = ({ run, output }: (typeof written)[number]) =>
    !outputs.get(run.id)?.has(output.file) &&
    (listPrivateSources(run, inputs).length === 0 ||
      output.digest?.sha256 === hashFile(path.join(root, name)));
  if (written.length > 0) return written.every(isPublic) ? "public" : "private";
  if (!input && runs.some(({ materials }) => materials.some((it) => it.name === name)))
    return "public";
  if (findPrivateFiles([name], root).has(name)) return "private";
  if (isWithin(name, acceptedDirectory)) return "public";
  return createUndecidedTest({ stored: runs, runs: [] }, root)(name) ? "undecided" : "public";
}

function hashFile(file: string): string | undefined {
  return existsSync(file) ? sha256(readFileSync(file)) : undefined;
}
