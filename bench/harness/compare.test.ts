import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { createBenchmarkReport, createFigure } from "./benchmark.testing.ts";
import { compareResults, formatComparison } from "./compare.ts";

const createUnavailableFigure = (id: string, reason: "failed" | "quick") =>
  createFigure(
    id,
    { median: 1 },
    { outcome: { status: "unavailable", why: reason, detail: null } },
  );

// The earlier result has a median of 10 and quartiles of 8 and 12. Its spread (the upper quartile divided by the
// lower) therefore tolerates a change by a factor of 1.5.
const earlierSpread = { median: 10, low: 8, high: 12 };
const cases: readonly (readonly [string, BenchmarkFigure, BenchmarkFigure, string])[] = [
  [
    "reports no change for an identical measurement",
    createFigure("language/a", earlierSpread),
    createFigure("language/a", earlierSpread),
    "",
  ],
  [
    "ignores a slowdown that is within the interquartile spread",
    createFigure("language/a", earlierSpread),
    createFigure("language/a", { median: 14.9 }),
    "",
  ],
  [
    "reports a slowdown that exceeds the interquartile spread",
    createFigure("language/a", earlierSpread),
    createFigure("language/a", { median: 15.1 }),
    "slower",
  ],
  [
    "ignores a slowdown that is within the combined interquartile spread of both results",
    createFigure("language/a", earlierSpread),
    createFigure("language/a", { median: 16, low: 14, high: 18 }),
    "",
  ],
  [
    "reports a speedup that exceeds the interquartile spread",
    createFigure("language/a", earlierSpread),
    createFigure("language/a", { median: 6.6 }),
    "faster",
  ],
  [
    "reports a drop in a higher-is-better measurement as slower",
    createFigure("language/a", earlierSpread, { better: "more" }),
    createFigure("language/a", { median: 6.6 }, { better: "more" }),
    "slower",
  ],
  [
    "reports a rise in a higher-is-better measurement as faster",
    createFigure("language/a", earlierSpread, { better: "more" }),
    createFigure("language/a", { median: 15.1 }, { better: "more" }),
    "faster",
  ],
  [
    "ignores a slowdown between single-round results that is within the default tolerance",
    createFigure("language/a", { median: 10 }, { rounds: 1 }),
    createFigure("language/a", { median: 15.6 }, { rounds: 1 }),
    "",
  ],
  [
    "reports a slowdown between single-round results that exceeds the default tolerance",
    createFigure("language/a", { median: 10 }, { rounds: 1 }),
    createFigure("language/a", { median: 15.7 }, { rounds: 1 }),
    "slower",
  ],
  [
    "reports a measurement that succeeded earlier and now fails as missing",
    createFigure("language/a", earlierSpread),
    createUnavailableFigure("language/a", "failed"),
    "missing",
  ],
  [
    "ignores a measurement that --quick skipped",
    createFigure("language/a", earlierSpread),
    createUnavailableFigure("language/a", "quick"),
    "",
  ],
  [
    "ignores a measurement that the earlier result does not contain",
    createFigure("language/b", earlierSpread),
    createFigure("language/a", { median: 99 }),
    "",
  ],
];

test.each(cases)("compareResults %s", (_, previous, current, expected) => {
  const { regressions, improvements, missing } = compareResults(
    createBenchmarkReport(previous),
    createBenchmarkReport(current),
  );
  const changes = [
    ...regressions.map(({ id }) => `slower ${id}`),
    ...improvements.map(({ id }) => `faster ${id}`),
    ...missing.map((id) => `missing ${id}`),
  ];
  expect(changes).toEqual(expected === "" ? [] : [`${expected} language/a`]);
});

test("formatComparison prints a regression with its old and new ratios to the baseline", () => {
  const comparison = compareResults(
    createBenchmarkReport(
      createFigure("language/a", earlierSpread),
      createFigure("language/b", earlierSpread),
    ),
    createBenchmarkReport(
      createFigure("language/a", { median: 20 }),
      createFigure("language/b", earlierSpread),
    ),
  );
  expect(formatComparison(comparison).split("\n")).toEqual([
    "slower language/a: was 10×, now 20× (a figure; a factor of up to 1.5 is within the spread)",
    "2 compared: 1 slower by more than the spread, 0 faster",
  ]);
});
