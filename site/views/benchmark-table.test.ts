import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { expect, test } from "vitest";
import { createPage } from "../data/benchmark.testing.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { renderBenchmarkTable } from "./benchmark-table.ts";

const context = { language: "en", messages: benchmarkMessages.en } as const;
const spread = { median: 10, low: 9, high: 12 };
const exactly = (median: number) => ({ median, low: median, high: median });

function createFigure(outcome: BenchmarkFigure["outcome"], limit?: number): BenchmarkFigure {
  return {
    id: "ledger/relay",
    subject: "ledger",
    title: { en: "relaying with `evenly`", ja: "中継" },
    unit: "ms",
    better: "less",
    reference: { en: "reading <rows>", ja: "読むだけ" },
    target: limit === undefined ? null : { of: "value", limit },
    outcome,
  };
}

const createMeasuredOutcome = (met: boolean | null, rounds = 5) =>
  ({
    status: "measured",
    rounds,
    value: spread,
    reference: exactly(1),
    ratio: spread,
    met,
  }) as const;
const unavailable = { status: "unavailable", why: "failed", detail: "it <drifts>" } as const;

const cases: readonly (readonly [string, BenchmarkFigure, readonly string[], readonly string[]])[] =
  [
    [
      "without its internal target",
      createFigure(createMeasuredOutcome(false), 9),
      ["10 ms", "10× slower", "5 rounds"],
      ['class="mark', "≤", "Target"],
    ],
    [
      "of one round",
      createFigure(createMeasuredOutcome(null, 1)),
      ["10× slower", "one round"],
      ["12×"],
    ],
    [
      "that is a count",
      { ...createFigure(createMeasuredOutcome(null)), unit: "runs" },
      ["10 runs"],
      ["×"],
    ],
    [
      "that was not measured",
      createFigure(unavailable, 9),
      ["mark unavailable", "the measurement failed (it &lt;drifts&gt;)"],
      ["10 ms", "mark good", "mark bad"],
    ],
  ];

test.each(cases)(
  "renders the row of a benchmark figure %s",
  (_, benchmarkFigure, expectedParts, unexpectedParts) => {
    const html = renderHtml(
      renderBenchmarkTable("A table", createPage([benchmarkFigure]).rows, context),
    );
    expect(html).toContain('<tr id="ledger-relay"');
    expect(html).toContain("relaying with <code>evenly</code>");
    expect(html).toContain("reading &lt;rows&gt;");
    for (const part of expectedParts) expect(html).toContain(part);
    for (const part of unexpectedParts) expect(html).not.toContain(part);
  },
);

test.for([
  ["per second", "more", [2.4, 2.51, 2.6], "2.5× faster"],
  ["per second", "more", [0.25, 0.4, 0.5], "2.5× slower"],
  ["ms", "less", [2.4, 2.51, 2.6], "2.5× slower"],
  ["ms", "less", [0.25, 0.4, 0.5], "2.5× faster"],
  ["ms", "less", [0.5, 1.25, 4], "no clear difference"],
  ["s", "less", [1.41, 1.42, 1.43], "1.4× slower"],
  ["MB", "less", [14, 15, 16], "15× larger"],
  ["kB", "less", [0.25, 0.4, 0.5], "2.5× smaller"],
] as const)(
  "a ratio of %s, where %s is better, with the quartiles %j reads %s",
  ([unit, better, [low, median, high], text]) => {
    const outcome = {
      ...createMeasuredOutcome(null),
      value: exactly(median),
      ratio: { low, median, high },
    };
    const figure = { ...createFigure(outcome), unit, better };
    expect(
      renderHtml(renderBenchmarkTable("A table", createPage([figure]).rows, context)),
    ).toContain(`>${text}</td>`);
  },
);

test.for([
  ["interleaving/race-doctors", "3.6× faster"],
  ["interleaving/race-scan", "0.28× the baseline"],
] as const)("%s prints the quotient of its two figures as %s", ([id, text]) => {
  const outcome = {
    ...createMeasuredOutcome(null),
    value: exactly(1690),
    reference: exactly(6015),
    ratio: { low: 0.23, median: 0.24, high: 0.26 },
  };
  const figure = { ...createFigure(outcome), id };
  expect(renderHtml(renderBenchmarkTable("A table", createPage([figure]).rows, context))).toContain(
    `>${text}</td>`,
  );
});

test("the table row of a benchmark links only to the model file that it was measured on", () => {
  const models = [
    { name: "a.pml", href: "/a.pml", figures: ["ledger/relay"] },
    { name: "b.pml", href: "/b.pml", figures: ["ledger/other"] },
  ];
  const html = renderHtml(
    renderBenchmarkTable("A table", createPage([createFigure(unavailable)]).rows, {
      ...context,
      models,
    }),
  );
  expect(html.match(/<a href.*?<\/a>/g)).toEqual(['<a href="/a.pml">a.pml</a>']);
});
