import path from "node:path";
import { resolveRealPath } from "../paths/real-path.ts";
import {
  createGitRunner,
  findRepository,
  groupFiles,
  isInWorkingTree,
  listResolvedPaths,
} from "./repositories.ts";

/**
 * Returns the project files that a checkout lacks because they are in a nested repository, by that repository's name
 * in the project. git commits only a pointer to such a repository, and fetches it only if it is a submodule.
 */
export function findFilesInClones(
  names: readonly string[],
  project: string,
): ReadonlyMap<string, readonly string[]> {
  const root = resolveRealPath(project);
  const findNested = (file: string) => {
    const top = findRepository(path.dirname(file));
    return top !== undefined && isInWorkingTree(top, root) ? top : undefined;
  };
  const findClone = (top: string | undefined): string | undefined =>
    top !== undefined && isSubmodule(top) ? findClone(findNested(top)) : top;
  const toName = (file: string) => path.relative(root, file);
  const files = names.flatMap((name) => listResolvedPaths(name, root).slice(-1));
  const lacking = new Map<string, readonly string[]>();
  for (const [top, members] of groupFiles(files, findNested)) {
    const clone = findClone(top);
    if (clone === undefined) continue;
    const tracked = listTrackedOutside(clone);
    const untracked = members.filter((file) => !tracked.has(file)).map(toName);
    if (untracked.length > 0)
      lacking.set(toName(clone), [...(lacking.get(toName(clone)) ?? []), ...untracked]);
  }
  return lacking;
}

function isSubmodule(top: string): boolean {
  const parent = findRepository(path.dirname(top));
  if (parent === undefined) return false;
  const query = ["config", "-z", "--file", ".gitmodules", "--get-regexp", "^submodule.*path$"];
  const entries = createGitRunner(parent)(query) ?? [];
  return entries.some((entry) => entry.endsWith(`\n${path.relative(parent, top)}`));
}

/** The enclosing repository goes on tracking the files that it had before their directory became a repository. */
function listTrackedOutside(top: string): ReadonlySet<string> {
  const parent = path.dirname(top);
  const git = createGitRunner(parent, ["--literal-pathspecs"]);
  const names = git(["ls-files", "-z", "--", path.basename(top)]) ?? [];
  return new Set(names.map((name) => path.join(parent, name)));
}
