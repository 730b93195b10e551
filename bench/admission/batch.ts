import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import type { BenchmarkDefinition, FigurePlan, Measurements } from "../harness/definition.ts";
import { measureAdmission } from "./measure-admission.ts";
import { generateBatch, loadLedgerProgram } from "./workload.ts";

const operations = 8190;

/** Warm-up rounds for the JIT compiler; with fewer, some rounds still take 50% longer. */
const warmUpRounds = 6;

/** Two workloads: high contention on a few accounts, and low contention on many. */
const accountCounts = [50, 10_000] as const;

/** The baseline is a hand-written greedy loop over the same numbers, without explanations or replay. */
export const greedyBaselineTitle = {
  en: "a greedy loop over typed arrays",
  ja: "型付き配列での貪欲ループ",
};

/**
 * Measures a batch of 8,190 transfers, TigerBeetle's batch size, from parsing to the serialized result, over few and
 * over many accounts.
 */
export const batchBenchmark: BenchmarkDefinition = {
  name: "batch",
  figures: accountCounts.map(
    (accounts): FigurePlan => ({
      id: `admission/batch-${accounts}`,
      title: {
        en: `8,190 transfers over ${formatMeasurement(accounts)} accounts, replayed in one order`,
        ja: `${formatMeasurement(accounts)} 口座にわたる 8,190 件の振替（一つの順序で再生）`,
      },
      unit: "ms",
      better: "less",
      reference: greedyBaselineTitle,
      target: { of: "value", limit: 150 },
    }),
  ),
  measure(rounds): Measurements {
    const problems = accountCounts.map((accounts) => ({
      program: loadLedgerProgram(accounts),
      batch: generateBatch(operations, accounts),
    }));
    const samplesByRound = Array.from({ length: warmUpRounds + rounds }, () =>
      problems.map((problem) => measureAdmission(problem)),
    );
    return {
      figures: Object.fromEntries(
        accountCounts.map((accounts, index) => [
          `admission/batch-${accounts}`,
          samplesByRound.slice(warmUpRounds).flatMap((round) => round[index] ?? []),
        ]),
      ),
    };
  },
};
