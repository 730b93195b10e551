import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";

/** Creates a throughput that was the same in each of its rounds. */
export function createRate(
  id: string,
  value: number,
  baseline: number,
  rounds = 3,
): BenchmarkFigure {
  const exactly = (median: number) => ({ median, low: median, high: median });
  return {
    id,
    subject: "admission",
    title: { en: id },
    unit: "per second",
    better: "more",
    reference: { en: "a baseline" },
    target: null,
    outcome: {
      status: "measured",
      rounds,
      value: exactly(value),
      reference: exactly(baseline),
      ratio: exactly(value / baseline),
      met: null,
    },
  };
}
