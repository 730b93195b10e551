import * as Plot from "@observablehq/plot";
import { parseHTML } from "linkedom";
import { failBuild } from "../reading/fail-build.ts";
import type { ChartData, ChartPoint, ChartType } from "./chart-data.ts";

export const chartScales = ["linear", "log"] as const;

export type ChartScale = (typeof chartScales)[number];

type ChartOptions = {
  readonly type: ChartType;
  readonly xLabel: string;
  readonly yLabel: string;
  readonly xScale: ChartScale;
  readonly yScale: ChartScale;
  /** In CSS pixels. */
  readonly width: number;
};

/** Each series has a shape as well as a colour. `styles/charts.css` repeats them in the legend. */
const symbols = ["circle", "square", "triangle", "diamond2", "star", "cross"] as const;

const fontSize = 13;

/** An estimate, because the build has no fonts to measure. */
const characterWidth = 7.5;

/** Draws a chart as SVG without styles. Fails the build if a logarithmic scale cannot show the data. */
export function drawChart(data: ChartData, options: ChartOptions, usage?: string): string {
  checkScales(data, options, usage);
  const colors = data.series.map((_, index) => `var(--_series-${index + 1})`);
  const svg = Plot.plot({
    document: parseHTML("<html></html>").document,
    className: "receipts-plot",
    width: options.width,
    height: Math.round(options.width * 0.3 + 150),
    marginTop: 30,
    marginBottom: 46,
    color: { type: "categorical", domain: data.series, range: colors },
    ...(options.type === "bar" ? layOutBars(data, options) : layOutPoints(data, options)),
  });
  svg.querySelector("style")?.remove();
  svg.setAttribute("font-size", String(fontSize));
  svg.removeAttribute("font-family");
  // The figure has one text alternative, and a group without a role may have no label.
  for (const group of svg.querySelectorAll("[aria-label]")) group.removeAttribute("aria-label");
  svg.setAttribute("aria-hidden", "true");
  // Logarithms can differ in their last digits between versions of Node.
  return svg.outerHTML.replaceAll(
    / (?:d|transform|c?[xy][12]?|width|height)="[^"]*"/g,
    (attribute) =>
      attribute.replaceAll(/\d+\.\d{3,}(?:e-\d+)?/g, (number) =>
        String(Number(Number(number).toFixed(2))),
      ),
  );
}

function layOutPoints(data: ChartData, options: ChartOptions): Plot.PlotOptions {
  const { points, series, xKind } = data;
  const { type, width, xLabel, xScale } = options;
  const positions = [...new Set(points.map(({ x }) => x))];
  const ticks = Math.floor(width / 90);
  const step = Math.ceil((positions.length * (measure(positions) + 12)) / (width - 70));
  const axes: Record<ChartData["xKind"], Plot.ScaleOptions> = {
    number: {
      type: xScale,
      ...(xScale === "log" && positions.length <= 2 * ticks
        ? { ticks: positions, tickFormat: formatTick }
        : getNumberTicks(positions.map(Number), xScale, ticks)),
    },
    date: { type: "utc", ticks: Math.floor(width / 130), tickFormat: formatDate },
    category: {
      type: "point",
      domain: positions,
      ticks: positions.filter((_, index) => index % step === 0),
    },
  };
  const ordered =
    xKind === "category" ? points : points.toSorted((a, b) => Number(a.x) - Number(b.x));
  const dot = { x: "x", y: "y", fill: "series", symbol: "series", r: 3.5 };
  const hasDots = type === "point" || points.length <= 40 * series.length;
  return {
    marginLeft: getValueMargin(points),
    marginRight: xKind === "number" ? 20 : 40,
    x: { ...axes[xKind], label: xLabel, labelAnchor: "center", labelArrow: "none", inset: 8 },
    y: { ...getValueAxis(data, options, 5), zero: type === "line" && options.yScale === "linear" },
    symbol: { domain: series, range: symbols },
    marks: [
      type === "line"
        ? Plot.line(ordered, { x: "x", y: "y", stroke: "series", strokeWidth: 2 })
        : null,
      hasDots ? Plot.dot(points, dot) : null,
    ],
  };
}

