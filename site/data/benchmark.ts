import {
  type BenchmarkReport,
  type BenchmarkSubject,
  decodeBenchmark,
} from "@receipts/formats/site/benchmark.ts";
import { fileLink } from "../i18n/links.ts";
import { failBuild } from "./fail-build.ts";
import { readRepositoryFile } from "./repository.ts";

/** The published results, which a maintainer produces with `npm run bench` and checks in. */
const file = "bench/results/published.json";

/** The path under which the site publishes that file. */
export const benchmarkPath = "bench.json";

/** Returns the text of the results file. Fails the build if it is missing. */
export function readBenchmarkText(): string {
  return (
    readRepositoryFile(file) ?? failBuild(file, "is missing: `npm run bench -- --out` writes it")
  );
}

export function loadBenchmark(): BenchmarkReport {
  return decodeBenchmark(readBenchmarkText());
}

/** The sections of the benchmarks page, and the subjects that each contains. */
const subjectsByProgram = [
  ["yichus", ["admission", "interleaving", "language"]],
  ["evenly", ["ledger"]],
  ["receipts", ["manifest", "site"]],
] as const satisfies readonly (readonly [string, readonly BenchmarkSubject[]])[];

/**
 * The ids of the results that each section shows as bars, in order. A bar reads as a win or a loss, so its baseline must
 * do the same work.
 */
const headlinePatterns = [
  /^interleaving\/race-doctors$/,
  /^interleaving\/race-scan$/,
  /^interleaving\/(seven-different|outbox-)/,
  /^ledger\/append-transfer-[18]$/,
  /^manifest\/(no|one)-change$/,
];

/** Groups the results (`figures`) and the scaling curves by program and subject, and selects each program's headline results. */
export function groupBenchmarkSections({ figures, curves }: BenchmarkReport) {
  const headlines = headlinePatterns.flatMap((pattern) =>
    figures.filter(({ id }) => pattern.test(id)),
  );
  return subjectsByProgram.map(([program, subjects]) => ({
    program,
    headline: subjects.flatMap((subject) => headlines.filter((it) => it.subject === subject)),
    subjects: subjects
      .map((subject) => ({
        subject,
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
