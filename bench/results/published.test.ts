import { readFileSync } from "node:fs";
import path from "node:path";
import { benchmarkSubjects, decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { omitRecorded } from "../harness/result-files.ts";
import { loadBenchmarks } from "../harness/subjects.ts";

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(path.join(import.meta.dirname, name), "utf8"));
const { figures: ownFigures, curves } = readReport("published.json");
const { figures: recordedFigures } = readReport("admission.json");
const figures = [...ownFigures, ...recordedFigures];

test("no figure is in two result files", () => {
  const ids = figures.map(({ id }) => id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test("publishing measures every admission benchmark except those of the recorded run", async () => {
  const benchmarks = await loadBenchmarks("admission");
  const [kept] = omitRecorded([{ subject: "admission", benchmarks }]);
  expect(kept?.benchmarks).toEqual(
    benchmarks.filter(({ name }) => !/^postgres-(history-|funds)/.test(name)),
  );
});

/**
 * The published results may omit whole benchmarks, but must not contain figures (measured quantities) that have since
 * been removed.
 */
test("the published results list exactly the measurements that their benchmarks currently define", async () => {
  const publishedIds = new Set(figures.map(({ id }) => id));
  const benchmarks = (await Promise.all(benchmarkSubjects.map(loadBenchmarks))).flat();
  const publishedBenchmarks = benchmarks.filter((benchmark) =>
    benchmark.figures.some(({ id }) => publishedIds.has(id)),
  );
  const plannedIds = publishedBenchmarks.flatMap((benchmark) =>
    benchmark.figures.map(({ id }) => id),
  );
  expect(plannedIds.sort()).toEqual([...publishedIds].sort());
  const plannedCurveIds = benchmarks
    .flatMap((benchmark) => benchmark.curves ?? [])
    .map(({ id }) => id);
  expect(plannedCurveIds).toEqual(expect.arrayContaining(curves.map(({ id }) => id)));
});
