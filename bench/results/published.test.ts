import { readFileSync } from "node:fs";
import path from "node:path";
import { benchmarkSubjects, decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { listOtherResults, omitPublished } from "../harness/result-files.ts";
import { loadBenchmarks } from "../harness/subjects.ts";

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(path.join(import.meta.dirname, name), "utf8"));
const { figures: ownFigures, curves } = readReport("published.json");
const { figures: recordedFigures } = readReport("admission.json");
const figures = [...ownFigures, ...readReport("postgres.json").figures, ...recordedFigures];

test("no figure is in two result files", () => {
  const ids = figures.map(({ id }) => id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test.for([
  ["published.json", /^(?!postgres-)/],
  ["postgres.json", /^postgres-(?!history-)/],
] as const)("publishing %s measures only its own admission benchmarks", async ([name, pattern]) => {
  const benchmarks = await loadBenchmarks("admission");
  const others = listOtherResults(path.join(import.meta.dirname, name));
  const [kept] = omitPublished([{ subject: "admission", benchmarks }], others);
  expect(kept?.benchmarks).toEqual(benchmarks.filter((each) => pattern.test(each.name)));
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
