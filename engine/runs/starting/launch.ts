import path from "node:path";
import { mayStartProcesses } from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import type { OutputReader } from "../inputs/read-inputs.ts";
import type { Environment } from "../requirements.ts";
import { hasBubblewrap, inBubblewrap } from "./bubblewrap.ts";
import { launchWithChildren } from "./launch-with-children.ts";
import { readsOf, underPermissions } from "./node.ts";
import type { Program } from "./program.ts";
import { underSystem } from "./system.ts";

/** Everything about the machine that a result must not depend on. */
export type Surroundings = {
  readonly folderName: string;
  readonly zone: string;
  readonly locale: string;
  /** True for a second execution, which meets what a first one does not. */
  readonly isStrange: boolean;
  /** How to reach what the run requires, such as a server; nothing when left out. */
  readonly environment?: Environment;
  /** Whether a run with `child-processes` may execute without bubblewrap. */
  readonly isTrusted?: boolean;
  /** The folder that the materials' names are relative to; the project when left out. */
  readonly materialsFolder?: string;
  /** Provides the inputs that other runs write; they are in `materialsFolder` when it is left out. */
  readonly outputOf?: OutputReader;
};

/** Where a run goes on: `scratch` holds its files in `folder`, and in that is the command's `directory`. */
export type RunDirectories = {
  readonly scratch: string;
  readonly folder: string;
  readonly directory: string;
  readonly surroundings: Surroundings;
};

/** A command line and its environment. */
export type Command = {
  readonly file: string;
  readonly args: readonly string[];
  readonly environment: Environment;
};

/**
 * Returns the command that starts a run, and its sandbox. Its environment is an allow-list: nothing of the
 * caller's reaches a result.
 */
export function launchOf(
  run: Run,
  program: Program,
  place: RunDirectories,
): Command & { readonly sandbox: Sandbox } {
  if (mayStartProcesses(run)) return launchWithChildren(run, program, place);
  const { scratch, directory, surroundings } = place;
  const isNode = program.kind === "node";
  const command = isNode ? underPermissions(run, program, place) : underSystem(run, program, place);
  const environment = {
    ...surroundings.environment,
    TZ: surroundings.zone,
    LANG: surroundings.locale,
    LC_ALL: surroundings.locale,
    ...command.environment,
  };
  const profile = isNode && run.requires.length > 0 ? "node with a server" : program.kind;
  if (!hasBubblewrap(profile)) {
    return { ...command, environment, sandbox: isNode ? "node" : "none" };
  }
  // A server that was made for the run is reached by a socket in a folder, which its environment names.
  const sockets = Object.values(surroundings.environment ?? {}).filter(path.isAbsolute);
  const wrapped = inBubblewrap(profile, [command.file, ...command.args], {
    readable: isNode ? [...readsOf(program, place), ...[program.module ?? []].flat()] : [],
    writable: [scratch, ...sockets],
    directory,
  });
  return { ...wrapped, environment, sandbox: isNode ? "bubblewrap+node" : "bubblewrap" };
}
