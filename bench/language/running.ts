import { readFileSync } from "node:fs";
import { compile } from "../../solver/bosatsu/compile.ts";
import { type Evaluation, evaluate } from "../../solver/bosatsu/evaluate/evaluate.ts";
import { neededBy } from "../../solver/bosatsu/evaluate/needed.ts";
import { predefExternals } from "../../solver/bosatsu/evaluate/predef.ts";
import { type Found, type Part, paired } from "../harness/part.ts";
import { geometricMean } from "../harness/statistics.ts";
import { inTurns } from "../harness/timing.ts";
import * as byHand from "./by-hand.ts";

const packageName = "Bench/Programs";

type Program = {
  /** In `programs.bosatsu`. */
  readonly name: string;
  readonly size: number;
  readonly byHand: (size: number) => number;
};

const programs: readonly Program[] = [
  { name: "fib", size: 22, byHand: byHand.fib },
  { name: "sorted", size: 5000, byHand: byHand.sorted },
  { name: "counted", size: 5000, byHand: byHand.counted },
  { name: "filled", size: 3000, byHand: byHand.filled },
  { name: "pairs", size: 3000, byHand: byHand.pairs },
  { name: "characters", size: 10_000, byHand: byHand.characters },
];

/** Programs in Bosatsu, run as closures, beside the same algorithms as a programmer writes them. */
export const runningPart: Part = {
  name: "running",
  figures: [
    {
      id: "language/programs",
      title: {
        en: "six Bosatsu programs (recursion, sorting, maps, strings), geometric mean",
        ja: "六つのプログラム（再帰、整列、表、文字列）の幾何平均",
      },
      unit: "ms",
      better: "less",
      reference: {
        en: "the same programs in TypeScript",
        ja: "同じものを TypeScript で手書き",
      },
      target: { of: "ratio", limit: 6 },
    },
  ],
  measure(rounds): Found {
    const evaluation = evaluated();
    const times = programs.map((program) =>
      inTurns([calling(program, evaluation), () => program.byHand(program.size)], rounds),
    );
    const [bosatsu, hand] = [0, 1].map((way) =>
      Array.from({ length: rounds }, (_, round) =>
        geometricMean(times.map((ways) => ways[way]?.[round] ?? Number.NaN)),
      ),
    );
    return { figures: { "language/programs": paired(bosatsu, hand) } };
  },
};

/** Compiles the programs and makes them callable. */
function evaluated(): Evaluation {
  const text = readFileSync(new URL("programs.bosatsu", import.meta.url), "utf8");
  const { packages, failed, problems } = compile([{ path: "programs.bosatsu", text }]);
  if (failed) throw new Error(`the programs: ${problems.map(({ code }) => code).join()}`);
  const needed = neededBy(packages, packageName);
  return evaluate(
    needed,
    predefExternals(() => {}),
  );
}

/** Throws when the program does not answer what the hand-written one does. */
function calling({ name, size, byHand: hand }: Program, evaluation: Evaluation): () => unknown {
  const answer = hand(size);
  return () => {
    const fn = evaluation.value(packageName, name);
    if (typeof fn !== "function") throw new Error(`${name} is no function`);
    const found = evaluation.call(fn, size);
    if (found !== answer) throw new Error(`${name}(${size}) gave ${String(found)}, not ${answer}`);
  };
}
