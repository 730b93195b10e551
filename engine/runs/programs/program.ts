import { accessSync, constants, statSync } from "node:fs";
import path from "node:path";

/** The program that a run's command names. */
export type Program = NodeProgram | Executable;

/** A program that Node executes. */
export type NodeProgram = {
  readonly kind: "node";
  /** The module to start. If omitted, the run's first argument names it. */
  readonly module?: string;
  /** Files and directories outside the workspace that it may read. */
  readonly reads: readonly string[];
};

type Executable = { readonly kind: "executable"; readonly file: string };

/** Finds Node, one of the run's own files (a name with a slash), or an executable on the search path. */
export function findProgram(name: string, searchPath = process.env["PATH"]): Program | undefined {
  if (name === "node") return { kind: "node", reads: [] };
  if (name.includes("/")) return { kind: "executable", file: name };
  const file = findExecutable(name, searchPath);
  return file === undefined ? undefined : { kind: "executable", file };
}

/** Finds an executable as a shell does: a name with a slash is a path, and any other is looked up on the search path. */
export function findExecutable(name: string, searchPath?: string): string | undefined {
  const candidates = name.includes("/")
    ? [name]
    : splitSearchPath(searchPath).map((directory) => path.join(directory, name));
  return candidates.find(isExecutable);
}

/** Returns the `PATH` that a run gets. It has each directory once, because `npx` repeats one and `npm run` does not. */
export function getRunSearchPath(): string {
  const directories = (process.env["PATH"] ?? "/usr/bin:/bin").split(path.delimiter);
  return [...new Set(directories)].join(path.delimiter);
}

/** Returns the absolute directories of a search path. */
export function splitSearchPath(searchPath = process.env["PATH"] ?? ""): readonly string[] {
  return searchPath.split(path.delimiter).filter(path.isAbsolute);
}

/** Returns the files outside a run's workspace that a provided program consists of. */
export function listProgramFiles(program: Program): readonly string[] {
  return program.kind === "node" ? [...program.reads, program.module ?? []].flat() : [];
}

function isExecutable(file: string): boolean {
  try {
    // Most directories on PATH lack the file, and an exception for each is slow.
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
