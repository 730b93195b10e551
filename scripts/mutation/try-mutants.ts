import fc from "fast-check";
import { afterEach, beforeEach, type RunnerTask, TestRunner } from "vitest";
import { z } from "zod";
import { readTrials, writeTrial } from "./trials.ts";

// A Vitest setup file. After a test passes, this file reruns it in the same process, once for each mutant that the
// test covers and that no earlier test has killed.

/**
 * Uses a fixed seed, so that every mutant is tested with the same random cases, and disables the shrinking of
 * failures.
 */
fc.configureGlobal({ seed: 1986, endOnFailure: true });

const { MUTATION_TRIALS: trialLogPath, MUTATION_COUNT: mutantCount } = z
  .object({ MUTATION_TRIALS: z.string(), MUTATION_COUNT: z.coerce.number() })
  .parse(process.env);

const skippedTitles = z
  .array(z.string())
  .parse(JSON.parse(process.env["MUTATION_SKIPPED"] ?? "[]"));

const noMutant = -1;
let activeMutant = noMutant;
let coveredMutants = new Uint8Array(mutantCount);

/** Loop iteration counts: the longest single loop, and the total. */
type IterationCounts = { longest: number; total: number };

let iterations: IterationCounts = { longest: 0, total: 0 };
let iterationsMax: Readonly<IterationCounts> | undefined;

Object.assign(globalThis, {
  __mutation: {
    on(number: number): boolean {
      coveredMutants[number] = 1;
      return number === activeMutant;
    },
    tick(iteration: number): void {
      iterations.total += 1;
      if (iteration > iterations.longest) iterations.longest = iteration;
      if (hasTimedOut()) throw new Error("the mutant timed out");
    },
  },
});

function hasTimedOut(): boolean {
  return (
    iterationsMax !== undefined &&
    (iterations.longest > iterationsMax.longest || iterations.total > iterationsMax.total)
  );
}

const detectedMutants = new Set(
  readTrials(trialLogPath).flatMap((trial) => (trial.kind === "detected" ? [trial.number] : [])),
);

beforeEach(({ task, skip }) => {
  coveredMutants = new Uint8Array(mutantCount);
  iterations = { longest: 0, total: 0 };
  const titles = getTitlePath(task).filter((title) => skippedTitles.includes(title));
  if (titles.length === 0) return;
  writeTrial(trialLogPath, { kind: "skipped", titles });
  skip();
});

function getTitlePath({ name, suite }: RunnerTask): readonly string[] {
  return [name, ...(suite === undefined ? [] : getTitlePath(suite))];
}

afterEach(async ({ task }) => {
  const isFailed = (task.result?.errors ?? []).length > 0;
  if (isFailed) return;
  const numbers = [...coveredMutants.keys()].filter((number) => coveredMutants[number] === 1);
  writeTrial(trialLogPath, { kind: "covered", numbers });
  const run = TestRunner.getTestFn(task);
  const test = `${task.file.name}: ${task.name}`;
  // Allow ten times as many iterations, plus a margin for tests that have few.
  const limits = {
    longest: iterations.longest * 10 + 1_000,
    total: iterations.total * 10 + 10_000,
  };
  for (const number of numbers) {
    if (detectedMutants.has(number)) continue;
    activeMutant = number;
    iterations = { longest: 0, total: 0 };
    iterationsMax = limits;
    const isDetected = await throwsError(run);
    const how = hasTimedOut() ? "timed out" : "killed";
    activeMutant = noMutant;
    iterationsMax = undefined;
    if (!isDetected) continue;
    detectedMutants.add(number);
    writeTrial(trialLogPath, { kind: "detected", number, how, test });
    // Fail here if the test still fails with no mutant active, because it would then appear to detect every mutant.
    if (await throwsError(run)) throw new Error(`mutant ${number} survives the test: ${test}`);
  }
});

async function throwsError(run: () => unknown): Promise<boolean> {
  try {
    await run();
    return false;
  } catch {
    return true;
  }
}
