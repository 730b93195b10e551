import { readFileSync } from "node:fs";
import path from "node:path";
import { benchmarkSubjects, decodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { loadBenchmarks } from "../harness/subjects.ts";

/** The published results may omit whole benchmarks, but must not contain figures that have since been removed. */
test("published.json contains only figures that still exist, and every figure of each benchmark that it includes", async () => {
  const file = path.join(import.meta.dirname, "published.json");
  const { figures, curves } = decodeBenchmark(readFileSync(file, "utf8"));
  const published = new Set(figures.map(({ id }) => id));
  const parts = (await Promise.all(benchmarkSubjects.map(loadBenchmarks))).flat();
  const publishedParts = parts.filter((part) => part.figures.some(({ id }) => published.has(id)));
  const plans = publishedParts.flatMap((part) => part.figures.map(({ id }) => id));
  expect(plans.sort()).toEqual([...published].sort());
  const known = parts.flatMap((part) => part.curves ?? []).map(({ id }) => id);
  expect(known).toEqual(expect.arrayContaining(curves.map(({ id }) => id)));
});
