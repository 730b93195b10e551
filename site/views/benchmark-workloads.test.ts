import { renderHtml } from "@receipts/markup/html.ts";
import { expect, test } from "vitest";
import { createPage, createRate } from "../data/benchmark.testing.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { renderWorkloadTable } from "./benchmark-workloads.ts";

const rate = (name: string, value: number, baseline: number, rounds?: number) =>
  createRate(`admission/postgres-${name}`, value, baseline, rounds);

/** Returns the text of the row of uniform accounts with 100 in flight, with `|` after each cell. */
function renderRow(...figures: readonly ReturnType<typeof rate>[]): string | undefined {
  const html = renderHtml(renderWorkloadTable(createPage(figures).workloads, benchmarkMessages.en));
  const text = html
    .replaceAll("</tr>", "\n")
    .replaceAll(/<\/t[hd]>/g, "|")
    .replaceAll(/<.*?>/g, "");
  return /^Uniform accounts 100 in flight\|(.*)/m.exec(text)?.[1];
}

const uniform = rate("history-uniform-100", 3000, 1000);

test.for([
  [
    "both baselines",
    [uniform, rate("loop-history-100", 3000, 4500)],
    "3,000|1,000 yichus 3.0× faster|4,500 yichus 1.5× slower|",
  ],
  [
    "no batch of other rounds",
    [uniform, rate("loop-history-100", 3001, 4500)],
    "3,000|1,000 yichus 3.0× faster|not measured|",
  ],
  [
    "that it had one round",
    [rate("history-uniform-100", 10, 20, 1)],
    "10 one round|20 yichus 2.0× slower|not measured|",
  ],
  ["that it was not measured", [], "not measured|not measured|not measured|"],
] as const)("a workload's row shows %s", ([, figures, text]) => {
  expect(renderRow(...figures)).toBe(text);
});

test.for([
  [5, "0.71× to 1.03×"],
  [1, "no range"],
] as const)("an unclear difference over %d rounds shows %s", ([rounds, range]) => {
  const figure = rate("history-uniform-100", 6117, 8311, rounds);
  const outcome = { ...figure.outcome, ratio: { low: 0.712, median: 0.9, high: 1.031 } };
  expect(renderRow({ ...figure, outcome })).toContain(`|8,311 no clear difference ${range}|`);
});

test.for([
  [9923, "0.99× to 1.11×"],
  [8000, "0.90× to 1.10×"],
] as const)("the range of %d against 8,934 is widened to its quotient: %s", ([value, range]) => {
  const figure = rate("history-uniform-100", value, 8934);
  const outcome = { ...figure.outcome, ratio: { low: 0.99, median: 1.05, high: 1.1 } };
  expect(renderRow({ ...figure, outcome })).toContain(`|8,934 no clear difference ${range}|`);
});
