import {
  type BenchmarkCurve,
  type BenchmarkFigure,
  type BenchmarkSubject,
  isTargetMet,
} from "@receipts/formats/site/benchmark.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  type Sample,
  type UnavailableReason,
} from "./definition.ts";
import { labelCurve, labelFigure } from "./labels.ts";
import { computeSpread, fitExponent, median, roundSignificant } from "./statistics.ts";

/** A benchmark's measurements or, if there are none, an object whose `why` field gives the reason. */
export type BenchmarkOutcome = Measurements | UnavailableReason;

/** Runs a benchmark for the requested number of rounds, up to its `roundsMax`. Never rejects. */
export async function runBenchmark(
  benchmark: BenchmarkDefinition,
  requestedRounds: number,
): Promise<BenchmarkOutcome> {
  try {
    const result = await benchmark.measure(
      Math.min(requestedRounds, benchmark.roundsMax ?? requestedRounds),
    );
    const measuredValues = listMeasuredValues(result);
    // A value is invalid (not positive, or not finite) if the clock did not advance, or if the noise exceeds the
    // quantity being measured.
    const invalidValue = measuredValues.find(
      (measuredValue) => !(measuredValue > 0 && Number.isFinite(measuredValue)),
    );
    if (invalidValue === undefined) return result;
    return {
      why: "failed",
      detail: `a round measured ${invalidValue}: use more rounds or a quieter machine`,
    };
  } catch (error) {
    if (error instanceof MissingRequirementError) return { why: error.reason, detail: null };
    return { why: "failed", detail: getErrorMessage(error) };
  }
}

function listMeasuredValues({ figures, curves = {} }: Measurements): readonly number[] {
  const samples = Object.values(figures).map((result) => ("why" in result ? undefined : result));
  const points = Object.values(curves).flat(2);
  const valueLists = [
    ...samples.map((rounds) => rounds?.flatMap(({ value, reference }) => [value, reference])),
    ...points.map(({ values }) => values),
  ];
  // An empty list of rounds is reported as NaN, which makes it an invalid value.
  return valueLists.flatMap((list) => (list?.length === 0 ? [Number.NaN] : (list ?? [])));
}

/**
 * Converts a benchmark's samples to figures (measured quantities) in the published format, where `reference` is the
 * baseline. Throws if the benchmark omitted a figure that its definition declares.
 */
export function buildFigures(
  subject: BenchmarkSubject,
  benchmark: BenchmarkDefinition,
  outcome: BenchmarkOutcome,
): readonly BenchmarkFigure[] {
  return benchmark.figures.map((plan) => {
    const result = "why" in outcome ? outcome : outcome.figures[plan.id];
    if (result === undefined)
      throw new Error(`${subject}/${benchmark.name} did not measure ${plan.id}`);
    const { id, unit, better, target } = plan;
    const { title, reference } = labelFigure(
      id,
      "why" in outcome ? undefined : outcome.connections?.[id],
    );
    const summary =
      "why" in result ? { status: "unavailable" as const, ...result } : summarizeSamples(result);
    return {
      id,
      subject,
      title,
      unit,
      better,
      reference,
      target,
      outcome:
        summary.status === "unavailable"
          ? summary
          : { ...summary, met: isTargetMet(summary, better, target) },
    };
  });
}

function summarizeSamples(samples: readonly Sample[]) {
  return {
    status: "measured" as const,
    rounds: samples.length,
    value: computeSpread(samples.map(({ value }) => value)),
    reference: computeSpread(samples.map(({ reference }) => reference)),
    ratio: computeSpread(samples.map(({ value, reference }) => value / reference)),
  };
}

/**
 * Converts a benchmark's curves to the published format, where `along` is the x-axis label and `at` is a point's
 * x-coordinate. Returns an empty list if the benchmark could not be measured.
 */
export function buildCurves(
  subject: BenchmarkSubject,
  { name, curves = [] }: BenchmarkDefinition,
  outcome: BenchmarkOutcome,
): readonly BenchmarkCurve[] {
  if ("why" in outcome) return [];
  return curves.map(({ id, unit }) => {
    const { title, along, series } = labelCurve(id);
    const measuredSeries = outcome.curves?.[id] ?? [];
    if (measuredSeries.length !== series.length) {
      throw new Error(`${subject}/${name} measured ${measuredSeries.length} series of ${id}`);
    }
    return {
      id,
      subject,
      title,
      along,
      unit,
      series: measuredSeries.map((seriesPoints, index) => ({
        title: series[index] ?? title,
        points: seriesPoints.map((point) => ({ at: point.at, value: computeSpread(point.values) })),
        exponent: roundSignificant(
          fitExponent(seriesPoints.map((point) => ({ at: point.at, value: median(point.values) }))),
        ),
      })),
    };
  });
}
