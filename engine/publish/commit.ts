import { execFileSync } from "node:child_process";

/** Returns the commit that is checked out in a directory, or `null` without git or a history. */
export function getCommit(cwd = "."): { readonly sha: string; readonly clean: boolean } | null {
  const git = (...args: string[]) =>
    execFileSync("git", args, { cwd, stdio: "pipe", maxBuffer: Infinity }).toString();
  try {
    return { sha: git("rev-parse", "HEAD").trim(), clean: git("status", "--porcelain") === "" };
  } catch {
    return null;
  }
}
