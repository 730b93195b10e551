import { expect, test } from "vitest";
import { createRate } from "./benchmark.testing.ts";
import { selectHeadlines } from "./benchmark-headlines.ts";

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
  const headlines = selectHeadlines(figures, "statements");
  expect(headlines.map(({ figure }) => figure?.outcome.value.median)).toEqual(bars);
});
