import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import type { SubjectSelection } from "./subjects.ts";

const resultsDirectory = path.join(import.meta.dirname, "../results");

/** The checked-in results that `--out` writes. Each describes its own machine. */
const publishedFiles = ["published.json", "postgres.json"];

/** Returns the names of the other checked-in results, if the path names one of those that `--out` writes. */
export function listOtherResults(file: string): readonly string[] {
  const others = publishedFiles.filter(
    (name) => path.resolve(file) !== path.join(resultsDirectory, name),
  );
  return others.length < publishedFiles.length ? [...others, "admission.json"] : [];
}

/** Removes the benchmarks that have figures in these checked-in results, so that none has two published results. */
export function omitPublished(
  selection: readonly SubjectSelection[],
  names: readonly string[],
): readonly SubjectSelection[] {
  const figures = names.flatMap(
    (name) => decodeBenchmark(readFileSync(path.join(resultsDirectory, name), "utf8")).figures,
  );
  const publishedIds = new Set(figures.map(({ id }) => id));
  return selection
    .map(({ subject, benchmarks }) => ({
      subject,
      benchmarks: benchmarks.filter((each) => !each.figures.some(({ id }) => publishedIds.has(id))),
    }))
    .filter(({ benchmarks }) => benchmarks.length > 0);
}
