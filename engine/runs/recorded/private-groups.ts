import { listParents } from "../../paths/globs.ts";
import { findGitIgnored } from "../../privacy/git-ignored.ts";
import { root } from "../../project.ts";

/**
 * Returns those of the `others` that a machine has if it has the file `name`. A clone has the files that git does not
 * ignore. Each ignored directory, such as a build or a data set, arrives as a whole, and so do the remaining ignored files.
 */
export function listCompanions(name: string, others: readonly string[]): readonly string[] {
  const names = [name, ...others];
  // Git cannot tell that a missing path is a directory, so it is asked about a file in it.
  const listProbes = (file: string) => listParents(file).map((directory) => `${directory}/_`);
  const ignored = findGitIgnored([...new Set([...names, ...names.flatMap(listProbes)])], root);
  const getGroup = (file: string) =>
    ignored.has(file) && (listProbes(file).find((probe) => ignored.has(probe)) ?? ".");
  return others.filter((other) => getGroup(other) === getGroup(name));
}
