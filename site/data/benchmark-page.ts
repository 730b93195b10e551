import type {
  BenchmarkFigure,
  BenchmarkReport,
  UnavailableMeasurement,
} from "@receipts/formats/site/benchmark.ts";
import * as z from "zod";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { failBuild } from "./fail-build.ts";

/** The run that computes every number of the benchmark page, and its output. */
export const speedRun = { id: "speed/summary", output: "speed.json" } as const;

export type Rival = keyof BenchmarkMessages["chart"]["rivals"] | "spinMemory";

/** Returns the text that stands for the value at a pointer into the run's output. */
export type CiteValue = (pointer: string, value: string | number) => string;

/** A result beside its baseline. Each amount and ratio is a text from `CiteValue`. */
export type Comparison = z.infer<typeof comparisonSchema> & { readonly status: "measured" };

/** A benchmark, or a point of its curve. */
export type BenchmarkRow = Pick<
  BenchmarkFigure,
  "id" | "subject" | "title" | "reference" | "unit"
> & { readonly outcome: Comparison | UnavailableMeasurement };

export type MeasuredRow = BenchmarkRow & { readonly outcome: Comparison };

/** The results against a rival. `count` is undefined unless there are several. */
export type RivalResults = Readonly<Record<"median" | "worst", MeasuredRow | undefined>> & {
  readonly count: string | undefined;
};

/** The throughput of `yichus/postgres` at one number in flight, beside each baseline of the same rounds. */
export type WorkloadRow = Readonly<Record<"statements" | "batch", MeasuredRow | undefined>> & {
  readonly name: string;
  readonly inFlight: number;
};

export type BenchmarkPage = {
  readonly rows: readonly BenchmarkRow[];
  readonly getRival: (rival: Rival) => RivalResults;
  readonly workloads: readonly WorkloadRow[];
  /** The number of workloads that the hand-written batch wins, and of all its workloads. */
  readonly batch: Readonly<Record<"wins" | "workloads", string>>;
};

const comparisonSchema = z.object({
  id: z.string(),
  /** The id in the report, which the points of a curve share. */
  figure: z.string(),
  point: z.object({ curve: z.string(), at: z.number() }).nullable(),
  rounds: z.int(),
  ours: z.string(),
  theirs: z.string(),
  verdict: z.enum(["better", "worse", "unclear"]),
  isSelfComparison: z.boolean(),
  ratio: z.string(),
  /** How many times better than its baseline the result is. It is below one for a loss. */
  gain: z.number(),
  range: z.object({ low: z.string(), high: z.string() }).nullable(),
});

const optionalId = z.string().nullable();

const speedsSchema = z.object({
  batch: z.object({ wins: z.int(), workloads: z.int() }),
  page: z.object({
    rivals: z.record(
      z.string(),
      z.object({ count: z.int(), median: optionalId, worst: optionalId }),
    ),
    workloads: z.array(
      z.object({ name: z.string(), inFlight: z.int(), statements: optionalId, batch: optionalId }),
    ),
    results: z.array(comparisonSchema),
  }),
});

/** Joins the labels of a report with the numbers in the run's output. */
export function createBenchmarkPage(
  report: Pick<BenchmarkReport, "figures" | "curves">,
  speeds: unknown,
  cite: CiteValue,
): BenchmarkPage {
  const { batch, page } = speedsSchema.parse(speeds);
  const comparisons = page.results.map((result, index): Comparison => {
    const citeField = (field: string, value: string) =>
      cite(`/page/results/${index}/${field}`, value);
    const { ours, theirs, ratio, range } = result;
    return {
      ...result,
      status: "measured",
      ours: citeField("ours", ours),
      theirs: citeField("theirs", theirs),
      ratio: citeField("ratio", ratio),
      range: range && {
        low: citeField("range/low", range.low),
        high: citeField("range/high", range.high),
      },
    };
  });
  const rows = report.figures.flatMap((figure) => listRows(figure, comparisons, report.curves));
  const findRow = (id: string | null) =>
    rows.find((row): row is MeasuredRow => row.id === id && row.outcome.status === "measured");
  return {
    rows,
    getRival: (rival) => {
      const { count, median, worst } =
        page.rivals[rival] ?? failBuild(speedRun.id, `has no results for the rival "${rival}"`);
      return {
        count: count > 1 ? cite(`/page/rivals/${rival}/count`, count) : undefined,
        median: findRow(median),
        worst: findRow(worst),
      };
    },
    workloads: page.workloads.map((workload) => ({
      ...workload,
      statements: findRow(workload.statements),
      batch: findRow(workload.batch),
    })),
    batch: {
      wins: cite("/batch/wins", batch.wins),
      workloads: cite("/batch/workloads", batch.workloads),
    },
  };
}

/** Lists a benchmark's row, after those of the smaller points of its curve. */
function listRows(
  { outcome: stored, ...labels }: BenchmarkFigure,
  comparisons: readonly Comparison[],
  curves: BenchmarkReport["curves"],
): readonly BenchmarkRow[] {
  if (stored.status === "unavailable") return [{ ...labels, outcome: stored }];
  const own = comparisons.filter(({ figure }) => figure === labels.id);
  if (own.length === 0)
    failBuild(speedRun.id, `has no result for ${labels.id}. Run npm run accept -- ${speedRun.id}`);
  return own.map((outcome) => {
    const { id, point } = outcome;
    const curve = curves.find((each) => each.id === point?.curve);
    const title = curve && { en: `${curve.title.en} (${curve.along.en}: ${point?.at})` };
    return { ...labels, id, title: title ?? labels.title, outcome };
  });
}
