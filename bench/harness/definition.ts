import type {
  BenchmarkCurve,
  BenchmarkFigure,
  UnavailableMeasurement,
} from "@receipts/formats/site/benchmark.ts";

/**
 * The definition of a figure, without its labels and measurements. A figure is one measured quantity, such as a
 * latency, together with a baseline to compare it with.
 */
export type FigurePlan = Omit<BenchmarkFigure, "subject" | "title" | "reference" | "outcome">;

/** The definition of a curve, without its labels and measurements. */
type CurvePlan = Pick<BenchmarkCurve, "id" | "unit">;

/** One round's measured value and its baseline (`reference`), both in the figure's unit. */
export type Sample = { readonly value: number; readonly reference: number };

/** Explains a missing measurement: `why` is a reason code, and `detail` is an optional message. */
export type UnavailableReason = Omit<UnavailableMeasurement, "status">;

/** One point of a curve: the input size (`at`) and the values that were measured at that size. */
type CurvePoint = { readonly at: number; readonly values: readonly number[] };

/** A benchmark's result: the samples of each figure, or the reason why there are none. */
export type Measurements = {
  readonly figures: Readonly<Record<string, readonly Sample[] | UnavailableReason>>;
  /** The size of the fastest connection pool, for each figure whose baseline tried several. Its label names the size. */
  readonly connections?: Readonly<Record<string, number>>;
  /** A list of points for each series of a curve, in the order of its labels. */
  readonly curves?: Readonly<Record<string, readonly (readonly CurvePoint[])[]>>;
};

/** A benchmark: a set of figures that are measured together. The command's help text calls it a "part". */
export type BenchmarkDefinition = {
  /**
   * A name such as `batch`. On the command line it is prefixed with its subject (the area of the project), as in
   * `admission/batch`.
   */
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
  readonly reason: UnavailableReason["why"];

  constructor(reason: UnavailableReason["why"]) {
    super(reason);
    this.reason = reason;
  }
}

/** Pairs each round's value with the baseline of the same round. */
export function pairSamples(
  values: readonly number[] | undefined,
  baselines: readonly number[] | undefined,
): readonly Sample[] {
  const pairs = (values ?? []).map((value, round) => ({ value, reference: baselines?.[round] }));
  return pairs.map(({ value, reference }) => {
    if (reference === undefined) throw new Error("a round has no baseline");
    return { value, reference };
  });
}
