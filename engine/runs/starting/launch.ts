import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import type { OutputReader } from "../inputs/read-inputs.ts";
import type { Environment } from "../requirements.ts";
import { hasBubblewrap, inBubblewrap } from "./bubblewrap.ts";
import { systemLocale } from "./locales.ts";
import { readsOf, underPermissions } from "./node.ts";
import type { Executable, Program } from "./program.ts";

/** Everything about the machine that a result must not depend on. */
export type Surroundings = {
  readonly folderName: string;
  readonly zone: string;
  readonly locale: string;
  /** True for a second execution, which meets what a first one does not. */
  readonly isStrange: boolean;
  /** How to reach what the run requires, such as a server; nothing when left out. */
  readonly environment?: Environment;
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

function underSystem(run: Run, { file }: Executable, place: RunDirectories): Command {
  const { scratch, directory, surroundings } = place;
  const own = file.includes("/") && !path.isAbsolute(file) ? path.join(directory, file) : file;
  const args = run.command.slice(1);
  const locale = systemLocale(surroundings.isStrange);
  const environment = {
    PATH: process.env["PATH"] ?? "/usr/bin:/bin",
    HOME: path.join(scratch, "home"),
    LANG: locale,
    LC_ALL: locale,
    // Python leaves compiled copies of modules beside them, which nobody declares.
    PYTHONDONTWRITEBYTECODE: "1",
  };
  return { file: own, args, environment };
}
