import type { BenchmarkCurve } from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement, formatWithUnit } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import { narrowGrowthFrame, wideGrowthFrame } from "../charts/growth.ts";
import { type BenchmarkMessages, translateUnit } from "../i18n/en/benchmark.ts";
import { element, type MarkupElement } from "../markup/markup.ts";
import { renderGrowthChart } from "./growth-chart.ts";
import { renderInlineCode } from "./inline-code.ts";
import { columnHead, numberCell, numberHead, row, rowHead, scrollable, table } from "./table.ts";

type RenderContext = { readonly language: Language; readonly messages: BenchmarkMessages };

/**
 * Renders a growth curve as a chart and as a table. The chart is rendered in a wide and a narrow size, and the style
 * sheet shows one of them.
 */
export function renderGrowthFigure(curve: BenchmarkCurve, context: RenderContext): MarkupElement {
  const { language, messages } = context;
  const name = `curve-${curve.id.replaceAll("/", "-")}`;
  const renderChart = (frame: typeof wideGrowthFrame, size: string) =>
    renderGrowthChart(curve, { frame, language, messages, name: `${name}-${size}` });
  return element(
    "figure",
    { class: "wide growth" },
    element("div", { class: "only-wide" }, renderChart(wideGrowthFrame, "wide")),
    element("div", { class: "only-narrow" }, renderChart(narrowGrowthFrame, "narrow")),
    element("figcaption", {}, renderInlineCode(localize(curve.title, language))),
    element(
      "details",
      { class: "receipts-fold" },
      element("summary", {}, messages.curve.asTable),
      scrollable(
        localize(curve.title, language).replaceAll("`", ""),
        renderGrowthTable(curve, context),
      ),
    ),
  );
}

/** Renders a row for each size and a column for each series. */
function renderGrowthTable(
  { series, along: xAxisLabel, unit }: BenchmarkCurve,
  context: RenderContext,
): MarkupElement {
  const { language } = context;
  const sizes = [
    ...new Set(series.flatMap(({ points }) => points.map(({ at: inputSize }) => inputSize))),
  ];
  const rows = sizes
    .toSorted((left, right) => left - right)
    .map((size) => {
      const cells = series.map(({ points }) => {
        const point = points.find(({ at: inputSize }) => inputSize === size);
        return point && formatWithUnit(translateUnit(unit, language), point.value.median);
      });
      return row(rowHead(formatMeasurement(size)), cells.map(numberCell));
    });
  const names = series.map(({ title }) => numberHead(renderInlineCode(localize(title, language))));
  return table({ head: [columnHead(localize(xAxisLabel, language)), names], rows });
}
