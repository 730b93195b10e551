import * as z from "zod";
import { defaultLanguage } from "./languages.ts";

/** The benchmark subjects, in the order in which they are measured and shown. */
export const benchmarkSubjects = [
  "language",
  "admission",
  "interleaving",
  "ledger",
  "manifest",
  "site",
] as const;

/** A text in the default language, and its translations by language code. */
const localizedText = z
  .object({ [defaultLanguage]: z.string().min(1) })
  .catchall(z.string().min(1));
const id = z.string().regex(/^[a-z]+(\/[a-z0-9-]+)+$/, "a subject, then lower-case words");
const amount = z.number().positive();
const instant = z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
const count = z.int().nonnegative();

/** The median and quartiles of the rounds: half of the rounds lie between `low` and `high`. */
const spreadSchema = z
  .strictObject({ median: amount, low: amount, high: amount })
  .refine(({ median, low, high }) => low <= median && median <= high, "low, median, high in order");

/**
 * A performance target. `of` selects the metric that `limit` applies to: the ratio to the baseline, the value itself,
 * or the excess over the baseline.
 */
const targetSchema = z.strictObject({ of: z.enum(["ratio", "value", "excess"]), limit: amount });

const measuredSchema = z.strictObject({
  status: z.literal("measured"),
  /** How many times the value and its baseline (`reference`) were measured, alternating between them. */
  rounds: z.int().positive(),
  value: spreadSchema,
  reference: spreadSchema,
  /** The ratio of value to baseline. It is computed per round, so that machine load that slows both cancels out. */
  ratio: spreadSchema,
  /** Whether the target was met, or `null` if there is no target. */
  met: z.boolean().nullable(),
});

/** A measurement that could not be taken. `why` gives the reason. */
export const unavailableMeasurementSchema = z.strictObject({
  status: z.literal("unavailable"),
  why: z.enum([
    "no-server",
    "no-pgbench",
    "no-isolationtester",
    "no-pgledger",
    "no-browser",
    "no-spin",
    "no-dvc",
    "no-hledger",
    "quick",
    "failed",
  ]),
  /** The error message of a failed measurement. */
  detail: z.string().nullable(),
});

/** One benchmark result, with its baseline (`reference`) and its target. */
const figureSchema = z
  .strictObject({
    id,
    subject: z.enum(benchmarkSubjects),
    title: localizedText,
    unit: z.enum(["ms", "s", "kB", "MB", "per second", "operations", "runs", "transactions"]),
    better: z.enum(["less", "more"]),
    /** The baseline that was measured in the same rounds. */
    reference: localizedText,
    target: targetSchema.nullable(),
    outcome: z.discriminatedUnion("status", [measuredSchema, unavailableMeasurementSchema]),
  })
  .refine(
    ({ outcome, better, target }) =>
      outcome.status === "unavailable" || outcome.met === isTargetMet(outcome, better, target),
    { path: ["outcome", "met"], error: "what the median says of the target" },
  );

/** One line of a scaling curve, measured at increasing sizes. */
const seriesSchema = z.strictObject({
  title: localizedText,
  // `at` is the input size at which the value was measured.
  points: z.array(z.strictObject({ at: amount, value: spreadSchema })).min(2),
  /** The slope on log-log axes: 1 is linear, 2 quadratic. */
  exponent: z.number(),
});

const curveSchema = z.strictObject({
  id,
  subject: z.enum(benchmarkSubjects),
  title: localizedText,
  /** The label of the x axis. */
  along: localizedText,
  unit: z.enum(["ms", "s", "MB"]),
  series: z.array(seriesSchema).min(1),
});

/**
 * The report of one `npm run bench`. It depends on the clock and the machine, so two runs differ, and nothing that is
 * audited may depend on it.
 */
export const benchmarkSchema = z.strictObject({
  schema: z.literal("receipts.benchmark/1"),
  /** Marks the document as not reproducible. */
  volatile: z.literal(true),
  startedOn: instant,
  finishedOn: instant,
  /** The version of the programs that were measured. Older reports have none. */
  version: z.string().min(1).optional(),
  commit: z.strictObject({ sha: z.string(), clean: z.boolean() }).nullable(),
  machine: z.strictObject({
    system: z.string(),
    release: z.string(),
    architecture: z.string(),
    processor: z.string(),
    processors: count,
    memoryBytes: count,
    node: z.string(),
    /** The PostgreSQL version, or `null` if no server was available. */
    postgres: z.string().nullable(),
  }),
  /** The one-minute load average before and after the run. */
  load: z.strictObject({ before: z.number().nonnegative(), after: z.number().nonnegative() }),
  /** The requested number of rounds. Slow benchmarks run fewer. */
  rounds: z.int().positive(),
  quick: z.boolean(),
  figures: z.array(figureSchema).refine(haveUniqueIds, "every figure has an id of its own"),
  curves: z.array(curveSchema).refine(haveUniqueIds, "every curve has an id of its own"),
});

export type BenchmarkReport = z.infer<typeof benchmarkSchema>;
export type BenchmarkSubject = (typeof benchmarkSubjects)[number];
export type BenchmarkFigure = z.infer<typeof figureSchema>;
export type BenchmarkCurve = z.infer<typeof curveSchema>;
export type BenchmarkMeasurement = z.infer<typeof measuredSchema>;
export type BenchmarkSpread = z.infer<typeof spreadSchema>;
export type BenchmarkTarget = z.infer<typeof targetSchema>;
export type UnavailableMeasurement = z.infer<typeof unavailableMeasurementSchema>;

/** Returns whether the median of a measurement meets its target, or `null` if there is no target. */
export function isTargetMet(
  measured: Pick<BenchmarkMeasurement, "value" | "reference" | "ratio">,
  better: "less" | "more",
  target: BenchmarkTarget | null,
): boolean | null {
  if (target === null) return null;
  const median = getTargetMetric(measured, target.of);
  return better === "less" ? median <= target.limit : median >= target.limit;
}

function getTargetMetric(
  { value, reference, ratio }: Pick<BenchmarkMeasurement, "value" | "reference" | "ratio">,
  metric: BenchmarkTarget["of"],
): number {
  switch (metric) {
    case "ratio":
      return ratio.median;
    case "value":
      return value.median;
    case "excess":
      return value.median - reference.median;
  }
}

/** Returns how many targets are met, how many are not, and how many could not be measured. */
export function countTargets(figures: readonly BenchmarkFigure[]): {
  readonly met: number;
  readonly missed: number;
  readonly absent: number;
} {
  const outcomes = figures.flatMap(({ target, outcome }) => (target === null ? [] : [outcome]));
  const count = (met: boolean) =>
    outcomes.filter((outcome) => outcome.status === "measured" && outcome.met === met).length;
  const absent = outcomes.filter(({ status }) => status === "unavailable").length;
  return { met: count(true), missed: count(false), absent };
}

/** Encodes a benchmark report. Throws an error that names an invalid field. */
export function encodeBenchmark(benchmark: BenchmarkReport): string {
  return `${JSON.stringify(benchmarkSchema.parse(benchmark), null, 2)}\n`;
}

/** Parses a benchmark report. Throws an error that names an invalid field. */
export function decodeBenchmark(text: string): BenchmarkReport {
  return benchmarkSchema.parse(JSON.parse(text));
}

function haveUniqueIds(list: readonly { readonly id: string }[]): boolean {
  return new Set(list.map((each) => each.id)).size === list.length;
}
