import type {
  BenchmarkFigure,
  BenchmarkMeasurement,
  BenchmarkReport,
} from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement, formatRatio } from "@receipts/formats/site/benchmark-format.ts";

/**
 * The change in a figure (one measured quantity) that is present in both reports. `before` and `after` are its ratios
 * to the baseline. Unlike raw values, ratios are comparable across machines.
 */
type FigureChange = {
  readonly id: string;
  readonly title: string;
  readonly before: number;
  readonly after: number;
  /** The largest factor of change, in either direction, that is still treated as measurement noise. */
  readonly allowedFactor: number;
};

export type BenchmarkComparison = {
  readonly compared: number;
  readonly regressions: readonly FigureChange[];
  readonly improvements: readonly FigureChange[];
  /** Figures that were measured before and requested again, but are now unavailable. */
  readonly missing: readonly string[];
};

/** The minimum number of rounds needed to estimate the spread, which is the upper quartile divided by the lower. */
const minRounds = 3;
/** The spread to use when there are too few rounds. */
const assumedSpread = 1.25;

/**
 * Returns the figures that became worse or better by a factor greater than the product of their spreads in the two
 * reports. A spread is the upper quartile divided by the lower. Figures that appear in only one report are ignored.
 */
export function compareResults(
  before: BenchmarkReport,
  after: BenchmarkReport,
): BenchmarkComparison {
  const previousById = new Map(before.figures.map((figure) => [figure.id, figure]));
  const changes = after.figures.flatMap((figure) => {
    const previous = previousById.get(figure.id);
    return previous === undefined ? [] : computeChange(previous, figure);
  });
  const missingFigures = after.figures.filter(
    ({ id, outcome }) =>
      outcome.status === "unavailable" &&
      outcome.why !== "quick" &&
      previousById.get(id)?.outcome.status === "measured",
  );
  return {
    compared: changes.length,
    regressions: changes
      .filter(({ change, slowdown }) => slowdown > change.allowedFactor)
      .map(({ change }) => change),
    improvements: changes
      .filter(({ change, slowdown }) => slowdown < 1 / change.allowedFactor)
      .map(({ change }) => change),
    missing: missingFigures.map(({ id }) => id),
  };
}

/** Formats a comparison for a terminal. */
export function formatComparison({
  compared,
  regressions,
  improvements,
  missing,
}: BenchmarkComparison): string {
  const createLineFormatter = (label: string) => (change: FigureChange) => {
    const { id, title, before, after, allowedFactor } = change;
    return `${label} ${id}: was ${formatRatio(before)}, now ${formatRatio(after)} (${title}; a factor of up to ${formatMeasurement(allowedFactor)} is within the spread)`;
  };
  return [
    ...regressions.map(createLineFormatter("slower")),
    ...improvements.map(createLineFormatter("faster")),
    ...missing.map((id) => `missing ${id}: it was measured before`),
    `${compared} compared: ${regressions.length} slower by more than the spread, ${improvements.length} faster`,
  ].join("\n");
}

function computeChange(before: BenchmarkFigure, after: BenchmarkFigure) {
  const [previousOutcome, currentOutcome] = [before.outcome, after.outcome];
  if (previousOutcome.status === "unavailable" || currentOutcome.status === "unavailable")
    return [];
  const changeFactor = currentOutcome.ratio.median / previousOutcome.ratio.median;
  const change = {
    id: after.id,
    title: after.title.en,
    before: previousOutcome.ratio.median,
    after: currentOutcome.ratio.median,
    allowedFactor: getSpreadFactor(previousOutcome) * getSpreadFactor(currentOutcome),
  };
  return [{ change, slowdown: after.better === "less" ? changeFactor : 1 / changeFactor }];
}

function getSpreadFactor({ rounds, ratio }: BenchmarkMeasurement) {
  return rounds < minRounds ? assumedSpread : ratio.high / ratio.low;
}
