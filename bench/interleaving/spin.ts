import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MissingRequirementError } from "../harness/definition.ts";
import type { ModelCase } from "./cases.ts";

/**
 * Compiles the SPIN model checker's verifier for a model, without partial-order reduction and with the default hash
 * table size. Then calls `callback` with a function that runs the verifier and returns the number of states it stored.
 */
export async function withSpin<Result>(
  { promelaFile, size }: ModelCase,
  callback: (verify: () => number) => Promise<Result>,
): Promise<Result> {
  // SPIN itself calls gcc, as its preprocessor.
  if (spawnSync("spin", ["-V"]).status !== 0 || spawnSync("gcc", ["--version"]).status !== 0) {
    throw new MissingRequirementError("no-spin");
  }
  const cwd = mkdtempSync(join(tmpdir(), "receipts-spin-"));
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, { cwd, encoding: "utf8" });
  try {
    copyFileSync(join(import.meta.dirname, promelaFile), join(cwd, promelaFile));
    run("spin", `-DN=${size}`, "-a", promelaFile);
    run("gcc", "-O2", "-w", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c");
    return await callback(() => parseStateCount(run(join(cwd, "pan"), "-n")));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function parseStateCount(report: string): number {
  const states = /errors: 0\s+(\d+) states, stored/.exec(report)?.[1];
  if (states === undefined || /not completed|too small/.test(report)) {
    throw new Error(`SPIN did not verify the model:\n${report}`);
  }
  return Number(states);
}
