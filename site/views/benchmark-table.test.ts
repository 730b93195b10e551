import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { expect, test } from "vitest";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { renderHtml } from "../markup/html.ts";
import { renderBenchmarkTable } from "./benchmark-table.ts";

const context = { language: "en", messages: benchmarkMessages.en } as const;
const spread = { median: 10, low: 9, high: 12 };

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
  ({ status: "measured", rounds, value: spread, reference: spread, ratio: spread, met }) as const;
const unavailable = { status: "unavailable", why: "failed", detail: "it <drifts>" } as const;

const cases: readonly (readonly [string, BenchmarkFigure, readonly string[], readonly string[]])[] =
  [
    [
      "without its internal target",
      createFigure(createMeasuredOutcome(false), 9),
      ["10 ms", "9× to 12×", "5 rounds"],
      ['class="mark', "≤", "Target"],
    ],
    [
      "that was measured once",
      createFigure(createMeasuredOutcome(null, 1)),
      ["10×", "measured once"],
      ["9× to 12×"],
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
    const html = renderHtml(renderBenchmarkTable("A table", [benchmarkFigure], context));
    expect(html).toContain('<tr id="ledger-relay"');
    expect(html).toContain("relaying with <code>evenly</code>");
    expect(html).toContain("reading &lt;rows&gt;");
    for (const part of expectedParts) expect(html).toContain(part);
    for (const part of unexpectedParts) expect(html).not.toContain(part);
  },
);

test("the table row of a benchmark links only to the model file that it was measured on", () => {
  const models = [
    { name: "a.pml", href: "/a.pml", figures: ["ledger/relay"] },
    { name: "b.pml", href: "/b.pml", figures: ["ledger/other"] },
  ];
  const html = renderHtml(
    renderBenchmarkTable("A table", [createFigure(unavailable)], { ...context, models }),
  );
  expect(html.match(/<a href.*?<\/a>/g)).toEqual(['<a href="/a.pml">a.pml</a>']);
});
