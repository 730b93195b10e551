import type { BenchmarkFigure, BenchmarkReport } from "@receipts/formats/site/benchmark.ts";

const label = { en: "a figure", ja: "図" };

type Quartiles = { readonly median: number; readonly low?: number; readonly high?: number };

/**
 * Creates a figure (one measured quantity) whose value, baseline (`reference`) and ratio all have the given median and
 * quartiles.
 */
export function createFigure(
  id: string,
  { median, low = median, high = median }: Quartiles,
  overrides: Partial<BenchmarkFigure> & { readonly rounds?: number } = {},
): BenchmarkFigure {
  const { rounds = 5, ...fields } = overrides;
  const spread = { median, low, high };
  return {
    id,
    subject: "language",
    title: label,
    unit: "ms",
    better: "less",
    reference: label,
    target: null,
    outcome: {
      status: "measured",
      rounds,
      value: spread,
      reference: spread,
      ratio: spread,
      met: null,
    },
    ...fields,
  };
}

/** Creates a benchmark report with the given figures, from a fictitious machine. */
export function createBenchmarkReport(...figures: readonly BenchmarkFigure[]): BenchmarkReport {
  return {
    schema: "receipts.benchmark/1",
    volatile: true,
    commit: null,
    rounds: 5,
    quick: false,
    startedOn: "2026-11-30T10:00:00.000Z",
    finishedOn: "2026-11-30T10:06:00.000Z",
    machine: {
      system: "Linux",
      release: "6.1",
      architecture: "x64",
      processor: "A processor",
      processors: 2,
      memoryBytes: 8e9,
      node: "v24.0.0",
      postgres: null,
    },
    load: { before: 0, after: 0 },
    figures: [...figures],
    curves: [],
  };
}
