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
import { computeSpread, fitExponent, median, roundSignificant } from "./statistics.ts";

/** A benchmark's measurements, or the reason why none are available. */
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
    const amounts = listAmounts(result);
    // An amount is invalid if the clock did not advance, or if the noise exceeds the measured value.
    const invalidAmount = amounts.find((amount) => !(amount > 0 && Number.isFinite(amount)));
    if (invalidAmount === undefined) return result;
    return {
      why: "failed",
      detail: `a round measured ${invalidAmount}: use more rounds or a quieter machine`,
    };
  } catch (error) {
    if (error instanceof MissingRequirementError) return { why: error.why, detail: null };
    return { why: "failed", detail: getErrorMessage(error) };
  }
}

function listAmounts({ figures, curves = {} }: Measurements): readonly number[] {
  const samples = Object.values(figures).map((result) => ("why" in result ? undefined : result));
  const points = Object.values(curves).flat(2);
  const lists = [
    ...samples.map((rounds) => rounds?.flatMap(({ value, reference }) => [value, reference])),
    ...points.map(({ values }) => values),
  ];
  // An empty list of rounds counts as an invalid amount.
  return lists.flatMap((list) => (list?.length === 0 ? [Number.NaN] : (list ?? [])));
}

/** Returns a benchmark's figures in the published format. Throws if the benchmark omitted a planned figure. */
export function buildFigures(
  subject: BenchmarkSubject,
  benchmark: BenchmarkDefinition,
  outcome: BenchmarkOutcome,
): readonly BenchmarkFigure[] {
  return benchmark.figures.map((plan) => {
    const result = "why" in outcome ? outcome : outcome.figures[plan.id];
    if (result === undefined)
      throw new Error(`${subject}/${benchmark.name} did not measure ${plan.id}`);
    const { id, title, unit, better, reference, target } = plan;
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

/** Returns a benchmark's curves, or none if the benchmark could not be measured. */
export function buildCurves(
  subject: BenchmarkSubject,
  { name, curves = [] }: BenchmarkDefinition,
  outcome: BenchmarkOutcome,
): readonly BenchmarkCurve[] {
  if ("why" in outcome) return [];
  return curves.map(({ id, title, along, unit, series }) => {
    const lines = outcome.curves?.[id] ?? [];
    if (lines.length !== series.length) {
      throw new Error(`${subject}/${name} measured ${lines.length} series of ${id}`);
    }
    return {
      id,
      subject,
      title,
      along,
      unit,
      series: lines.map((line, index) => ({
        title: series[index] ?? title,
        points: line.map((point) => ({ at: point.at, value: computeSpread(point.values) })),
        exponent: roundSignificant(
          fitExponent(line.map((point) => ({ at: point.at, value: median(point.values) }))),
        ),
      })),
    };
  });
}
