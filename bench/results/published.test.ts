import { readFileSync } from "node:fs";
import path from "node:path";
import { benchmarkSubjects, decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { rankResults } from "../../content/demos/speed/page.mjs";
import packageJson from "../../package.json" with { type: "json" };
import { omitRecorded } from "../harness/result-files.ts";
import { loadBenchmarks } from "../harness/subjects.ts";

const readReport = (name: string) =>
  decodeBenchmark(readFileSync(path.join(import.meta.dirname, name), "utf8"));
const { figures: ownFigures, curves, version } = readReport("published.json");
const { figures: recordedFigures } = readReport("admission.json");
const figures = [...ownFigures, ...recordedFigures];

test("no figure is in two result files", () => {
  const ids = figures.map(({ id }) => id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test("publishing measures every admission benchmark except those of the recorded run", async () => {
  const all = await loadBenchmarks("admission");
  const [kept] = omitRecorded([{ subject: "admission", benchmarks: all }]);
  expect(kept?.benchmarks).toEqual(
    all.filter(({ name }) => !/^postgres-(history-|funds)/.test(name)),
  );
});

const benchmarks = (await Promise.all(benchmarkSubjects.map(loadBenchmarks))).flat();
const plannedIds = benchmarks.flatMap((benchmark) => benchmark.figures.map(({ id }) => id));

test("every published figure and curve is still measured, and the results of this version have every figure", () => {
  const publishedIds = figures.map(({ id }) => id);
  const isCurrent = version === packageJson.version;
  const expectedIds = plannedIds.filter((id) => isCurrent || publishedIds.includes(id));
  expect(publishedIds.toSorted()).toEqual(expectedIds.toSorted());
  const plannedCurveIds = benchmarks
    .flatMap((benchmark) => benchmark.curves ?? [])
    .map(({ id }) => id);
  expect(plannedCurveIds).toEqual(expect.arrayContaining(curves.map(({ id }) => id)));
});

test.for([
  ["spin", ""],
  ["spinWithCompiling", "-compile"],
  ["spinMemory", "-memory"],
] as const)(
  "the page's comparison %s covers every model once it is measured",
  ([rival, suffix]) => {
    const results: readonly { readonly id: string }[] = rankResults(
      plannedIds.map((id) => ({ id, gain: 1 })),
      rival,
    );
    expect(results.map(({ id }) => id).toSorted()).toEqual(
      ["counter-7", "outbox-5", "outbox-6", "withdrawals"].map(
        (model) => `interleaving/${model}${suffix}`,
      ),
    );
  },
);
