import fc from "fast-check";
import { afterEach, beforeEach, type RunnerTask, TestRunner } from "vitest";
import { z } from "zod";
import { readTrials, writeTrial } from "./trials.ts";

// A Vitest setup file. After a test passes, it runs the test again with each mutant that the test
// reaches and no earlier test has killed, all in the same process.

/** Every mutant sees the same random cases, and failures are not shrunk. */
fc.configureGlobal({ seed: 1986, endOnFailure: true });

const { MUTATION_TRIALS: trials, MUTATION_COUNT: count } = z
  .object({ MUTATION_TRIALS: z.string(), MUTATION_COUNT: z.coerce.number() })
  .parse(process.env);

const skipped = z.array(z.string()).parse(JSON.parse(process.env["MUTATION_SKIPPED"] ?? "[]"));

const none = -1;
let active = none;
let reached = new Uint8Array(count);

/** How long loops run: the longest one, and all together. */
type Turns = { longest: number; all: number };

let turns: Turns = { longest: 0, all: 0 };
let turnsMax: Readonly<Turns> | undefined;

Object.assign(globalThis, {
  __mutation: {
    on(number: number): boolean {
      reached[number] = 1;
      return number === active;
    },
    tick(of: number): void {
      turns.all += 1;
      if (of > turns.longest) turns.longest = of;
      if (isEndless()) throw new Error("the mutant timed out");
    },
  },
});

function isEndless(): boolean {
  return turnsMax !== undefined && (turns.longest > turnsMax.longest || turns.all > turnsMax.all);
}

const noticed = new Set(
  readTrials(trials).flatMap((trial) => (trial.kind === "noticed" ? [trial.number] : [])),
);

beforeEach(({ task, skip }) => {
  reached = new Uint8Array(count);
  turns = { longest: 0, all: 0 };
  const titles = titlesOf(task).filter((title) => skipped.includes(title));
  if (titles.length === 0) return;
  writeTrial(trials, { kind: "skipped", titles });
  skip();
});

function titlesOf({ name, suite }: RunnerTask): readonly string[] {
  return [name, ...(suite === undefined ? [] : titlesOf(suite))];
}

afterEach(async ({ task }) => {
  const isFailed = (task.result?.errors ?? []).length > 0;
  if (isFailed) return;
  const numbers = [...reached.keys()].filter((number) => reached[number] === 1);
  writeTrial(trials, { kind: "reached", numbers });
  const run = TestRunner.getTestFn(task);
  const test = `${task.file.name}: ${task.name}`;
  // Ten times as many turns, and some for tests that have few.
  const most = { longest: turns.longest * 10 + 1_000, all: turns.all * 10 + 10_000 };
  for (const number of numbers) {
    if (noticed.has(number)) continue;
    active = number;
    turns = { longest: 0, all: 0 };
    turnsMax = most;
    const isNoticed = await fails(run);
    const how = isEndless() ? "timed out" : "killed";
    active = none;
    turnsMax = undefined;
    if (!isNoticed) continue;
    noticed.add(number);
    writeTrial(trials, { kind: "noticed", number, how, test });
    // A test that fails from now on, with or without a fault, would notice anything.
    if (await fails(run)) throw new Error(`mutant ${number} survives the test: ${test}`);
  }
});

async function fails(run: () => unknown): Promise<boolean> {
  try {
    await run();
    return false;
  } catch {
    return true;
  }
}
