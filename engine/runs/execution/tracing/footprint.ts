import { isWithin } from "../../../paths/globs.ts";
import { inRoot } from "../../../project.ts";
import { isNeverInput } from "../../inputs/project-view.ts";
import { findGitDirectory } from "../git-directory.ts";
import { hasBubblewrap } from "../sandbox/bubblewrap.ts";
import { type Accesses, listNoticedRepositories, looksForGit } from "./accesses.ts";
import type { Access } from "./parse-trace.ts";

// The files that an execution depended on besides its inputs. They are local to one machine, and decide only whether
// a cached result is reused.

/** The file accesses of a command (undefined without a tracer), and the libraries that its workspace showed. */
export type TracedAccesses = {
  readonly accesses: Accesses | undefined;
  readonly readOnly: readonly string[];
};

/** Each path has a one-letter prefix: `c` if its content mattered, `e` if only its existence did, `t` for a tree. */
export type Footprint = {
  /** Libraries, programs, system files and git's state, by absolute path. */
  readonly machine: readonly string[];
  /** Directories of the project that were listed, and paths in it that were not found. */
  readonly project: readonly string[];
};

/**
 * Returns the footprint of some executions of one run. Returns undefined if one of them may have depended on something
 * that no footprint can show: it has no trace, or it could reach the network and tried to.
 */
export function createFootprint(
  traces: readonly (TracedAccesses | undefined)[],
): Footprint | undefined {
  const footprints: Footprint[] = [];
  for (const { accesses, readOnly = [] } of traces.map(
    (each): Partial<TracedAccesses> => each ?? {},
  )) {
    if (accesses === undefined || (accesses.usedNetwork && !hasBubblewrap())) return undefined;
    footprints.push(getTracedFootprint(accesses, readOnly));
  }
  const merge = (part: keyof Footprint) =>
    [...new Set(footprints.flatMap((each) => each[part]))].sort();
  return { machine: merge("machine"), project: merge("project") };
}

/** Returns the paths that change with the repository's tags, branches and index, or with its creation. */
function listGitPaths(): readonly string[] {
  const state = [...(findGitDirectory()?.state.values() ?? [])];
  return [`e${inRoot(".git")}`, ...state.map((file) => `t${file}`)];
}

function getTracedFootprint(accesses: Accesses, readOnly: readonly string[]): Footprint {
  const prefix = ({ uses }: Access) => (uses.has("read") || uses.has("list") ? "c" : "e");
  const machine = [...accesses.machine].map(([file, access]) => prefix(access) + file);
  if (looksForGit(accesses)) machine.push(...listGitPaths());
  for (const { state } of listNoticedRepositories(accesses))
    machine.push(...[...state.values()].map((file) => `t${file}`));
  const project: string[] = [];
  for (const [name, access] of accesses.project) {
    if (isNeverInput(name)) continue;
    if (readOnly.some((each) => isWithin(name, each))) machine.push(prefix(access) + inRoot(name));
    else if (access.uses.has("list")) project.push(`c${name}`);
    else if (access.first === "absent") project.push(`e${name}`);
  }
  return { machine, project };
}
