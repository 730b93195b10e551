import {
  type BenchmarkReport,
  benchmarkSubjects,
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

/**
 * The comparisons with other tools that appear at the top of the benchmarks page, in order. Ids without a result are
 * omitted.
 */
const headlineIds = [
  "admission/postgres-rules-hot-1000",
  "admission/postgres-rules-uniform-1000",
  "admission/postgres-rules-uniform-1",
  "admission/postgres-hot-1000",
  "admission/postgres-uniform-1000",
  "admission/postgres-uniform-1",
  "interleaving/race-doctors",
  "interleaving/seven-different",
  "interleaving/outbox-five",
  "interleaving/outbox-six",
  "ledger/append-transfer-1",
  "ledger/append-transfer-8",
  "manifest/no-change",
  "manifest/one-change",
];

/** Selects the headline results, and groups all results (`figures`) and the scaling curves by subject. */
export function groupBenchmarkSections({ figures, curves }: BenchmarkReport) {
  const headline = headlineIds.flatMap((id) => figures.filter((figure) => figure.id === id));
  const subjects = benchmarkSubjects
    .filter((subject) => figures.some((figure) => figure.subject === subject))
    .map((subject) => ({
      subject,
      figures: figures.filter((it) => it.subject === subject),
      curves: curves.filter((curve) => curve.subject === subject),
    }));
  return { headline, subjects };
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
