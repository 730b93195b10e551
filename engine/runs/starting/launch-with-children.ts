import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import { Unavailable } from "../requirements.ts";
import { bubblewrapFile, bubblewrapProblem, hasBubblewrap, inBubblewrap } from "./bubblewrap.ts";
import type { Command, RunDirectories } from "./launch-types.ts";
import { programArguments, readsOf } from "./node.ts";
import type { Program } from "./program.ts";
import { underSystem } from "./system.ts";

/** Throws `Unavailable` unless this machine has the sandbox for a run that may start processes. */
export function checkChildProcesses(): void {
  const problem = bubblewrapProblem("child processes");
  if (problem === undefined) return;
  throw new Unavailable(
    `cannot start processes without bubblewrap (${problem}). On Linux, install bubblewrap 0.5 or newer and allow nested user namespaces`,
  );
}

/**
 * Returns the command that starts a run which may start processes. Node's permission model cannot follow them, so
 * bubblewrap is the only sandbox. Of the caller's `PATH`, the entries in hidden directories stay hidden. A trusted
 * run has no sandbox where bubblewrap does not work at all.
 */
export function launchWithChildren(
  run: Run,
  program: Program,
  place: RunDirectories,
): Command & { readonly sandbox: Sandbox } {
  const { scratch, directory, surroundings } = place;
  const { PATH: providedPath = "", ...provided } = surroundings.environment ?? {};
  const tools = providedPath.split(path.delimiter).filter(path.isAbsolute);
  const isNode = program.kind === "node";
  const executable = isNode ? process.execPath : program.file;
  const { file, args, environment } = underSystem(
    run,
    { kind: "executable", file: executable },
    place,
  );
  const allArguments = [...(isNode ? programArguments(program, place) : []), ...args];
  const profile = surroundings.isTrusted ? "child processes, no nested sandbox" : "child processes";
  const PATH = [linkPrograms(scratch), ...tools, environment["PATH"]].join(path.delimiter);
  const variables = { ...provided, TZ: surroundings.zone, ...environment, PATH };
  if (surroundings.isTrusted && !hasBubblewrap(profile)) {
    return { file, args: allArguments, environment: variables, sandbox: "none" };
  }
  const wrapped = inBubblewrap(profile, [file, ...allArguments], {
    readable: isNode ? [...readsOf(program, place), ...[program.module ?? []].flat()] : [],
    writable: [scratch, ...Object.values(provided).filter(path.isAbsolute)],
    tools: [...tools, ...[path.dirname(executable)].filter(path.isAbsolute)],
    directory,
  });
  return { ...wrapped, environment: variables, sandbox: "bubblewrap" };
}

/** Creates a directory with links to the `node` and `bwrap` that start the run, and returns it. */
function linkPrograms(scratch: string): string {
  const bin = path.join(scratch, "bin");
  mkdirSync(bin);
  symlinkSync(process.execPath, path.join(bin, "node"));
  const bwrap = bubblewrapFile();
  if (path.isAbsolute(bwrap)) symlinkSync(bwrap, path.join(bin, "bwrap"));
  return bin;
}
