import path from "node:path";
import { createGitRunner, findRepository, type GitRunner, groupFiles } from "./repositories.ts";

/** `sparse`: tracked, but git does not expect it in the working tree. `unknown`: git cannot read the repository. */
type TrackingState = "tracked" | "sparse" | "unknown";

/** For more files, listing the whole index is faster than matching each, and no command line gets too long. */
const pathspecsMax = 100;

/** Returns the state of each file that git tracks or may track. Files are absolute paths without links. */
export function findTrackedFiles(files: readonly string[]): ReadonlyMap<string, TrackingState> {
  const states = new Map<string, TrackingState>();
  for (const [top, members] of groupFiles(files, (file) => findRepository(path.dirname(file)))) {
    const getName = (file: string) => path.relative(top, file);
    const tags = listTrackedNames(createGitRunner(top), members.map(getName));
    for (const file of members) {
      const tag = tags?.get(getName(file).normalize());
      if (tags === undefined) states.set(file, "unknown");
      else if (tag !== undefined) states.set(file, tag === "S" ? "sparse" : "tracked");
    }
  }
  return states;
}

/** Returns the tags of `git ls-files` by composed name, at least for the tracked files at or below some names. Returns undefined if git fails. */
export function listTrackedNames(git: GitRunner, names: readonly string[]) {
  const pathspecs = names.length > pathspecsMax ? [] : names;
  const lines = git(["--literal-pathspecs", "ls-files", "-z", "-t", "--", ...pathspecs]);
  // On macOS, git stores a name in composed form, whichever form the directory has.
  return lines && new Map(lines.map((line) => [line.slice(2).normalize(), line[0]]));
}

/**
 * Returns whether the last commit has a file's present content. It compares the content, because `git status` trusts
 * `--assume-unchanged`. Returns false if git cannot answer.
 */
export function isCommitted(file: string): boolean {
  const git = createGitRunner(path.dirname(file));
  const name = `./${path.basename(file)}`;
  const [committed] = git(["rev-parse", "--verify", "--quiet", `HEAD:${name}`]) ?? [];
  return committed !== undefined && committed === git(["hash-object", "--", name])?.[0];
}
