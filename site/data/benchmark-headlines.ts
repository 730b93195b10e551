import { type BenchmarkFigure, getGain } from "@receipts/formats/site/benchmark.ts";

// A bar reads as a win or a loss, so its baseline must do the same work.

/** The ids of the results that are always shown as bars, in order. */
const headlinePatterns = [
  /^admission\/postgres-(counter|shared)-uniform-100$/,
  /^admission\/postgres-(deferred|failing|half-failing|locked)-rate-sql-100$/,
  /^admission\/postgres-loop-(history|counter|shared)-100$/,
  /^interleaving\/race-doctors$/,
  /^interleaving\/race-scan$/,
  /^interleaving\/(seven-different|outbox-)/,
  /^ledger\/append-transfer-[18]$/,
  /^manifest\/(no|one)-change$/,
];

/** The worst result of each of these comparisons also gets a bar. */
const comparisonPatterns = [
  // Throughput and latency beside one SQL statement per transfer.
  /^admission\/postgres-(?!loop-|.*-(own|p99)-)/,
  /^admission\/postgres-.*-p99-sql-/,
  // Throughput beside a hand-written batch.
  /^admission\/postgres-loop-/,
];

/** Selects the results that the benchmarks page shows as bars, outside its folds. */
export function selectHeadlines(figures: readonly BenchmarkFigure[]): readonly BenchmarkFigure[] {
  const select = (pattern: RegExp) => figures.filter(({ id }) => pattern.test(id));
  const worst = comparisonPatterns.flatMap((pattern) =>
    select(pattern)
      .toSorted((left, right) => getMedianGain(left) - getMedianGain(right))
      .slice(0, 1),
  );
  const headlines = [...new Set([...headlinePatterns.flatMap(select), ...worst])];
  const isLoop = ({ id }: BenchmarkFigure) => Number(id.includes("-loop-"));
  return headlines.toSorted((left, right) => isLoop(left) - isLoop(right));
}

function getMedianGain({ outcome, better }: BenchmarkFigure): number {
  return outcome.status === "measured" ? getGain(outcome, better).median : Number.MAX_VALUE;
}
