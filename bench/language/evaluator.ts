import { readFileSync } from "node:fs";
import { compile } from "../../solver/bosatsu/compile.ts";
import { type Evaluation, evaluate } from "../../solver/bosatsu/evaluate/evaluate.ts";
import { createPredefExternals } from "../../solver/bosatsu/evaluate/predef.ts";
import { collectTransitiveImports } from "../../solver/bosatsu/evaluate/transitive-imports.ts";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { geometricMean } from "../harness/statistics.ts";
import { timeAlternating } from "../harness/timing.ts";
import * as byHand from "./baselines.ts";

const packageName = "Bench/Programs";

type Program = {
  /** The function's name in `programs.bosatsu`. */
  readonly name: string;
  readonly size: number;
  readonly handWritten: (size: number) => number;
};

const programs: readonly Program[] = [
  { name: "fib", size: 22, handWritten: byHand.fib },
  { name: "sorted", size: 5000, handWritten: byHand.sortNumbers },
  { name: "counted", size: 5000, handWritten: byHand.countWords },
  { name: "filled", size: 3000, handWritten: byHand.fillTree },
  { name: "pairs", size: 3000, handWritten: byHand.parsePairs },
  { name: "characters", size: 10_000, handWritten: byHand.countCharacters },
];

/**
 * Measures Bosatsu programs, which the evaluator compiles to closures, against the same algorithms in hand-written
 * TypeScript.
 */
export const evaluatorBenchmark: BenchmarkDefinition = {
  name: "running",
  figures: [
    {
      id: "language/programs",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 6 },
    },
  ],
  measure(rounds): Measurements {
    const evaluation = loadPrograms();
    const times = programs.map((program) =>
      timeAlternating(
        [createCallTask(program, evaluation), () => program.handWritten(program.size)],
        rounds,
      ),
    );
    const [bosatsuTimes, handWrittenTimes] = [0, 1].map((taskIndex) =>
      Array.from({ length: rounds }, (_, round) =>
        geometricMean(times.map((timings) => timings[taskIndex]?.[round] ?? Number.NaN)),
      ),
    );
    return { figures: { "language/programs": pairSamples(bosatsuTimes, handWrittenTimes) } };
  },
};

/** Compiles the programs and makes them callable. */
function loadPrograms(): Evaluation {
  const text = readFileSync(new URL("programs.bosatsu", import.meta.url), "utf8");
  const { packages, failed, problems } = compile([{ path: "programs.bosatsu", text }]);
  if (failed) throw new Error(`the programs: ${problems.map(({ code }) => code).join()}`);
  const requiredPackages = collectTransitiveImports(packages, packageName);
  return evaluate(
    requiredPackages,
    createPredefExternals(() => {}),
  );
}

/** Creates a task that calls the program. The task throws if the result differs from the hand-written version's. */
function createCallTask(
  { name, size, handWritten }: Program,
  evaluation: Evaluation,
): () => unknown {
  const expected = handWritten(size);
  return () => {
    const fn = evaluation.value(packageName, name);
    if (typeof fn !== "function") throw new Error(`${name} is no function`);
    const actual = evaluation.call(fn, size);
    if (actual !== expected)
      throw new Error(`${name}(${size}) gave ${String(actual)}, not ${expected}`);
  };
}
