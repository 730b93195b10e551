import { expect, test } from "vitest";
import { createBenchmarkReport, createFigure } from "./benchmark.testing.ts";
import { mergeResults } from "./merge-results.ts";

const earlier = createBenchmarkReport(
  createFigure("language/a", { median: 1 }),
  createFigure("language/b", { median: 2 }),
  createFigure("site/a", { median: 3 }, { subject: "site" }),
);

test("mergeResults replaces the measurements that were repeated and keeps the others, grouped by subject", () => {
  const latest = {
    ...createBenchmarkReport(
      createFigure("language/a", { median: 9 }),
      createFigure("ledger/a", { median: 8 }, { subject: "ledger" }),
    ),
    startedOn: "2026-11-30T12:00:00.000Z",
    finishedOn: "2026-11-30T12:06:00.000Z",
  };
  const merged = mergeResults(earlier, latest);
  if (!merged.ok) throw new Error(merged.error);
  const { startedOn, finishedOn, figures } = merged.value;
  expect([startedOn, finishedOn]).toEqual([earlier.startedOn, latest.finishedOn]);
  const medians = figures.map(({ id, outcome }) => [
    id,
    outcome.status === "measured" && outcome.value.median,
  ]);
  expect(medians).toEqual([
    ["language/a", 9],
    ["language/b", 2],
    ["ledger/a", 8],
    ["site/a", 3],
  ]);
});

test("mergeResults marks the commit as not clean when the results come from different commits", () => {
  const commit = { sha: "a".repeat(40), clean: true };
  const otherCommit = { sha: "b".repeat(40), clean: true };
  expect(mergeResults({ ...earlier, commit }, { ...earlier, commit })).toMatchObject({
    value: { commit },
  });
  expect(mergeResults({ ...earlier, commit }, { ...earlier, commit: otherCommit })).toMatchObject({
    value: { commit: { ...otherCommit, clean: false } },
  });
});

test("mergeResults rejects results from different machines", () => {
  const machine = { ...earlier.machine, processors: earlier.machine.processors + 1 };
  expect(mergeResults(earlier, { ...earlier, machine })).toEqual({
    ok: false,
    error: expect.stringContaining("a different machine"),
  });
});

test("mergeResults accepts a machine that reports one page less of memory", () => {
  const withMemory = (memoryBytes: number) => ({
    ...earlier,
    machine: { ...earlier.machine, memoryBytes },
  });
  expect(mergeResults(withMemory(8e9), withMemory(8e9 - 4096))).toMatchObject({ ok: true });
});
