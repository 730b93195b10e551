import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { formatRatio } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import type { BenchmarkMessages } from "../i18n/messages/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { getFigureAnchor } from "./benchmark-table.ts";
import { renderInlineCode } from "./inline-code.ts";

type RenderContext = {
  readonly language: Language;
  readonly messages: BenchmarkMessages;
  /** The URL of the page with each result's details, if that is not the current page. */
  readonly detailsUrl?: string;
};

/** `speedup` is how many times as fast as its baseline the program is. It is below one for a loss. */
type ChartRow = { readonly figure: BenchmarkFigure; readonly speedup: number };

/** Renders a bar for each measured speed, on a logarithmic axis: wins extend to the right, and losses to the left. */
export function renderBenchmarkChart(
  figures: readonly BenchmarkFigure[],
  context: RenderContext,
): MarkupElement {
  const rows = figures.flatMap((figure): readonly ChartRow[] => {
    if (figure.outcome.status !== "measured") return [];
    const { median } = figure.outcome.ratio;
    return [{ figure, speedup: figure.better === "more" ? median : 1 / median }];
  });
  const extent = Math.max(1, ...rows.map(({ speedup }) => Math.abs(Math.log(speedup))));
  const items = rows.map((row) => renderRow(row, extent, context));
  return element("ul", { class: "wide benchmark-chart" }, items);
}

function renderRow(
  { figure, speedup }: ChartRow,
  extent: number,
  { language, messages, detailsUrl = "" }: RenderContext,
): Markup {
  const isWin = speedup >= 1;
  const length = (50 * Math.abs(Math.log(speedup))) / extent;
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
    { class: isWin ? "win" : "loss" },
    element(
      "span",
      {},
      element("a", { href: `${detailsUrl}#${getFigureAnchor(figure.id)}` }, title),
      element("span", { class: "beside" }, messages.baselinePrefix, baseline),
    ),
    element(
      "svg",
      { viewBox: "0 0 100 10", preserveAspectRatio: "none", "aria-hidden": "true" },
      element("rect", bar),
      element("path", { d: "M50 0v10" }),
    ),
    element(
      "b",
      {},
      isWin ? messages.faster(formatRatio(speedup)) : messages.slower(formatRatio(1 / speedup)),
    ),
  );
}
