import { spawnSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { MissingRequirementError } from "../harness/definition.ts";
import { runProgram } from "../harness/programs.ts";
import type { ModelCase } from "./cases.ts";

/** The SPIN model checker's verifier for one model, with its default partial-order reduction. */
export type SpinVerifier = {
  readonly states: number;
  /** Runs the optimized verifier, with a hash table that is sized for the model. */
  readonly command: readonly string[];
  /** Generates, compiles and runs a verifier, as a user does after each edit of the model. */
  readonly compileAndRun: (optimization: Optimization) => void;
};

type Optimization = "-O0" | "-O2";

/** Compiles the verifier in `directory`, and runs it once. Throws unless it finds that every property holds. */
export function prepareVerifier({ promelaFile, size }: ModelCase, directory: string): SpinVerifier {
  // SPIN itself calls gcc, as its preprocessor.
  if (spawnSync("spin", ["-V"]).status !== 0 || spawnSync("gcc", ["--version"]).status !== 0) {
    throw new MissingRequirementError("no-spin");
  }
  copyFileSync(join(import.meta.dirname, promelaFile), join(directory, promelaFile));
  const compile = (optimization: Optimization): string => {
    const program = join(directory, `pan${optimization}`);
    runProgram(["spin", `-DN=${size}`, "-a", promelaFile], directory);
    runProgram(["gcc", optimization, "-w", "-DSAFETY", "-o", program, "pan.c"], directory);
    return program;
  };
  const optimized = compile("-O2");
  const states = parseStateCount(runProgram([optimized, "-n"], directory));
  // On a small model, clearing the default table of 2^24 slots takes longer than the search.
  const flags = ["-n", `-w${Math.ceil(Math.log2(states)) + 1}`];
  return {
    states,
    command: [optimized, ...flags],
    compileAndRun: (optimization) => {
      parseStateCount(runProgram([compile(optimization), ...flags], directory));
    },
  };
}

function parseStateCount(report: string): number {
  const states = /errors: 0\s+(\d+) states, stored/.exec(report)?.[1];
  if (states === undefined || /not completed|too small/.test(report)) {
    throw new Error(`SPIN did not verify the model:\n${report}`);
  }
  return Number(states);
}
