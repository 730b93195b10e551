import { expect, test } from "vitest";
import { benchmark, figure } from "./benchmark.testing.ts";
import { mergeResults } from "./merge-results.ts";

const earlier = benchmark(
  figure("language/a", { median: 1 }),
  figure("language/b", { median: 2 }),
  figure("site/a", { median: 3 }, { subject: "site" }),
);

test("replaces remeasured figures and keeps the others, grouped by subject", () => {
  const now = {
    ...benchmark(
      figure("language/a", { median: 9 }),
      figure("ledger/a", { median: 8 }, { subject: "ledger" }),
    ),
    startedOn: "2026-11-30T12:00:00.000Z",
    finishedOn: "2026-11-30T12:06:00.000Z",
  };
  const merged = mergeResults(earlier, now);
  if (!merged.ok) throw new Error(merged.error);
  const { startedOn, finishedOn, figures } = merged.value;
  expect([startedOn, finishedOn]).toEqual([earlier.startedOn, now.finishedOn]);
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

test("marks the commit as not clean when merging results from different commits", () => {
  const commit = { sha: "a".repeat(40), clean: true };
  const other = { sha: "b".repeat(40), clean: true };
  expect(mergeResults({ ...earlier, commit }, { ...earlier, commit })).toMatchObject({
    value: { commit },
  });
  expect(mergeResults({ ...earlier, commit }, { ...earlier, commit: other })).toMatchObject({
    value: { commit: { ...other, clean: false } },
  });
});

test("refuses to merge results from different machines", () => {
  const machine = { ...earlier.machine, processors: earlier.machine.processors + 1 };
  expect(mergeResults(earlier, { ...earlier, machine })).toEqual({
    ok: false,
    error: expect.stringContaining("a different machine"),
  });
});
