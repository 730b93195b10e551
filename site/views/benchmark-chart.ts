import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { compareWithBaseline, formatWithUnit } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import { type BenchmarkMessages, translateUnit } from "../i18n/en/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { formatGainTick, formatVerdict, verdictClasses } from "./benchmark-ratio.ts";
import { getFigureAnchor } from "./benchmark-table.ts";
import { renderInlineCode } from "./inline-code.ts";

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
};

/** Every chart has the same axis, on which 10× falls at the centre of an outer third. A longer bar is cut off. */
const extent = Math.log(10 ** 1.5);

/** Renders a bar for each measured speed, on a logarithmic axis: wins extend to the right, and losses to the left. */
export function renderBenchmarkChart(
  figures: readonly BenchmarkFigure[],
  context: RenderContext,
): MarkupElement {
  const ticks = [0.1, 1, 10].map((gain) =>
    element("span", {}, formatGainTick(gain, context.messages)),
  );
  return element(
    "ul",
    { class: "wide benchmark-chart" },
    element("li", { class: "axis", "aria-hidden": "true" }, element("div", {}, ticks)),
    figures.map((figure) => renderRow(figure, context)),
  );
}

function renderRow(figure: BenchmarkFigure, { language, messages }: RenderContext): Markup {
  const { outcome } = figure;
  if (outcome.status !== "measured") return undefined;
  const { factor, verdict } = compareWithBaseline(outcome, figure.better);
  const length = verdict === "unclear" ? 0 : 50 * Math.min(1, Math.log(factor) / extent);
  const bar = {
    x: (verdict === "worse" ? 50 - length : 50).toFixed(1),
    y: 2,
    width: length.toFixed(1),
    height: 6,
  };
  const unit = translateUnit(figure.unit, language);
  const amounts = messages.against(
    formatWithUnit(unit, outcome.value.median),
    formatWithUnit(unit, outcome.reference.median),
  );
  const title = renderInlineCode(localize(figure.title, language));
  const baseline = renderInlineCode(localize(figure.reference, language));
  return element(
    "li",
    { class: verdictClasses[verdict] },
    element(
      "span",
      {},
      element("a", { href: `#${getFigureAnchor(figure.id)}` }, title),
      element("span", { class: "beside" }, amounts),
      element("span", { class: "beside" }, messages.baselinePrefix, baseline),
    ),
    element(
      "svg",
      { viewBox: "0 0 100 10", preserveAspectRatio: "none", "aria-hidden": "true" },
      element("path", { class: "tick", d: "M16.67 0v10M83.33 0v10" }),
      element("rect", bar),
      element("path", { d: "M50 0v10" }),
    ),
    element(
      "span",
      {},
      element("b", {}, formatVerdict(outcome, figure, messages)),
      outcome.rounds === 1 ? element("span", { class: "range" }, messages.rounds(1)) : undefined,
    ),
  );
}
