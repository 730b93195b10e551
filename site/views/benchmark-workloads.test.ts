import { expect, test } from "vitest";
import { createRate } from "../data/benchmark.testing.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { renderHtml } from "../markup/html.ts";
import { renderWorkloadTable } from "./benchmark-workloads.ts";

const rate = (name: string, value: number, baseline: number, rounds?: number) =>
  createRate(`admission/postgres-${name}`, value, baseline, rounds);

/** Returns the text of each row below the header, with `|` after each cell. */
function renderRows(...figures: readonly ReturnType<typeof rate>[]): readonly string[] {
  const html = renderHtml(renderWorkloadTable(figures, benchmarkMessages.en));
  const rows = (html.match(/<tr>.*?<\/tr>/g) ?? []).slice(1);
  return rows.map((row) => row.replaceAll(/<\/t[hd]>/g, "|").replaceAll(/<.*?>/g, ""));
}

test.for([
  ["history-uniform-100", "loop-history-100", "100"],
  ["shared-hot-1000", "loop-shared-1000", "1,000"],
  ["funds-lacking-2-16", "loop-funds-lacking-2-16", "16"],
] as const)("the row of %s has the hand-written batch %s", ([name, batch, inFlight]) => {
  expect(renderRows(rate(name, 3000, 1000), rate(batch, 3000, 4500))[1]).toBe(
    `${inFlight}|3,000|1,000 yichus 3.0× faster|4,500 yichus 1.5× slower|`,
  );
});

test.for([
  ["other rounds", rate("history-uniform-100", 3075, 3223), rate("loop-history-100", 3076, 900)],
  ["other accounts", rate("history-hot-100", 3075, 3223), rate("loop-history-100", 3075, 900)],
] as const)("a hand-written batch of %s is not measured", ([, ...figures]) => {
  expect(renderRows(...figures)[1]).toBe("100|3,075|3,223 yichus 1.05× slower|not measured|");
});

test.for([
  [5, "0.71× to 1.03×"],
  [1, "no range"],
] as const)("an unclear difference over %d rounds shows %s", ([rounds, range]) => {
  const figure = rate("history-hot-100", 6117, 8311, rounds);
  const outcome = { ...figure.outcome, ratio: { low: 0.712, median: 0.9, high: 1.031 } };
  expect(renderRows({ ...figure, outcome })[1]).toContain(`|8,311 no clear difference ${range}|`);
});

test("a row gives the number of connections that its statements were measured on", () => {
  const reference = { en: "one hand-tuned SQL statement per transfer, 4 connections" };
  expect(renderRows({ ...rate("history-hot-100", 3000, 1000), reference })[1]).toBe(
    "100|3,000|1,000 yichus 3.0× faster 4 connections|not measured|",
  );
});

test("a workload's rows are its throughputs beside SQL, by number in flight", () => {
  const rows = renderRows(
    rate("unnamed-1", 10, 20, 1),
    rate("locked-rate-sql-1000", 30, 10),
    rate("locked-rate-sql-100", 20, 10),
    rate("locked-rate-own-100", 20, 40),
    rate("locked-p99-sql-100", 5, 1),
  );
  expect(rows).toEqual([
    "An unrelated row stays locked|",
    "100|20|10 yichus 2.0× faster|not measured|",
    "1,000|30|10 yichus 3.0× faster|not measured|",
    "unnamed|",
    "1|10 one round|20 yichus 2.0× slower|not measured|",
  ]);
});
