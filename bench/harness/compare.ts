import type {
  BenchmarkFigure,
  BenchmarkMeasured,
  BenchmarkReport,
} from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement, formatRatio } from "@receipts/formats/site/benchmark-format.ts";

/**
 * A figure that is present in both results. It compares ratios, which unlike raw values are comparable across
 * machines.
 */
type FigureChange = {
  readonly id: string;
  readonly title: string;
  readonly before: number;
  readonly after: number;
  /** The largest factor of change, in either direction, that is within the spread. */
  readonly allowed: number;
};

export type BenchmarkComparison = {
  readonly compared: number;
  readonly worse: readonly FigureChange[];
  readonly better: readonly FigureChange[];
  /** Figures that were measured before and requested again, but are now unavailable. */
  readonly lost: readonly string[];
};

/** Fewer rounds than this are not enough to estimate the spread. */
const minRounds = 3;
/** The spread to use when there are too few rounds. */
const assumedSpread = 1.25;

/**
 * Returns the figures that became worse or better by more than both measurements' spreads together. A spread
 * is the upper quartile divided by the lower. Figures that only one measurement has are left out.
 */
export function compareResults(
  before: BenchmarkReport,
  after: BenchmarkReport,
): BenchmarkComparison {
  const old = new Map(before.figures.map((figure) => [figure.id, figure]));
  const changes = after.figures.flatMap((figure) => {
    const previous = old.get(figure.id);
    return previous === undefined ? [] : computeChange(previous, figure);
  });
  const lost = after.figures.filter(
    ({ id, outcome }) =>
      outcome.status === "unavailable" &&
      outcome.why !== "quick" &&
      old.get(id)?.outcome.status === "measured",
  );
  return {
    compared: changes.length,
    worse: changes
      .filter(({ change, slowdown }) => slowdown > change.allowed)
      .map(({ change }) => change),
    better: changes
      .filter(({ change, slowdown }) => slowdown < 1 / change.allowed)
      .map(({ change }) => change),
    lost: lost.map(({ id }) => id),
  };
}

/** Formats a comparison for a terminal. */
export function formatComparison({ compared, worse, better, lost }: BenchmarkComparison): string {
  const line = (word: string) => (change: FigureChange) => {
    const { id, title, before, after, allowed } = change;
    return `${word} ${id}: was ${formatRatio(before)}, now ${formatRatio(after)} (${title}; a factor of up to ${formatMeasurement(allowed)} is within the spread)`;
  };
  return [
    ...worse.map(line("slower")),
    ...better.map(line("faster")),
    ...lost.map((id) => `missing ${id}: it was measured before`),
    `${compared} compared: ${worse.length} slower by more than the spread, ${better.length} faster`,
  ].join("\n");
}

function computeChange(before: BenchmarkFigure, after: BenchmarkFigure) {
  const [old, now] = [before.outcome, after.outcome];
  if (old.status === "unavailable" || now.status === "unavailable") return [];
  const growth = now.ratio.median / old.ratio.median;
  const change = {
    id: after.id,
    title: after.title.en,
    before: old.ratio.median,
    after: now.ratio.median,
    allowed: getSpreadFactor(old) * getSpreadFactor(now),
  };
  return [{ change, slowdown: after.better === "less" ? growth : 1 / growth }];
}

function getSpreadFactor({ rounds, ratio }: BenchmarkMeasured) {
  return rounds < minRounds ? assumedSpread : ratio.high / ratio.low;
}
