import { spawnSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { MissingRequirementError } from "../harness/definition.ts";
import { runProgram } from "../harness/programs.ts";
import type { ModelCase } from "./cases.ts";

/**
 * Compiles the SPIN model checker's verifier for a model in `directory`, with its default partial-order reduction.
 * Returns a function that runs the verifier with a hash table for about `expectedStates`, and returns the number of
 * states that it stored.
 */
export function compileVerifier(
  { promelaFile, size }: ModelCase,
  directory: string,
): (expectedStates?: number) => number {
  // SPIN itself calls gcc, as its preprocessor.
  if (spawnSync("spin", ["-V"]).status !== 0 || spawnSync("gcc", ["--version"]).status !== 0) {
    throw new MissingRequirementError("no-spin");
  }
  copyFileSync(join(import.meta.dirname, promelaFile), join(directory, promelaFile));
  runProgram(["spin", `-DN=${size}`, "-a", promelaFile], directory);
  runProgram(["gcc", "-O2", "-w", "-DSAFETY", "-o", "pan", "pan.c"], directory);
  return (expectedStates) => {
    // On a small model, clearing the default table of 2^24 slots takes longer than the search.
    const table = expectedStates ? [`-w${Math.ceil(Math.log2(expectedStates)) + 1}`] : [];
    return parseStateCount(runProgram([join(directory, "pan"), "-n", ...table], directory));
  };
}

function parseStateCount(report: string): number {
  const states = /errors: 0\s+(\d+) states, stored/.exec(report)?.[1];
  if (states === undefined || /not completed|too small/.test(report)) {
    throw new Error(`SPIN did not verify the model:\n${report}`);
  }
  return Number(states);
}
