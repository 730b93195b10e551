import { compile } from "../../solver/bosatsu/compile.ts";
import { buildModel } from "../../solver/interleaving/check.ts";
import { exploreGroups } from "../../solver/interleaving/explore.ts";
import { decideProperties } from "../../solver/interleaving/verdicts.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";
import { createCounterCase, createOutboxCase, type ModelCase } from "./cases.ts";
import { withSpin } from "./spin.ts";

const spinComparison = { unit: "ms", better: "less" } as const;

/**
 * Measures our model checker in a warmed-up process, including computing verdicts, exact interleaving counts and
 * schedules. The baseline (`reference`) is the SPIN model checker's verifier on the same model in Promela. Neither
 * time includes compiling the model.
 */
export const explorationBenchmark: BenchmarkDefinition = {
  name: "exploring",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "interleaving/outbox-five",
      ...spinComparison,
      target: { of: "ratio", limit: 10 },
    },
    {
      id: "interleaving/outbox-six",
      ...spinComparison,
      target: { of: "value", limit: 5000 },
    },
    {
      id: "interleaving/seven-different",
      ...spinComparison,
      target: { of: "ratio", limit: 1 },
    },
  ],
  curves: [
    {
      id: "interleaving/operations",
      unit: "ms",
    },
  ],
  async measure(rounds): Promise<Measurements> {
    // The first two rounds warm the process up.
    const fiveWriterSamples = (await measureCase(createOutboxCase(5), rounds + 2)).slice(2);
    const sixWriterSamples = await measureCase(createOutboxCase(6), rounds);
    const samplesBySize = new Map<number, readonly Sample[]>();
    for (const size of [4, 5, 6, 7])
      samplesBySize.set(size, await measureCase(createCounterCase(size), rounds));
    return {
      figures: {
        "interleaving/outbox-five": fiveWriterSamples,
        "interleaving/outbox-six": sixWriterSamples,
        "interleaving/seven-different": samplesBySize.get(7) ?? [],
      },
      curves: {
        "interleaving/operations": (["value", "reference"] as const).map((field) =>
          [...samplesBySize].map(([size, samples]) => ({
            at: size,
            values: samples.map((sample) => sample[field]),
          })),
        ),
      },
    };
  },
};

/** Measures one case. Throws when a verdict, the count of interleavings or the number of states is wrong. */
async function measureCase(modelCase: ModelCase, rounds: number): Promise<readonly Sample[]> {
  const compilation = compile(modelCase.sources);
  if (compilation.failed) throw new Error("the benchmark's program does not compile");
  const stateCounts = { ours: 0, spin: 0 };
  const explore = (): void => {
    // A model caches its positions and values, so each round builds a new one.
    const model = buildModel(compilation, modelCase.sources, modelCase.scenario);
    const exploration = exploreGroups(model, Number.MAX_SAFE_INTEGER);
    const { verdicts: propertyVerdicts, interleavings } = decideProperties(model, exploration);
    const verdicts = propertyVerdicts.map(({ verdict }) => verdict);
    if (
      interleavings !== modelCase.interleavings ||
      verdicts.some((verdict) => verdict !== "holds")
    ) {
      throw new Error(
        `${modelCase.promelaFile}: ${interleavings} interleavings, ${verdicts.join(", ")}`,
      );
    }
    stateCounts.ours = exploration.groups.reduce((sum, { graph }) => sum + graph.nodeCount, 0);
  };
  const [yichusTimes, spinTimes] = await withSpin(modelCase, (verify) => {
    const runSpin = (): void => {
      stateCounts.spin = verify();
    };
    return timeAlternatingWallClock([explore, runSpin], rounds);
  });
  if (
    modelCase.hasMergedStates
      ? stateCounts.ours >= stateCounts.spin
      : stateCounts.ours !== stateCounts.spin
  ) {
    throw new Error(
      `${modelCase.promelaFile}: ${stateCounts.ours} states, ${stateCounts.spin} in SPIN`,
    );
  }
  return pairSamples(yichusTimes, spinTimes);
}
