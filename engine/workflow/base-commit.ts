import { git } from "../git/git.ts";
import type { PullRequest } from "./event.ts";

/**
 * Returns the base of a pull request, and fetches it if the checkout is shallow. Throws git's error if that fails. A
 * workflow checks out a merge commit, whose first parent is the base. The event's base may be older, so that changes of
 * others would be attributed to the pull request.
 */
export function findBaseCommit({ headCommit, baseBranch }: PullRequest): string {
  const [first, second] = readHeadParents();
  if (first !== undefined && second === headCommit) {
    if (!hasCommit(first)) git("fetch", "--quiet", "--no-tags", "--depth=1", "origin", first);
    return first;
  }
  // The branch itself was checked out, so it is compared with its merge base.
  const isShallow = git("rev-parse", "--is-shallow-repository").toString().trim() === "true";
  const depth = isShallow ? ["--unshallow"] : [];
  git("fetch", "--quiet", "--no-tags", ...depth, "origin", `refs/heads/${baseBranch}`);
  return git("merge-base", "FETCH_HEAD", "HEAD").toString().trim();
}

/** Reads HEAD's parents from the commit object, because `HEAD^` does not resolve in a shallow checkout. */
function readHeadParents(): readonly string[] {
  const [header = ""] = git("cat-file", "commit", "HEAD").toString().split("\n\n");
  return [...header.matchAll(/^parent ([0-9a-f]+)$/gm)].map(([, parent]) => parent ?? "");
}

function hasCommit(commit: string): boolean {
  try {
    git("cat-file", "-e", `${commit}^{commit}`);
    return true;
  } catch {
    return false;
  }
}
