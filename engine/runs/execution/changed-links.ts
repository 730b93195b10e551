import { lstatSync, readlinkSync } from "node:fs";
import path from "node:path";
import { getRunPolicy } from "@receipts/formats/engine/run-policy.ts";
import { findTrackedFiles } from "../../git/tracked-files.ts";
import { isCovered } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { root } from "../../project.ts";
import type { Workspace } from "./workspace.ts";

/** Throws if the command gave another target to a link that git tracks. A link is no output, so it would stay stale. */
export function checkTrackedLinks({ run, copy, links }: Workspace): void {
  if (!getRunPolicy(run).updatesTrackedCopies) return;
  for (const [name, target] of links) {
    const file = path.join(copy, name);
    if (!lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()) continue;
    const current = readlinkSync(file);
    // An absolute target depends on the sandbox.
    if (path.isAbsolute(current) || isCovered(name, run.temporary ?? [])) continue;
    if (path.resolve(path.dirname(file), current) === path.resolve(copy, target)) continue;
    if (findTrackedFiles([path.join(resolveRealPath(root), name)]).size === 0) continue;
    throw new Error(
      `points the link ${name} to ${current}, but receipts does not update links. Change the link in your project, and try again.`,
    );
  }
}
