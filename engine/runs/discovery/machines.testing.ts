import { execFileSync } from "node:child_process";
import { chmodSync } from "node:fs";
import { vi } from "vitest";
import { includesNightly } from "../../../tests/support/nightly.ts";
import { inRoot } from "../../project.ts";
import { hasBubblewrap } from "../execution/sandbox/bubblewrap.ts";
import { findWorkingTracer } from "../execution/tracing/strace.ts";
import { newProject, write } from "./project.testing.ts";

export type Machine = {
  readonly name: string;
  readonly tracer: boolean;
  readonly sandbox: boolean;
};

const [canTrace, canSandbox] = [findWorkingTracer() !== undefined, hasBubblewrap()];

/** The combinations of strace and bubblewrap that this machine can stand in for. */
export const allMachines: readonly Machine[] = [
  { name: "strace and bubblewrap", tracer: true, sandbox: true },
  { name: "strace only", tracer: true, sandbox: false },
  { name: "bubblewrap only", tracer: false, sandbox: true },
  { name: "neither", tracer: false, sandbox: false },
].filter(({ tracer, sandbox }) => (canTrace || !tracer) && (canSandbox || !sandbox));

/** The machines with both tools or none. */
export const usualMachines = allMachines.filter(({ tracer, sandbox }) => tracer === sandbox);

/** The usual machines, and the others as nightly variants. */
export const machines = includesNightly ? allMachines : usualMachines;

/** For a case in which the tools play no part of their own: the first machine, and the other usual one nightly. */
export const anyMachine = includesNightly ? usualMachines : usualMachines.slice(0, 1);

/** Like `newProject`, and turns off the tools that a machine lacks. */
export function newProjectOn({ tracer, sandbox }: Machine, files: Record<string, string>): void {
  newProject(files);
  if (!tracer) vi.stubEnv("RECEIPTS_TRACE", "0");
  if (!sandbox) installProgram("bwrap", "exit 1");
}

/** Puts a shell script on `PATH`, outside the project. */
export function installProgram(name: string, script: string): void {
  write(`../bin/${name}`, `#!/bin/sh\n${script}\n`);
  chmodSync(inRoot("../bin", name), 0o755);
  vi.stubEnv("PATH", `${inRoot("../bin")}:${process.env["PATH"]}`);
}

/** Runs a shell script in the project itself, as its author would, and returns its output. */
export function runInProject(script: string): string {
  const git = 'git() { command git -c user.name=a -c user.email=a@example.org "$@"; }';
  return execFileSync("sh", ["-ec", `${git}\n${script}`], {
    cwd: inRoot(),
    stdio: "pipe",
  }).toString();
}
