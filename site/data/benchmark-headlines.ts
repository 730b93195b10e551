import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";

// A bar reads as a win or a loss, so its baseline must be another way to do the same work.

/** The ids of the results that are always shown as bars, in order. */
const headlinePatterns = [
  /^interleaving\/race-doctors$/,
  /^interleaving\/(counter|outbox)-/,
  /^ledger\/add-clients-[18]$/,
  /^ledger\/verify-(hledger|ledger-bal)$/,
  /^manifest\/(no-change|one-change|all-executed)$/,
];

/** The opening table shows only throughput, so the worst of these latencies also gets a bar. */
const latencyPattern = /^admission\/postgres-.*-p99-sql-/;

/** The ids of the results whose baseline is the same program, on another input or with other options. */
const selfComparisonPattern =
  /^admission\/postgres-.*-own-|^admission\/network-round-trip$|^admission\/payouts|^interleaving\/race-scan|^ledger\/memory-client$|^manifest\/large-input$|^site\/build/;

/** Selects the results that the benchmarks page shows as bars, outside its folds. */
export function selectHeadlines(figures: readonly BenchmarkFigure[]): readonly BenchmarkFigure[] {
  const select = (pattern: RegExp) => figures.filter(({ id }) => pattern.test(id));
  const worstLatency = select(latencyPattern)
    .toSorted((left, right) => getQuotient(right) - getQuotient(left))
    .slice(0, 1);
  return [...worstLatency, ...headlinePatterns.flatMap(select)];
}

/** Returns whether a result compares a program with itself. Such a result is neither a win nor a loss. */
export function isSelfComparison({ id }: BenchmarkFigure): boolean {
  return selfComparisonPattern.test(id);
}

function getQuotient({ outcome }: BenchmarkFigure): number {
  return outcome.status === "measured" ? outcome.value.median / outcome.reference.median : 0;
}
