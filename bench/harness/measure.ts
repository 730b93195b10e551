import { fork } from "node:child_process";
import { once } from "node:events";
import {
  type BenchmarkCurve,
  type BenchmarkFigure,
  type BenchmarkSubject,
  unavailableMeasurementSchema,
} from "@receipts/formats/site/benchmark.ts";
import * as z from "zod";
import { type BenchmarkOutcome, buildCurves, buildFigures } from "./assemble.ts";
import type { BenchmarkDefinition } from "./definition.ts";
import type { SubjectSelection } from "./subjects.ts";

/** Callbacks for the start and the end of each benchmark. */
export type ProgressListener = {
  readonly onStart: (name: string) => void;
  readonly onEnd: (name: string, figures: readonly BenchmarkFigure[]) => void;
};

export type MeasuredResults = {
  readonly figures: readonly BenchmarkFigure[];
  readonly curves: readonly BenchmarkCurve[];
};

/**
 * Runs the selected benchmarks one subject (area of the project, such as `ledger`) at a time, each subject in its own
 * process. A benchmark that lacks a requirement, is skipped by `quick` or fails is marked `unavailable`, and the
 * others still run.
 */
export async function measureAll(
  selection: readonly SubjectSelection[],
  { rounds, quick }: { readonly rounds: number; readonly quick: boolean },
  listener: ProgressListener,
): Promise<MeasuredResults> {
  const figures: BenchmarkFigure[] = [];
  const curves: BenchmarkCurve[] = [];
  for (const { subject, benchmarks } of selection) {
    const enabledBenchmarks = benchmarks.filter(({ slow = false }) => !(slow && quick));
    const outcomes = await measureSubject(subject, enabledBenchmarks, { rounds, listener });
    for (const benchmark of benchmarks) {
      const outcome = enabledBenchmarks.includes(benchmark)
        ? (outcomes.get(benchmark.name) ?? {
            why: "failed" as const,
            detail: "the measurement did not finish",
          })
        : { why: "quick" as const, detail: null };
      figures.push(...buildFigures(subject, benchmark, outcome));
      curves.push(...buildCurves(subject, benchmark, outcome));
    }
  }
  return { figures, curves };
}

// The schemas of the child process's messages. `reference` is the baseline, and `at` is the x-coordinate of a point on
// a curve.
const unavailableSchema = unavailableMeasurementSchema.omit({ status: true });
const sampleSchema = z.strictObject({ value: z.number(), reference: z.number() });
const curvePointSchema = z.strictObject({ at: z.number(), values: z.array(z.number()) });
const measurementsSchema = z.strictObject({
  figures: z.record(z.string(), z.union([z.array(sampleSchema), unavailableSchema])),
  connections: z.record(z.string(), z.int()).default({}),
  curves: z.record(z.string(), z.array(z.array(curvePointSchema))).default({}),
});
const messageSchema = z.union([
  z.strictObject({ started: z.string() }),
  z.strictObject({ ended: z.string(), outcome: z.union([measurementsSchema, unavailableSchema]) }),
]);

async function measureSubject(
  subject: BenchmarkSubject,
  benchmarks: readonly BenchmarkDefinition[],
  {
    rounds: roundCount,
    listener,
  }: { readonly rounds: number; readonly listener: ProgressListener },
): Promise<ReadonlyMap<string, BenchmarkOutcome>> {
  const outcomes = new Map<string, BenchmarkOutcome>();
  if (benchmarks.length === 0) return outcomes;
  const script = new URL("subject-process.ts", import.meta.url);
  const names = benchmarks.map(({ name }) => name);
  // Standard output is reserved for the final table, so the child prints to standard error.
  const child = fork(script, [subject, String(roundCount), ...names], {
    stdio: ["ignore", 2, 2, "ipc"],
  });
  child.on("message", (rawMessage) => {
    const event = messageSchema.parse(rawMessage);
    if ("started" in event) return listener.onStart(`${subject}/${event.started}`);
    outcomes.set(event.ended, event.outcome);
    const benchmark = benchmarks.find(({ name }) => name === event.ended);
    if (benchmark === undefined) throw new Error(`${subject} has no part ${event.ended}`);
    listener.onEnd(`${subject}/${event.ended}`, buildFigures(subject, benchmark, event.outcome));
  });
  await once(child, "close");
  return outcomes;
}
