import { expect, test } from "vitest";
import { createPage, createRate } from "./benchmark.testing.ts";

test.for([
  ["more", [30, 5, 20], [20, 5]],
  ["less", [30, 5, 20], [20, 30]],
  ["more", [40, 30, 5, 20], [20, 5]],
  ["less", [40, 30, 5, 20], [30, 40]],
  ["more", [30, 20], [20]],
  ["more", [], [undefined]],
] as const)("where %s is better, the results %j get the bars %j", ([better, values, bars]) => {
  const figures = values.map((value) => ({
    ...createRate(`admission/postgres-hot-${value}`, value, 10),
    better,
  }));
  const { median, worst } = createPage(figures).getRival("statements");
  const rows = median === undefined ? [worst] : [median, worst];
  expect(rows.map((row) => row && Number(row.outcome.ours))).toEqual(bars);
});

test.for([
  ["a higher rate", "more", 7773, 961.1, [7.7, 8.1], "8.1", "better"],
  ["a lower rate", "more", 411.5, 2221, [0.15, 0.21], "5.4", "worse"],
  ["a shorter time", "less", 1690, 6015, [0.23, 0.26], "3.6", "better"],
  ["a longer time", "less", 280.4, 53.42, [5, 6.4], "5.2", "worse"],
  ["a range that includes one", "more", 1521, 1838, [0.74, 1.009], "1.2", "unclear"],
  ["a range that starts at one", "more", 1200, 1000, [1, 1.3], "1.2", "unclear"],
  ["a range that ends at one", "more", 1000, 1200, [0.7, 1], "1.2", "unclear"],
  ["a lower median with higher rounds", "more", 1000, 1200, [1.1, 1.3], "1.2", "unclear"],
  ["a higher median with lower rounds", "less", 1200, 1000, [0.8, 0.9], "1.2", "unclear"],
  ["a small gain in every round", "more", 1049, 1000, [1.04, 1.06], "1.05", "better"],
  ["a small loss in every round", "more", 1000, 1040, [0.84, 0.97], "1.04", "worse"],
  ["medians that print alike", "more", 999.6, 1000, [0.98, 0.99], "1.00", "unclear"],
  ["medians that print as 245 and 101", "more", 245.4, 100.5, [2.4, 2.5], "2.4", "better"],
  ["medians that print as 246 and 100", "more", 245.5, 100.4, [2.4, 2.5], "2.5", "better"],
] as const)("the page judges %s", ([, better, value, baseline, [low, high], ratio, verdict]) => {
  const figure = createRate("ledger/add", value, baseline);
  const outcome = { ...figure.outcome, ratio: { low, median: low, high } };
  const [row] = createPage([{ ...figure, better, outcome }]).rows;
  expect(row?.outcome).toMatchObject({ ratio, verdict });
});

test.for([
  [2, "2.0"],
  [9.97, "10"],
  [818.6, "820"],
  [1234, "1,200"],
  [1.066, "1.07"],
  [1.097, "1.1"],
] as const)("the page prints the ratio %d as %s", ([gain, ratio]) => {
  const [row] = createPage([createRate("ledger/add", gain * 1000, 1000)]).rows;
  expect(row?.outcome).toMatchObject({ ratio });
});
