import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MissingRequirementError } from "../harness/definition.ts";
import type { ModelCase } from "./cases.ts";

/**
 * Compiles SPIN's verifier for a case, without partial order reduction and with its default hash table, and
 * passes `work` a function that runs it and returns its number of states.
 */
export async function withSpin<Result>(
  { promela, size }: ModelCase,
  work: (verify: () => number) => Promise<Result>,
): Promise<Result> {
  // SPIN itself calls gcc, as its preprocessor.
  if (spawnSync("spin", ["-V"]).status !== 0 || spawnSync("gcc", ["--version"]).status !== 0) {
    throw new MissingRequirementError("no-spin");
  }
  const cwd = mkdtempSync(join(tmpdir(), "receipts-spin-"));
  const run = (program: string, ...args: readonly string[]) =>
    execFileSync(program, args, { cwd, encoding: "utf8" });
  try {
    copyFileSync(join(import.meta.dirname, promela), join(cwd, promela));
    run("spin", `-DN=${size}`, "-a", promela);
    run("gcc", "-O2", "-w", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c");
    return await work(() => parseStateCount(run(join(cwd, "pan"), "-n")));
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
