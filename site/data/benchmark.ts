import {
  type Benchmark,
  type BenchmarkSubject,
  benchmarkSubjects,
  decodeBenchmark,
} from "@receipts/formats/benchmark.ts";
import { fault } from "./fault.ts";
import { repositoryText } from "./repository.ts";

/** The measurement that is shown: made by a person with `npm run bench` and checked in. */
const file = "bench/results/published.json";

/** The path under which the site publishes that file. */
export const benchmarkPath = "bench.json";

/** Returns the text of the measurement. Stops the build where there is none. */
export function benchmarkText(): string {
  return repositoryText(file) ?? fault(file, "is missing: `npm run bench -- --out` writes it");
}

export function shownBenchmark(): Benchmark {
  return decodeBenchmark(benchmarkText());
}

/** Groups figures and curves by subject. Omits subjects without figures. */
export function bySubject({ figures, curves }: Benchmark): readonly (Pick<
  Benchmark,
  "figures" | "curves"
> & {
  readonly subject: BenchmarkSubject;
})[] {
  return benchmarkSubjects
    .map((subject) => ({
      subject,
      figures: figures.filter((figure) => figure.subject === subject),
      curves: curves.filter((curve) => curve.subject === subject),
    }))
    .filter((each) => each.figures.length > 0);
}
