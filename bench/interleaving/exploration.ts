import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { bundleCommand, runProgram } from "../harness/programs.ts";
import { median } from "../harness/statistics.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import {
  createCounterCase,
  createOutboxCase,
  createWithdrawalsCase,
  type ModelCase,
} from "./cases.ts";
import { prepareVerifier, type SpinVerifier } from "./spin.ts";

const comparison = { better: "less", target: null } as const;

const casesById = {
  "interleaving/outbox-5": () => createOutboxCase(5),
  "interleaving/outbox-6": () => createOutboxCase(6),
  "interleaving/counter-7": () => createCounterCase(7),
  "interleaving/withdrawals": () => createWithdrawalsCase(9),
};

/** At the default bound, the larger models end undecided. The titles name this flag. */
const boundFlag = ["--bound", "100000000"];

/**
 * Measures `yichus interleave` from its start to its exit, beside the SPIN model checker on the same model in Promela.
 * Each model has three baselines: the time of SPIN's verifier, that time with its compilation, and its peak memory.
 */
export const explorationBenchmark: BenchmarkDefinition = {
  name: "exploring",
  slow: true,
  roundsMax: 3,
  figures: Object.keys(casesById).flatMap((id) => [
    { id, unit: "ms", ...comparison },
    { id: `${id}-compile`, unit: "ms", ...comparison },
    { id: `${id}-memory`, unit: "MB", ...comparison },
  ]),
  curves: [{ id: "interleaving/counter", unit: "ms" }],
  async measure(rounds): Promise<Measurements> {
    const bundle = await bundleCommand("yichus");
    const figures: Record<string, readonly Sample[]> = {};
    for (const [id, createCase] of Object.entries(casesById)) {
      await withTemporaryDirectory(async (directory) => {
        const checkers = prepareCheckers(createCase(), bundle, directory);
        const { verifying, compiling } = await timeWithCompilation(checkers, rounds);
        figures[id] = verifying;
        figures[`${id}-compile`] = compiling;
        figures[`${id}-memory`] = measureMemory(checkers, rounds);
      });
    }
    const counterSamples = new Map<number, readonly Sample[]>();
    for (const size of [4, 5, 6]) {
      const [yichusTimes, spinTimes] = await withTemporaryDirectory((directory) => {
        const checkers = prepareCheckers(createCounterCase(size), bundle, directory);
        return timeAlternatingWallClock(listSearches(checkers), rounds);
      });
      counterSamples.set(size, pairSamples(yichusTimes, spinTimes));
    }
    counterSamples.set(7, figures["interleaving/counter-7"] ?? []);
    return {
      figures,
      curves: {
        "interleaving/counter": (["value", "reference"] as const).map((field) =>
          [...counterSamples].map(([size, samples]) => ({
            at: size,
            values: samples.map((sample) => sample[field]),
          })),
        ),
      },
    };
  },
};

/** Both programs, ready to check the model in `directory`. */
type Checkers = {
  readonly yichusCommand: readonly string[];
  readonly spin: SpinVerifier;
  readonly directory: string;
};

/** Runs each program once, which also fills Node's compile cache. Throws unless both find that every property holds. */
function prepareCheckers(modelCase: ModelCase, bundle: string, directory: string): Checkers {
  const spin = prepareVerifier(modelCase, directory);
  for (const { path, text } of modelCase.sources) writeFileSync(join(directory, path), text);
  writeFileSync(join(directory, "scenario.json"), modelCase.scenario);
  const args = ["interleave", ".", "--scenario", "scenario.json", ...boundFlag];
  const yichusCommand = [process.execPath, bundle, ...args];
  const resultJson = runProgram([...yichusCommand, "--format", "json"], directory);
  checkExploration(modelCase, resultJson, spin.states);
  return { yichusCommand, spin, directory };
}

/** Throws if the count of interleavings or the number of states shows that the two models differ. */
function checkExploration(modelCase: ModelCase, resultJson: string, spinStates: number): void {
  const { states, interleavings } = decodeInterleaving(resultJson).explored ?? {};
  const expected = modelCase.interleavings;
  if (expected !== undefined && String(interleavings) !== String(expected))
    throw new Error(`${modelCase.promelaFile}: ${interleavings} interleavings`);
  if (modelCase.hasSameStates && states !== spinStates)
    throw new Error(`${modelCase.promelaFile}: ${states} states, ${spinStates} in SPIN`);
}

/** Times both programs. Optimizing a small model's verifier costs more than it saves, so SPIN gets the faster total. */
async function timeWithCompilation(checkers: Checkers, rounds: number) {
  const { compileAndRun } = checkers.spin;
  const [yichusTimes, verifierTimes, ...totals] = await timeAlternatingWallClock(
    [...listSearches(checkers), () => compileAndRun("-O0"), () => compileAndRun("-O2")],
    rounds,
  );
  const [fastest] = totals.toSorted((one, other) => median(one) - median(other));
  return {
    verifying: pairSamples(yichusTimes, verifierTimes),
    compiling: pairSamples(yichusTimes, fastest),
  };
}

function listSearches({ yichusCommand, spin, directory }: Checkers): readonly (() => unknown)[] {
  return [yichusCommand, spin.command].map((command) => () => runProgram(command, directory));
}

/** Measures peak resident memory in megabytes. It uses GNU time, because the verifier is no Node program. */
function measureMemory(
  { yichusCommand, spin, directory }: Checkers,
  rounds: number,
): readonly Sample[] {
  const report = join(directory, "peak.txt");
  const measure = (command: readonly string[]): number => {
    runProgram(["time", "--format=%M", `--output=${report}`, ...command], directory);
    return (Number(readFileSync(report, "utf8")) * 1024) / 1e6;
  };
  return Array.from({ length: rounds }, () => ({
    value: measure(yichusCommand),
    reference: measure(spin.command),
  }));
}
