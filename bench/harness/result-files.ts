import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import type { SubjectSelection } from "./subjects.ts";

const resultsDirectory = path.join(import.meta.dirname, "../results");

/** Returns whether a path names the checked-in results of everything but the recorded run. */
export function isPublishedFile(file: string): boolean {
  return path.resolve(file) === path.join(resultsDirectory, "published.json");
}

/** Removes the benchmarks that the recorded run measures, so that no figure has two published results. */
export function omitRecorded(selection: readonly SubjectSelection[]): readonly SubjectSelection[] {
  const recorded = decodeBenchmark(
    readFileSync(path.join(resultsDirectory, "admission.json"), "utf8"),
  );
  const recordedIds = new Set(recorded.figures.map(({ id }) => id));
  return selection
    .map(({ subject, benchmarks }) => ({
      subject,
      benchmarks: benchmarks.filter((each) => !each.figures.some(({ id }) => recordedIds.has(id))),
    }))
    .filter(({ benchmarks }) => benchmarks.length > 0);
}
