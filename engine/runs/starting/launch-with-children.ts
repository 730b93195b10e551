import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { Unavailable } from "../requirements.ts";
import { bubblewrapFile, bubblewrapProblem, inBubblewrap } from "./bubblewrap.ts";
import type { Command, RunDirectories } from "./launch.ts";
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
 * bubblewrap is the only sandbox. Of the caller's `PATH`, the entries in hidden directories stay hidden.
 */
export function launchWithChildren(run: Run, program: Program, place: RunDirectories): Command {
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
  const command = [file, ...(isNode ? programArguments(program, place) : []), ...args];
  const wrapped = inBubblewrap("child processes", command, {
    readable: isNode ? [...readsOf(program, place), ...[program.module ?? []].flat()] : [],
    writable: [scratch, ...Object.values(provided).filter(path.isAbsolute)],
    tools: [...tools, ...[path.dirname(executable)].filter(path.isAbsolute)],
    directory,
  });
  const PATH = [linkPrograms(scratch), ...tools, environment["PATH"]].join(path.delimiter);
  return { ...wrapped, environment: { ...provided, TZ: surroundings.zone, ...environment, PATH } };
}

/** Creates a directory with links to the `node` and `bwrap` that start the run, and returns it. */
function linkPrograms(scratch: string): string {
  const bin = path.join(scratch, "bin");
  mkdirSync(bin);
  symlinkSync(process.execPath, path.join(bin, "node"));
  symlinkSync(bubblewrapFile(), path.join(bin, "bwrap"));
  return bin;
}
