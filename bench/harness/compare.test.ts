import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { benchmark, figure } from "./benchmark.testing.ts";
import { compareResults, formatComparison } from "./compare.ts";

const unavailable = (id: string, why: "failed" | "quick") =>
  figure(id, { median: 1 }, { outcome: { status: "unavailable", why, detail: null } });

// The earlier result has median 10 and quartiles 8 and 12, so its spread alone allows a factor of 1.5.
const before = { median: 10, low: 8, high: 12 };
const cases: readonly (readonly [string, BenchmarkFigure, BenchmarkFigure, string])[] = [
  [
    "reports no change for an identical figure",
    figure("language/a", before),
    figure("language/a", before),
    "",
  ],
  [
    "ignores a slowdown within the spread",
    figure("language/a", before),
    figure("language/a", { median: 14.9 }),
    "",
  ],
  [
    "reports a slowdown beyond the spread",
    figure("language/a", before),
    figure("language/a", { median: 15.1 }),
    "slower",
  ],
  [
    "ignores a slowdown within the combined spread of both results",
    figure("language/a", before),
    figure("language/a", { median: 16, low: 14, high: 18 }),
    "",
  ],
  [
    "reports a speedup beyond the spread",
    figure("language/a", before),
    figure("language/a", { median: 6.6 }),
    "faster",
  ],
  [
    "reports a drop in a higher-is-better figure as slower",
    figure("language/a", before, { better: "more" }),
    figure("language/a", { median: 6.6 }, { better: "more" }),
    "slower",
  ],
  [
    "reports a rise in a higher-is-better figure as faster",
    figure("language/a", before, { better: "more" }),
    figure("language/a", { median: 15.1 }, { better: "more" }),
    "faster",
  ],
  [
    "ignores a single-round slowdown within the assumed spread",
    figure("language/a", { median: 10 }, { rounds: 1 }),
    figure("language/a", { median: 15.6 }, { rounds: 1 }),
    "",
  ],
  [
    "reports a single-round slowdown beyond the assumed spread",
    figure("language/a", { median: 10 }, { rounds: 1 }),
    figure("language/a", { median: 15.7 }, { rounds: 1 }),
    "slower",
  ],
  [
    "reports a figure whose measurement now fails as missing",
    figure("language/a", before),
    unavailable("language/a", "failed"),
    "missing",
  ],
  [
    "ignores a figure that --quick skipped",
    figure("language/a", before),
    unavailable("language/a", "quick"),
    "",
  ],
  [
    "ignores a figure that the earlier result lacks",
    figure("language/b", before),
    figure("language/a", { median: 99 }),
    "",
  ],
];

test.each(cases)("%s", (_, previous, current, expected) => {
  const { regressions, improvements, missing } = compareResults(
    benchmark(previous),
    benchmark(current),
  );
  const changes = [
    ...regressions.map(({ id }) => `slower ${id}`),
    ...improvements.map(({ id }) => `faster ${id}`),
    ...missing.map((id) => `missing ${id}`),
  ];
  expect(changes).toEqual(expected === "" ? [] : [`${expected} language/a`]);
});

test("prints a regression with its old and new ratios", () => {
  const comparison = compareResults(
    benchmark(figure("language/a", before), figure("language/b", before)),
    benchmark(figure("language/a", { median: 20 }), figure("language/b", before)),
  );
  expect(formatComparison(comparison).split("\n")).toEqual([
    "slower language/a: was 10×, now 20× (a figure; a factor of up to 1.5 is within the spread)",
    "2 compared: 1 slower by more than the spread, 0 faster",
  ]);
});
