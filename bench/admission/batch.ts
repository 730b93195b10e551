import type { BenchmarkDefinition, FigurePlan, Measurements } from "../harness/definition.ts";
import { measureAdmission } from "./measure-admission.ts";
import { generateBatch, loadLedgerProgram } from "./workload.ts";

const operationCount = 8190;

/**
 * The number of unmeasured rounds that warm up the JIT compiler. With fewer, some measured rounds still take 50%
 * longer.
 */
const warmUpRounds = 6;

/** Two workloads: high contention on a few accounts, and low contention on many. */
const accountCounts = [50, 10_000] as const;

/**
 * Measures the admission of a batch of 8,190 transfers (TigerBeetle's batch size), from parsing the batch to
 * serializing the result. It runs once with few accounts and once with many. The baseline is a hand-written greedy loop
 * over the same numbers, which neither explains its decisions nor replays them through the handlers.
 */
export const batchBenchmark: BenchmarkDefinition = {
  name: "batch",
  figures: accountCounts.map(
    (accountCount): FigurePlan => ({
      id: `admission/batch-${accountCount}`,
      unit: "ms",
      better: "less",
      target: { of: "value", limit: 150 },
    }),
  ),
  measure(rounds): Measurements {
    const inputs = accountCounts.map((accountCount) => ({
      program: loadLedgerProgram(accountCount),
      batch: generateBatch(operationCount, accountCount),
    }));
    const samplesByRound = Array.from({ length: warmUpRounds + rounds }, () =>
      inputs.map((input) => measureAdmission(input)),
    );
    return {
      figures: Object.fromEntries(
        accountCounts.map((accountCount, index) => [
          `admission/batch-${accountCount}`,
          samplesByRound.slice(warmUpRounds).flatMap((round) => round[index] ?? []),
        ]),
      ),
    };
  },
};
