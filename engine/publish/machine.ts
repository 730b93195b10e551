import os from "node:os";
import { git } from "../git/git.ts";

/** Returns the facts about this machine that can change a result or its speed. */
export function describeMachine() {
  return {
    system: os.type(),
    release: os.release(),
    architecture: os.arch(),
    processor: os.cpus()[0]?.model.trim() ?? "unknown",
    processors: os.availableParallelism(),
    memoryBytes: os.totalmem(),
  };
}

/** Returns the checked-out commit, or `null` without git or a history. */
export function getCommit(): { readonly sha: string; readonly clean: boolean } | null {
  try {
    const sha = git("rev-parse", "HEAD").toString().trim();
    return { sha, clean: git("status", "--porcelain").length === 0 };
  } catch {
    return null;
  }
}
