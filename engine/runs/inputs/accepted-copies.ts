import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { memoizeByName } from "../../memoize-by-name.ts";
import { isNotebook } from "../../paths/block-scripts.ts";
import { isWithin, listParents } from "../../paths/globs.ts";
import { acceptedDirectory } from "../../project.ts";

// A command that searches the project must not find the copies in `accepted/`, or accepting would change its result.

/** Returns whether a run's command line or inputs have a path in `accepted/`. */
export function namesAcceptedCopies(run: Run): boolean {
  const { command, directory, materials, globs = [], directories = [] } = run;
  const paths = [directory, ...materials.map(({ name }) => name), ...globs, ...directories];
  return (
    paths.some((name) => isWithin(name, acceptedDirectory)) ||
    command.some((word) => new RegExp(`(?<![\\w-])${acceptedDirectory}/`).test(word))
  );
}

/** Returns the error for a command that needs a path in `accepted/`, which is hidden from it. */
export function formatHiddenCopyError(run: Run, name: string): string {
  if (isNotebook(run))
    return `a cell looks for ${name}, but ${acceptedDirectory}/ is hidden from cells. Read the file where its run writes it.`;
  const argument = quoteArgument(path.posix.relative(run.directory, name));
  return `the command looks for ${name}, but ${acceptedDirectory}/ is hidden from a run that does not name it. Add the run with --reads ${argument}.`;
}

/**
 * Returns a function that tells whether a path exists only for accepted copies. The user may keep other files in
 * `accepted/`. `list` returns the paths in a directory, or undefined for a file, and is called once for each path.
 */
export function createAcceptedCopyCheck(
  runs: readonly Run[],
  list: (name: string) => readonly string[] | undefined,
): (name: string) => boolean {
  const names = [".gitignore", ".gitattributes", ...runs.map(({ id }) => id)];
  const own = new Set(names.map((name) => `${acceptedDirectory}/${name}`));
  const isCopy = memoizeByName((name): boolean => {
    if ([...listParents(name), name].some((each) => own.has(each))) return true;
    return list(name)?.every(isCopy) ?? false;
  });
  return (name) => isWithin(name, acceptedDirectory) && isCopy(name);
}
