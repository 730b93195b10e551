import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { listResults } from "../../content/demos/speed/compare.mjs";
import { computePage, countBatchWins } from "../../content/demos/speed/page.mjs";
import { type BenchmarkPage, createBenchmarkPage } from "./benchmark-page.ts";

/** Computes the page for these figures as the run `speed/summary` does, without marks. */
export function createPage(figures: readonly BenchmarkFigure[]): BenchmarkPage {
  const report = { figures: [...figures], curves: [] };
  const results = listResults(report);
  const speeds = { batch: countBatchWins(results), page: computePage(results) };
  return createBenchmarkPage(report, speeds, (_, value) => String(value));
}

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