/** Bars are horizontal if their labels do not fit side by side. The bars of one category form a facet. */
function layOutBars(data: ChartData, options: ChartOptions): Plot.PlotOptions {
  const { points, series } = data;
  const { width, xLabel } = options;
  const domain = [...new Set(points.map(({ x }) => x))];
  const bars = { domain: series, axis: null, padding: 0.05 };
  const categories = { domain, label: xLabel, padding: 0.2 };
  const present = points.filter(({ y }) => y !== undefined);
  const marginLeft = getValueMargin(points);
  if (domain.length * (measure(domain) + 8) <= width - marginLeft) {
    return {
      marginLeft,
      fx: { ...categories, axis: "bottom" },
      x: bars,
      y: getValueAxis(data, options, 5),
      marks: [Plot.barY(present, { fx: "x", x: "series", y: "y", fill: "series" })],
    };
  }
  const labelWidth = Math.min(measure(domain), width * 0.4);
  const lineCount = Math.ceil(measure(domain) / labelWidth);
  const rowHeight = Math.max(28, series.length * 16 + 8, lineCount * 16 + 12);
  return {
    height: 76 + domain.length * rowHeight,
    marginLeft: labelWidth + 14,
    marginRight: 24,
    fy: { ...categories, label: null },
    y: bars,
    x: { ...getValueAxis(data, options, Math.floor(width / 110)), labelAnchor: "center" },
    marks: [
      Plot.axisFy({
        anchor: "left",
        lineWidth: labelWidth / fontSize,
        label: xLabel,
        labelAnchor: "top",
      }),
      Plot.barX(present, { fy: "x", y: "series", x: "y", fill: "series" }),
    ],
  };
}

function getValueAxis(
  { points }: ChartData,
  { yLabel, yScale }: ChartOptions,
  count: number,
): Plot.ScaleOptions {
  const values = points.flatMap(({ y }) => y ?? []);
  const ticks = getNumberTicks(values, yScale, count);
  return { type: yScale, label: yLabel, labelArrow: "none", grid: true, nice: count, ...ticks };
}

/** Integers get no fractional ticks. */
function getNumberTicks(
  values: readonly number[],
  scale: ChartScale,
  count: number,
): Plot.ScaleOptions {
  if (scale === "log") return getLogTicks(values, count);
  const span = Math.max(...values) - Math.min(...values);
  const ticks = values.every(Number.isInteger) ? Math.min(count, Math.max(span, 1)) : count;
  return { ticks, tickFormat: formatTick };
}

/** Plot would label 0.5 as "500m". These ticks are at 1, 2 and 5 if there is room, and otherwise at powers of ten. */
function getLogTicks(values: readonly number[], count: number): Plot.ScaleOptions {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const first = Math.floor(Math.log10(low)) - 1;
  const length = Math.ceil(Math.log10(high)) + 2 - first;
  const digits = Math.log10(high / low) * 3 <= count ? [1, 2, 5] : [1];
  const all = Array.from({ length }, (_, index) => first + index).flatMap((power) =>
    digits.map((digit) => Number(`${digit}e${power}`)),
  );
  const start = all.findLastIndex((tick) => tick <= low);
  const end = all.findIndex((tick) => tick >= high);
  const step = Math.ceil((end - start) / (count + 2)) || 1;
  const ticks = all.slice(start, end + 1).filter((_, index) => index % step === 0);
  return { domain: [all[start], all[end]], nice: false, ticks, tickFormat: formatTick };
}

/** Four digits stay as they are, because they may be a year. */
function formatTick(value: number): string {
  const notation = Math.abs(value) >= 1e4 ? "compact" : "standard";
  return value
    .toLocaleString("en", { notation, useGrouping: false, maximumSignificantDigits: 10 })
    .replace("-", "−");
}

function formatDate(date: Date): string {
  const [day = "", time = ""] = date.toISOString().split("T");
  return time.startsWith("00:00:00") ? day : time.slice(0, 8).replace(/:00$/, "");
}

/** Returns the room for the labels of the value axis, whose ticks have about two significant digits. */
function getValueMargin(points: readonly ChartPoint[]): number {
  const values = points.flatMap(({ y }) => y ?? []);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const samples = [low, high, (high - low) / 5].map((value) =>
    formatTick(Number(value.toPrecision(2))),
  );
  return Math.min(measure(samples), 70) + 22;
}

/** Estimates the width of the widest label. East Asian characters count twice. */
function measure(labels: readonly unknown[]): number {
  const lengths = labels.map((label) => String(label).replaceAll(/[\u2e80-\uffef]/g, "xx").length);
  return Math.max(...lengths) * characterWidth;
}

function checkScales(
  { points, xKind }: ChartData,
  { type, xScale, yScale }: ChartOptions,
  usage?: string,
): void {
  if (type === "bar" && (xScale === "log" || yScale === "log"))
    failBuild(usage, 'bars have no logarithmic scale. Use type="point"');
  if (xScale === "log" && (xKind !== "number" || points.some(({ x }) => Number(x) <= 0)))
    failBuild(usage, 'xScale="log" needs positive numbers. Remove it');
  if (yScale === "log" && points.some(({ y = 1 }) => y <= 0))
    failBuild(usage, 'yScale="log" needs positive numbers. Remove it');
}
