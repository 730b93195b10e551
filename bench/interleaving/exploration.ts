import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { bundleCommand, runProgram } from "../harness/programs.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { createCounterCase, createOutboxCase, type ModelCase } from "./cases.ts";
import { compileVerifier } from "./spin.ts";

const spinComparison = { unit: "ms", better: "less", target: null } as const;

/** At the default bound, the larger models end undecided. The titles name this flag. */
const boundFlag = ["--bound", "100000000"];

/**
 * Measures `yichus interleave` from its start to its exit. The baseline (`reference`) is the SPIN model checker's
 * verifier on the same model in Promela, without the time to generate and compile that verifier.
 */
export const explorationBenchmark: BenchmarkDefinition = {
  name: "exploring",
  slow: true,
  roundsMax: 3,
  figures: [
    { id: "interleaving/outbox-5", ...spinComparison },
    { id: "interleaving/outbox-6", ...spinComparison },
    { id: "interleaving/counter-7", ...spinComparison },
  ],
  curves: [{ id: "interleaving/counter", unit: "ms" }],
  async measure(rounds): Promise<Measurements> {
    const yichus = await bundleCommand("yichus");
    const measure = (modelCase: ModelCase) =>
      withTemporaryDirectory((directory) => measureCase(modelCase, { yichus, directory, rounds }));
    const counterSamples = new Map<number, readonly Sample[]>();
    for (const size of [4, 5, 6, 7])
      counterSamples.set(size, await measure(createCounterCase(size)));
    return {
      figures: {
        "interleaving/outbox-5": await measure(createOutboxCase(5)),
        "interleaving/outbox-6": await measure(createOutboxCase(6)),
        "interleaving/counter-7": counterSamples.get(7) ?? [],
      },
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

type CaseOptions = { readonly yichus: string; readonly directory: string; readonly rounds: number };

/** Measures one case. Throws unless both programs find that every property holds. */
async function measureCase(
  modelCase: ModelCase,
  { yichus, directory, rounds }: CaseOptions,
): Promise<readonly Sample[]> {
  const verify = compileVerifier(modelCase, directory);
  for (const { path, text } of modelCase.sources) writeFileSync(join(directory, path), text);
  writeFileSync(join(directory, "scenario.json"), modelCase.scenario);
  const args = ["interleave", ".", "--scenario", "scenario.json", ...boundFlag];
  const explore = (...flags: readonly string[]) =>
    runProgram([process.execPath, yichus, ...args, ...flags], directory);
  // These unmeasured runs also fill the compile cache, and give the size of SPIN's hash table.
  const spinStates = verify();
  checkExploration(modelCase, explore("--format", "json"), spinStates);
  const [yichusTimes, spinTimes] = await timeAlternatingWallClock(
    [() => explore(), () => verify(spinStates)],
    rounds,
  );
  return pairSamples(yichusTimes, spinTimes);
}

/** Throws if the count of interleavings or the number of states shows that the two models differ. */
function checkExploration(modelCase: ModelCase, resultJson: string, spinStates: number): void {
  const { states, interleavings } = decodeInterleaving(resultJson).explored ?? {};
  if (String(interleavings) !== String(modelCase.interleavings))
    throw new Error(`${modelCase.promelaFile}: ${interleavings} interleavings`);
  if (modelCase.hasSameStates && states !== spinStates)
    throw new Error(`${modelCase.promelaFile}: ${states} states, ${spinStates} in SPIN`);
}
