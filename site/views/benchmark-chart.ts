import { type BenchmarkFigure, getGain } from "@receipts/formats/site/benchmark.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { formatGain, formatGainTick, isTie } from "./benchmark-ratio.ts";
import { getFigureAnchor } from "./benchmark-table.ts";
import { renderInlineCode } from "./inline-code.ts";

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
};

/** `speedup` is how many times as fast as its baseline the program is. It is below one for a loss. */
type ChartRow = { readonly figure: BenchmarkFigure; readonly speedup: number };

/** Every chart has the same axis, on which 10× falls at the centre of an outer third. A longer bar is cut off. */
const extent = Math.log(10 ** 1.5);

/** Renders a bar for each measured speed, on a logarithmic axis: wins extend to the right, and losses to the left. */
export function renderBenchmarkChart(
  figures: readonly BenchmarkFigure[],
  context: RenderContext,
): MarkupElement {
  const rows = figures.flatMap((figure): readonly ChartRow[] => {
    if (figure.outcome.status !== "measured") return [];
    return [{ figure, speedup: getGain(figure.outcome, figure.better).median }];
  });
  const ticks = [0.1, 1, 10].map((gain) =>
    element("span", {}, formatGainTick(gain, context.messages)),
  );
  return element(
    "ul",
    { class: "wide benchmark-chart" },
    element("li", { class: "axis", "aria-hidden": "true" }, element("div", {}, ticks)),
    rows.map((row) => renderRow(row, context)),
  );
}

function renderRow({ figure, speedup }: ChartRow, { language, messages }: RenderContext): Markup {
  const isWin = speedup >= 1;
  const outcome = isWin ? "win" : "loss";
  const length = 50 * Math.min(1, Math.abs(Math.log(speedup)) / extent);
  const bar = {
    x: (isWin ? 50 : 50 - length).toFixed(1),
    y: 2,
    width: length.toFixed(1),
    height: 6,
  };
  const title = renderInlineCode(localize(figure.title, language));
  const baseline = renderInlineCode(localize(figure.reference, language));
  return element(
    "li",
    { class: isTie(speedup) ? "tie" : outcome },
    element(
      "span",
      {},
      element("a", { href: `#${getFigureAnchor(figure.id)}` }, title),
      element("span", { class: "beside" }, messages.baselinePrefix, baseline),
    ),
    element(
      "svg",
      { viewBox: "0 0 100 10", preserveAspectRatio: "none", "aria-hidden": "true" },
      element("path", { class: "tick", d: "M16.67 0v10M83.33 0v10" }),
      element("rect", bar),
      element("path", { d: "M50 0v10" }),
    ),
    element("b", {}, formatGain(speedup, messages, figure.unit)),
  );
}
