import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";

export type MeasuredFigure = BenchmarkFigure & { readonly outcome: BenchmarkMeasurement };

export type Rival = keyof typeof rivalPatterns;

type ChartedRival = (typeof programs)[number]["rivals"][number];

/** One bar of the chart: the median or the worst of the `count` results against a rival. */
export type Headline = {
  readonly rival: ChartedRival;
  readonly rank: "median" | "worst";
  readonly count: number;
  /** `undefined` if nothing was measured against the rival. */
  readonly figure: MeasuredFigure | undefined;
};

/** The number of callers in the admission result that the page's summary and the README quote. */
export const hotAccountCallers = 100;

/** The ids of the results against each rival. A bar reads as a win or a loss, so a rival is another way to do the same work. */
const rivalPatterns = {
  hotAccount: new RegExp(`^admission/postgres-funds-paying-${hotAccountCallers}$`),
  statements: /^admission\/postgres-(?!loop-|.*-(own|p99)-)/,
  statementLatency: /^admission\/postgres-.*-p99-sql-/,
  batch: /^admission\/postgres-loop-/,
  isolationtester: /^interleaving\/race-doctors$/,
  spin: /^interleaving\/(?!race-|.*-(compile|memory)$)/,
  spinWithCompiling: /^interleaving\/.*-compile$/,
  spinMemory: /^interleaving\/(?!race-).*-memory$/,
  pgledger: /^ledger\/add-clients-/,
  hledger: /^ledger\/verify-hledger$/,
  ledger: /^ledger\/verify-ledger-bal$/,
  dvc: /^manifest\/(no-change|one-change|all-executed)$/,
} as const;

/** The groups of the chart, in order. */
export const programs = [
  {
    name: "yichus admit",
    anchor: "yichus",
    rivals: ["hotAccount", "statements", "statementLatency", "batch"],
  },
  { name: "yichus race", anchor: "yichus-race", rivals: ["isolationtester"] },
  { name: "yichus interleave", anchor: "yichus-interleave", rivals: ["spin", "spinWithCompiling"] },
  { name: "evenly", anchor: "evenly", rivals: ["pgledger", "hledger", "ledger"] },
  { name: "receipts", anchor: "receipts", rivals: ["dvc"] },
] as const;

/** The rivals whose workloads differ so much that the worst result alone would mislead. */
const rivalsWithMedian: ReadonlySet<Rival> = new Set(["statements", "batch", "dvc"]);

/** The ids of the results whose baseline is the same program, on another input or with other options. */
const selfComparisonPattern =
  /^admission\/postgres-.*-own-|^admission\/network-round-trip$|^admission\/payouts|^interleaving\/race-scan|^ledger\/memory-client$|^manifest\/large-input$|^site\/build/;

/** Selects the bars of a rival. Of two middle results, the worse one is the median. */
export function selectHeadlines(
  figures: readonly BenchmarkFigure[],
  rival: ChartedRival,
): readonly Headline[] {
  const ranked = rankResults(figures, rival);
  const count = ranked.length;
  const worst: Headline = { rival, rank: "worst", count, figure: ranked[0] };
  if (!rivalsWithMedian.has(rival) || count < 3) return [worst];
  return [{ rival, rank: "median", count, figure: ranked[Math.floor((count - 1) / 2)] }, worst];
}

/** Lists the measured results against a rival, from our worst to our best. */
export function rankResults(
  figures: readonly BenchmarkFigure[],
  rival: Rival,
): readonly MeasuredFigure[] {
  return figures
    .filter(({ id }) => rivalPatterns[rival].test(id))
    .filter((figure): figure is MeasuredFigure => figure.outcome.status === "measured")
    .toSorted((left, right) => getGain(left) - getGain(right));
}

/** Returns whether a result compares a program with itself. Such a result is neither a win nor a loss. */
export function isSelfComparison({ id }: BenchmarkFigure): boolean {
  return selfComparisonPattern.test(id);
}

function getGain({ outcome: { value, reference }, better }: MeasuredFigure): number {
  return better === "more" ? value.median / reference.median : reference.median / value.median;
}
