import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import { element, type Markup, type MarkupElement } from "@receipts/markup/markup.ts";
import {
  type Headline,
  type MeasuredFigure,
  programs,
  selectHeadlines,
} from "../data/benchmark-headlines.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { formatGainTick, formatVerdict, verdictClasses } from "./benchmark-ratio.ts";
import { getFigureAnchor } from "./benchmark-table.ts";
import { renderInlineCode } from "./inline-code.ts";

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
};

/** On the axis, 10× falls at the centre of an outer third. A longer bar is cut off. */
const extent = Math.log(10 ** 1.5);

/** Renders each program's main comparisons on one logarithmic axis: wins extend to the right, and losses to the left. */
export function renderBenchmarkChart(
  figures: readonly BenchmarkFigure[],
  context: RenderContext,
): MarkupElement {
  const ticks = [0.1, 1, 10].map((gain) =>
    element("span", {}, formatGainTick(gain, context.messages)),
  );
  const groups = programs.map(({ name, anchor, rivals }) => {
    const headlines = rivals.flatMap((rival) => selectHeadlines(figures, rival));
    return [
      element("h3", { id: anchor }, name),
      element(
        "ul",
        {},
        headlines.map((headline) => renderRow(headline, context)),
      ),
    ];
  });
  return element(
    "figure",
    { class: "wide benchmark-chart" },
    element("div", { class: "axis", "aria-hidden": "true" }, element("div", {}, ticks)),
    groups,
    element("figcaption", {}, context.messages.chart.caption),
  );
}

function renderRow(
  { rival, rank, count, figure }: Headline,
  { language, messages }: RenderContext,
): Markup {
  const name = renderInlineCode(messages.chart.rivals[rival]);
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
    { class: verdictClasses[compareWithBaseline(outcome, figure.better).verdict] },
    element(
      "span",
      {},
      element("a", { href: `#${getFigureAnchor(figure.id)}` }, name),
      rank === "worst" ? element("span", { class: "beside" }, workload) : undefined,
    ),
    renderBar(figure),
    element(
      "span",
      {},
      element("b", {}, formatVerdict(outcome, figure, messages)),
      count > 1 ? element("span", { class: "range" }, messages.chart[rank](count)) : undefined,
      outcome.rounds === 1 ? element("span", { class: "range" }, messages.rounds(1)) : undefined,
    ),
  );
}

function renderBar({ outcome, better }: MeasuredFigure): Markup {
  const { factor, verdict } = compareWithBaseline(outcome, better);
  const length = verdict === "unclear" ? 0 : 50 * Math.min(1, Math.log(factor) / extent);
  const start = verdict === "worse" ? 50 - length : 50;
  return element(
    "svg",
    { viewBox: "0 0 100 10", preserveAspectRatio: "none", "aria-hidden": "true" },
    element("path", { class: "tick", d: "M16.67 0v10M83.33 0v10" }),
    element("rect", { x: start.toFixed(1), y: 2, width: length.toFixed(1), height: 6 }),
    element("path", { d: "M50 0v10" }),
  );
}
