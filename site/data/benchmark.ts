import {
  type BenchmarkReport,
  type BenchmarkSubject,
  benchmarkSubjects,
  decodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { fileLink } from "../i18n/links.ts";
import { selectHeadlines } from "./benchmark-headlines.ts";
import { failBuild } from "./fail-build.ts";
import { readRepositoryFile } from "./repository.ts";

/** The path under which the site publishes the results. */
export const benchmarkPath = "bench.json";

/** The recorded run that measures the figures of the admission article. */
export const throughputRunId = "admission/throughput";

/**
 * Returns the figures of all three result files. The dates, the commit and the machine are those of `published.json`.
 */
export function loadBenchmark(): BenchmarkReport {
  const published = readReport("bench/results/published.json");
  const figures = [published, loadPostgresBenchmark(), loadRecordedBenchmark()].flatMap(
    (report) => report.figures,
  );
  return {
    ...published,
    figures: benchmarkSubjects.flatMap((subject) => figures.filter((it) => it.subject === subject)),
  };
}

/** Returns the results of admission on PostgreSQL that the recorded run does not measure. */
export function loadPostgresBenchmark(): BenchmarkReport {
  return readReport("bench/results/postgres.json");
}

/** Returns the recorded run's output. A rerun fails if the file differs from the accepted one. */
export function loadRecordedBenchmark(): BenchmarkReport {
  return readReport("bench/results/admission.json");
}

function readReport(file: string): BenchmarkReport {
  return decodeBenchmark(
    readRepositoryFile(file) ?? failBuild(file, "is missing: bench/README.md says how to write it"),
  );
}

/** The sections of the benchmarks page, and the subjects that each contains. */
const subjectsByProgram = [
  ["yichus", ["admission", "interleaving", "language"]],
  ["evenly", ["ledger"]],
  ["receipts", ["manifest", "site"]],
] as const satisfies readonly (readonly [string, readonly BenchmarkSubject[]])[];

/** Groups the results (`figures`) and the scaling curves by program and subject, and selects each subject's headline results. */
export function groupBenchmarkSections({ figures, curves }: BenchmarkReport) {
  const headlines = selectHeadlines(figures);
  return subjectsByProgram.map(([program, subjects]) => ({
    program,
    subjects: subjects
      .map((subject) => ({
        subject,
        headlines: headlines.filter((it) => it.subject === subject),
        figures: figures.filter((it) => it.subject === subject),
        curves: curves.filter((curve) => curve.subject === subject),
      }))
      .filter((section) => section.figures.length > 0),
  }));
}

/**
 * Returns the Promela models that the SPIN model checker verifies. Each comes with its URL and the ids of the
 * benchmark results that use it as their baseline.
 */
export function loadSpinModels() {
  const models = [
    { name: "outbox.pml", figures: ["interleaving/outbox-five", "interleaving/outbox-six"] },
    { name: "counter.pml", figures: ["interleaving/seven-different"] },
  ];
  return models.flatMap((model) => {
    const text = readRepositoryFile(`bench/interleaving/${model.name}`);
    return text === undefined ? [] : [{ ...model, text, href: fileLink(`bench/${model.name}`) }];
  });
}
