import { type Language, localize } from "@receipts/formats/site/languages.ts";
import { element, type Markup, type MarkupElement } from "@receipts/markup/markup.ts";
import type { BenchmarkPage, Comparison, RivalResults } from "../data/benchmark-page.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatVerdict, verdictClasses } from "./benchmark-ratio.ts";
import { getFigureAnchor } from "./benchmark-table.ts";
import { renderInlineCode } from "./inline-code.ts";

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
};

/** The groups of the chart, in order. */
const programs = [
  {
    name: "yichus admit",
    anchor: "yichus",
    rivals: ["hotAccount", "statements", "statementLatency", "batch"],
  },
  { name: "yichus race", anchor: "yichus-race", rivals: ["isolationtester"] },
  { name: "yichus interleave", anchor: "yichus-interleave", rivals: ["spin", "spinWithCompiling"] },
  { name: "evenly", anchor: "evenly", rivals: ["pgledger", "hledger", "ledger"] },
  { name: "receipts", anchor: "receipts", rivals: ["dvc"] },
] as const;

/** On the axis, 10× falls at the centre of an outer third. A longer bar is cut off. */
const extent = Math.log(10 ** 1.5);

/** Renders each program's main comparisons on one logarithmic axis: wins extend to the right, and losses to the left. */
export function renderBenchmarkChart(
  { getRival }: BenchmarkPage,
  context: RenderContext,
): MarkupElement {
  const { times, slower, faster, chart } = context.messages;
  const ticks = [slower(times("10")), times("1"), faster(times("10"))].map((text) =>
    element("span", {}, text),
  );
  const groups = programs.map(({ name, anchor, rivals }) => {
    const rows = rivals.map((rival) => {
      const results = getRival(rival);
      const render = (rank: "median" | "worst") =>
        renderRow(renderInlineCode(chart.rivals[rival]), results, rank, context);
      return [results.median && render("median"), render("worst")];
    });
    return [element("h3", { id: anchor }, name), element("ul", {}, rows)];
  });
  return element(
    "figure",
    { class: "wide benchmark-chart" },
    element("div", { class: "axis", "aria-hidden": "true" }, element("div", {}, ticks)),
    groups,
    element("figcaption", {}, chart.caption),
  );
}

function renderRow(
  name: Markup,
  { count, ...bars }: RivalResults,
  rank: "median" | "worst",
  { language, messages }: RenderContext,
): Markup {
  const figure = bars[rank];
  if (figure === undefined)
    return element(
      "li",
      {},
      element("span", {}, name),
      element("span", { class: "range" }, messages.unavailable),
    );
  const { outcome } = figure;
  const workload = renderInlineCode(localize(figure.title, language));
  return element(
    "li",
    { class: verdictClasses[outcome.verdict] },
    element(
      "span",
      {},
      element("a", { href: `#${getFigureAnchor(figure.id)}` }, name),
      rank === "worst" ? element("span", { class: "beside" }, workload) : undefined,
    ),
    renderBar(outcome),
    element(
      "span",
      {},
      element("b", {}, formatVerdict(figure, messages)),
      count && element("span", { class: "range" }, messages.chart[rank](count)),
      outcome.rounds === 1 ? element("span", { class: "range" }, messages.rounds(1)) : undefined,
    ),
  );
}

function renderBar({ gain, verdict }: Comparison): Markup {
  const length = verdict === "unclear" ? 0 : 50 * Math.min(1, Math.abs(Math.log(gain)) / extent);
  const start = verdict === "worse" ? 50 - length : 50;
  return element(
    "svg",
    { viewBox: "0 0 100 10", preserveAspectRatio: "none", "aria-hidden": "true" },
    element("path", { class: "tick", d: "M16.67 0v10M83.33 0v10" }),
    element("rect", { x: start.toFixed(1), y: 2, width: length.toFixed(1), height: 6 }),
    element("path", { d: "M50 0v10" }),
  );
}
