import type { BenchmarkCurve } from "@receipts/formats/site/benchmark.ts";
import { formatWithUnit } from "@receipts/formats/site/benchmark-format.ts";
import { type Language, localize } from "@receipts/formats/site/languages.ts";
import {
  type GrowthFrame,
  type GrowthLayout,
  type GrowthPoint,
  getAxisTitleY,
  getTickLabelY,
  layOutGrowthChart,
} from "../charts/growth.ts";
import { type BenchmarkMessages, translateUnit } from "../i18n/en/benchmark.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";

type ChartOptions = {
  readonly frame: GrowthFrame;
  readonly language: Language;
  readonly messages: BenchmarkMessages;
  /** The prefix of the chart's ids, unique on the page. */
  readonly name: string;
};

/** Neighbouring series have different markers, so that colour is not the only cue. */
const shapes = ["circle", "square", "cross", "triangle"] as const;

/** Renders the chart as SVG. The style sheet supplies the colours for both themes. */
export function renderGrowthChart(curve: BenchmarkCurve, options: ChartOptions): MarkupElement {
  const { frame, language, name } = options;
  const layout = layOutGrowthChart(curve, frame);
  return element(
    "svg",
    {
      class: "growth-picture",
      viewBox: `0 0 ${layout.width} ${layout.height}`,
      role: "img",
      "aria-labelledby": `${name}-title ${name}-description`,
    },
    element("title", { id: `${name}-title` }, stripBackticks(localize(curve.title, language))),
    element("desc", { id: `${name}-description` }, describeCurve(curve, options)),
    renderAxes(curve, layout, options),
    layout.lines.map((points, seriesIndex) => renderSeries(points, seriesIndex)),
    curve.series.map(({ title }, seriesIndex) =>
      renderLegendEntry(stripBackticks(localize(title, language)), seriesIndex, layout),
    ),
  );
}

function describeCurve(
  { along: xAxisLabel, unit, series }: BenchmarkCurve,
  { language, messages }: ChartOptions,
): string {
  const descriptions = series.map(({ title, points }) => {
    const endpointValues = [points[0], points.at(-1)].map((point) =>
      formatWithUnit(translateUnit(unit, language), point?.value.median ?? 0),
    );
    return messages.curve.line(
      stripBackticks(localize(title, language)),
      endpointValues[0] ?? "",
      endpointValues[1] ?? "",
    );
  });
  return messages.curve.describe(localize(xAxisLabel, language), descriptions);
}

function renderAxes(
  { along: xAxisLabel, unit }: BenchmarkCurve,
  layout: GrowthLayout,
  { language }: ChartOptions,
): Markup {
  const { left, right, bottom } = layout.plotArea;
  return [
    layout.yTicks.map(({ position, value }) => [
      element("line", { class: "base", x1: left, x2: right, y1: position, y2: position }),
      element(
        "text",
        { class: "soft", x: left - 8, y: position + 4, "text-anchor": "end" },
        formatWithUnit(translateUnit(unit, language), value),
      ),
    ]),
    element("line", { class: "edge", x1: left, x2: right, y1: bottom, y2: bottom }),
    layout.xTicks.map(({ position, text }) => [
      element("line", { class: "edge", x1: position, x2: position, y1: bottom, y2: bottom + 4 }),
      element(
        "text",
        { class: "soft", x: position, y: getTickLabelY(layout), "text-anchor": "middle" },
        text,
      ),
    ]),
    element(
      "text",
      { class: "soft", x: right, y: getAxisTitleY(layout), "text-anchor": "end" },
      `${localize(xAxisLabel, language)} →`,
    ),
  ];
}

function renderSeries(points: readonly GrowthPoint[], seriesIndex: number): Markup {
  const path = points.map(({ x, y }) => `${x} ${y}`).join(" ");
  return element(
    "g",
    { class: `line-${seriesIndex}` },
    element("polyline", { class: "line", points: path }),
    points.map(({ x, y, low, high }) => [
      low === high
        ? undefined
        : element("line", { class: "spread", x1: x, x2: x, y1: low, y2: high }),
      renderMarker(seriesIndex, x, y),
    ]),
  );
}

/** Draws a legend entry. It starts at the chart's edge, so that long names fit a narrow chart. */
function renderLegendEntry(text: string, seriesIndex: number, { legendYs }: GrowthLayout): Markup {
  const y = legendYs[seriesIndex] ?? 0;
  return element(
    "g",
    { class: `line-${seriesIndex}` },
    element("line", { class: "line", x1: 0, x2: 32, y1: y - 4, y2: y - 4 }),
    renderMarker(seriesIndex, 16, y - 4),
    element("text", { x: 42, y }, text),
  );
}

function renderMarker(seriesIndex: number, x: number, y: number): MarkupElement {
  switch (shapes[seriesIndex % shapes.length]) {
    case "square":
      return element("rect", { class: "point", x: x - 4, y: y - 4, width: 8, height: 8 });
    case "cross":
      return element("path", { class: "point", d: `M${x - 4} ${y - 4}l8 8m0 -8l-8 8` });
    case "triangle":
      return element("path", { class: "point", d: `M${x} ${y - 5}l5 9h-10z` });
    default:
      return element("circle", { class: "point", cx: x, cy: y, r: 4.5 });
  }
}

/** Removes backticks, since charts have no code style. */
function stripBackticks(text: string): string {
  return text.replaceAll("`", "");
}
