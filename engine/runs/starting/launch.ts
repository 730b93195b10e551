import path from "node:path";
import { mayStartProcesses } from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import { hasBubblewrap, inBubblewrap } from "./bubblewrap.ts";
import type { Command, RunDirectories } from "./launch-types.ts";
import { launchWithChildren } from "./launch-with-children.ts";
import { readsOf, underPermissions } from "./node.ts";
import type { Program } from "./program.ts";
import { underSystem } from "./system.ts";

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
