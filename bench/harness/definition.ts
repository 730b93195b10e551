import type {
  BenchmarkAbsence,
  BenchmarkCurve,
  BenchmarkFigure,
} from "@receipts/formats/site/benchmark.ts";

/** The definition of a figure, without its measurements. */
export type FigurePlan = Omit<BenchmarkFigure, "subject" | "outcome">;

/** The definition of a curve, without its measurements. */
type CurvePlan = Omit<BenchmarkCurve, "subject" | "series"> & {
  readonly series: readonly BenchmarkCurve["title"][];
};

/** One round's value and baseline, both in the figure's unit. */
export type Sample = { readonly value: number; readonly reference: number };

export type UnavailableReason = Omit<BenchmarkAbsence, "status">;

/** The values measured at one input size of a curve. */
type CurvePoint = { readonly at: number; readonly values: readonly number[] };

/** A benchmark's result: the samples of each figure, or the reason why there are none. */
export type Measurements = {
  readonly figures: Readonly<Record<string, readonly Sample[] | UnavailableReason>>;
  /** A list of points for each series of a curve. */
  readonly curves?: Readonly<Record<string, readonly (readonly CurvePoint[])[]>>;
};

/** A benchmark: a set of figures that are measured together. The command line calls it a part. */
export type BenchmarkDefinition = {
  /** A name such as `batch`. The command line selects it together with its subject, as `admission/batch`. */
  readonly name: string;
  readonly figures: readonly FigurePlan[];
  readonly curves?: readonly CurvePlan[];
  /** Set if the benchmark takes more than a few seconds. `--quick` skips it. */
  readonly slow?: true;
  /** Limits the number of rounds of a slow benchmark. */
  readonly roundsMax?: number;
  /**
   * Takes the measurements. Throws `MissingRequirementError` if the machine lacks a requirement. Any other error means
   * that the benchmark failed.
   */
  readonly measure: (rounds: number) => Measurements | Promise<Measurements>;
};

/** Thrown when the machine lacks something that a benchmark needs. */
export class MissingRequirementError extends Error {
  readonly why: UnavailableReason["why"];

  constructor(why: UnavailableReason["why"]) {
    super(why);
    this.why = why;
  }
}

/** Pairs each round's value with the baseline of the same round. */
export function pairSamples(
  values: readonly number[] | undefined,
  references: readonly number[] | undefined,
): readonly Sample[] {
  const pairs = (values ?? []).map((value, round) => ({ value, reference: references?.[round] }));
  return pairs.map(({ value, reference }) => {
    if (reference === undefined) throw new Error("a round has no baseline");
    return { value, reference };
  });
}

/** A text in the languages that the benchmarks are written in. The site shows other languages the English one. */
export type BilingualText = { readonly en: string; readonly ja: string };
