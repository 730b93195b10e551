import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import type { LineChart } from "../charts/growth.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

/** The workloads of the admission article, in the order of the legend. */
const workloads = ["history-hot", "history-uniform"] as const;

/**
 * Builds the chart of `yichus/postgres` against its baseline: a line for each workload, with a point for every
 * measured number in flight, so that no loss can be left out.
 */
export function buildAdmissionChart(
  figures: readonly BenchmarkFigure[],
  { title, along, lines }: BenchmarkMessages["admissionChart"],
): LineChart {
  const series = workloads.map((workload) => ({
    // The messages are already in the page's language, so they are given as the default text.
    title: { en: lines[workload] },
    points: figures.flatMap(({ id, outcome }) => {
      const inFlight = new RegExp(`^admission/postgres-${workload}-(\\d+)$`).exec(id)?.[1];
      if (inFlight === undefined || outcome.status !== "measured") return [];
      return [{ at: Number(inFlight), value: outcome.ratio }];
    }),
  }));
  return {
    id: "admission/in-flight",
    title: { en: title },
    along: { en: along },
    unit: "×",
    series: series.filter(({ points }) => points.length > 0),
  };
}
