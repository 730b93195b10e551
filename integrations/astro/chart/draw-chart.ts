import * as Plot from "@observablehq/plot";
import { parseHTML } from "linkedom";
import { failBuild } from "receipts/presentation/fail-build.ts";
import {
  chooseDateTicks,
  formatDates,
  formatTick,
  getLabelStep,
  measure,
  spaceLogTicks,
} from "./axis-labels.ts";
import type { ChartData, ChartType } from "./chart-data.ts";
import type { XScale, yScales } from "./x-values.ts";

export type ChartScale = (typeof yScales)[number];

type ChartOptions = {
  readonly type: ChartType;
  readonly xLabel: string;
  readonly yLabel: string;
  readonly xScale?: XScale | undefined;
  readonly yScale: ChartScale;
  readonly baseline?: number | undefined;
  readonly xFormat?: Intl.NumberFormatOptions | undefined;
  readonly yFormat?: Intl.NumberFormatOptions | undefined;
  /** In CSS pixels. */
  readonly width: number;
};

/** Each series has a shape as well as a colour. `styles/charts.css` repeats them in the legend. */
const symbols = ["circle", "square", "triangle", "diamond2", "star", "cross"] as const;

const baselineStyle = { className: "receipts-baseline", strokeWidth: 1.5 };

const fontSize = 13;

const marginBottom = 46;

/** A longer sequence of numbers or dates is drawn as vertical bars, even if only some of them get a label. */
const labelledBarsMax = 24;

/** Draws a chart as SVG without styles. Fails the build if a logarithmic scale cannot show the data. */
export function drawChart(data: ChartData, options: ChartOptions, usage?: string): string {
  checkScales(data, options, usage);
  const colors = data.series.map((_, index) => `var(--_series-${index + 1})`);
  const svg = Plot.plot({
    document: parseHTML("<html></html>").document,
    className: "receipts-plot",
    width: options.width,
    height: getHeight(options.width),
    marginTop: 30,
    marginBottom,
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
  const { points, positions, series, xKind, zone } = data;
  const { type, width, xLabel } = options;
  const marginLeft = getValueMargin(data, options);
  const marginRight = xKind === "number" ? 20 : 40;
  const { axis, extraHeight = 0 } = getPositionAxis(
    data,
    options,
    width - marginLeft - marginRight,
  );
  const ranks = new Map(positions.map((x, rank) => [x, xKind === "category" ? rank : Number(x)]));
  const ordered = points.toSorted((a, b) => Number(ranks.get(a.x)) - Number(ranks.get(b.x)));
  const label = zone === undefined ? xLabel : `${xLabel} (${zone})`;
  const dot = { x: "x", y: "y", fill: "series", symbol: "series", r: 3.5 };
  const hasDots = type === "point" || points.length <= 40 * series.length;
  const x = { ...axis, label, labelAnchor: "center", labelArrow: "none", inset: 8 } as const;
  const y = getValueAxis(data, options, 5);
  return {
    height: getHeight(width) + extraHeight,
    marginBottom: marginBottom + extraHeight,
    marginLeft,
    marginRight,
    x,
    y,
    symbol: { domain: series, range: symbols },
    marks: [
      x.type === "log" ? Plot.axisX(labelEveryTick(x, options.xFormat)) : null,
      y.type === "log" ? Plot.axisY(labelEveryTick(y, options.yFormat)) : null,
      options.baseline === undefined ? null : Plot.ruleY([options.baseline], baselineStyle),
      type === "line"
        ? Plot.line(ordered, { x: "x", y: "y", stroke: "series", strokeWidth: 2 })
        : null,
      hasDots ? Plot.dot(points, dot) : null,
    ],
  };
}

/** Returns the options of a logarithmic axis. With `tickFormat`, Plot would leave out labels such as 8 and 65536. */
function labelEveryTick(
  { ticks, label, labelAnchor, labelArrow }: Plot.ScaleOptions,
  format: Intl.NumberFormatOptions | undefined,
): Plot.AxisXOptions & Plot.AxisYOptions {
  const scale = { ticks, label, labelAnchor, labelArrow };
  return {
    ...(scale as Plot.AxisOptions),
    text: (tick: number) => formatTick(tick, format),
  };
}

function getHeight(width: number): number {
  return Math.round(width * 0.3 + 150);
}

/** Returns the x axis of lines and points, and the further height that its labels need. `room` is its length. */
function getPositionAxis(
  { positions, xKind }: ChartData,
  { width, xScale, xFormat }: ChartOptions,
  room: number,
): { axis: Plot.ScaleOptions; extraHeight?: number } {
  const count = Math.floor(width / 90);
  if (xKind === "category") {
    const axis = { type: "point", domain: positions } as const;
    const step = getLabelStep(positions, room + 40);
    if (step > 1 && positions.length * (fontSize + 2) <= room)
      return { axis: { ...axis, tickRotate: -90 }, extraHeight: measure(positions) };
    return { axis: { ...axis, ticks: positions.filter((_, index) => index % step === 0) } };
  }
  const values = positions.map(Number);
  if (xKind === "date") {
    const tickFormat = labelTicks(formatDates, room);
    const ticks = chooseDateTicks(values, count);
    // Ticks are less than a day apart only on a short axis.
    const hasTimes =
      ticks === count && Math.max(...values) - Math.min(...values) < count * 86_400_000;
    return { axis: { type: "utc", ticks, tickFormat }, extraHeight: hasTimes ? 14 : 0 };
  }
  const format = (value: number, _: number, ticks?: readonly number[]) =>
    formatTick(value, xFormat, ticks);
  if (xScale === "log") {
    if (values.length > 2 * count) return { axis: { type: "log", ...getLogTicks(values, count) } };
    const ticks = spaceLogTicks(values, (value) => formatTick(value, xFormat), room - 16);
    return { axis: { type: "log", ticks } };
  }
  const tickFormat = labelTicks((ticks: readonly number[]) => ticks.map(format), room);
  return { axis: { type: "linear", ...getNumberTicks(values, "linear", count), tickFormat } };
}

/** Returns a tick format that labels as many of the evenly spaced ticks as fit into `room`. */
function labelTicks<Tick>(format: (ticks: readonly Tick[]) => readonly string[], room: number) {
  return (tick: Tick, index: number, ticks: readonly Tick[] = [tick]) => {
    const step = getLabelStep(format(ticks), room);
    return format(ticks.filter((_, at) => at % step === 0))[index / step] ?? "";
  };
}

/** Bars are horizontal if their labels do not fit side by side. The bars of one category form a facet. */
function layOutBars(data: ChartData, options: ChartOptions): Plot.PlotOptions {
  const { points, series, positions: domain } = data;
  const { width, xLabel } = options;
  // If no category has several rows, the series only colour the bars.
  const isGrouped = points.length > domain.length;
  const slots = isGrouped ? series : [""];
  const getSlot = (point: { readonly series: string }) => (isGrouped ? point.series : "");
  const bars = { domain: slots, axis: null, padding: 0.05 };
  const categories = { domain, label: xLabel, padding: 0.2 };
  const marginLeft = getValueMargin(data, options);
  const fits = domain.length * (measure(domain) + 8) <= width - marginLeft;
  // Rows without a value stay in the marks, because Plot repeats the axis beside an empty facet.
  if (fits || (domain.length > labelledBarsMax && isSequence(domain.map(String)))) {
    const step = fits ? 1 : getLabelStep(domain, width - marginLeft - 40);
    const ticks = domain.filter((_, index) => index % step === 0);
    return {
      marginLeft,
      ...(!fits && { marginRight: 40 }),
      fx: { ...categories, axis: "bottom", ticks, round: fits },
      x: { ...bars, round: fits },
      y: getValueAxis(data, options, 5),
      marks: [Plot.barY(points, { fx: "x", x: getSlot, y1: 0, y2: "y", fill: "series" })],
    };
  }
  const labelWidth = Math.min(measure(domain), width * 0.4);
  const lineCount = Math.ceil(measure(domain) / labelWidth);
  const rowHeight = Math.max(28, slots.length * 16 + 8, lineCount * 16 + 12);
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
      Plot.barX(points, { fy: "x", y: getSlot, x1: 0, x2: "y", fill: "series" }),
    ],
  };
}

/** Returns whether labels are consecutive integers, months or days, so that a reader can infer those that are left out. */
function isSequence(labels: readonly string[]): boolean {
  const indexes = labels.map((label) => {
    const [, year, month, day] = /^(\d{4})-(\d\d)(-\d\d)?$/.exec(label) ?? [];
    if (year === undefined) return Number(label);
    return day === undefined ? Number(year) * 12 + Number(month) : Date.parse(label) / 86_400_000;
  });
  return indexes.every((index, at) => index - at === indexes[0]);
}

function getValueAxis(
  { points }: ChartData,
  { type, yLabel, yScale, yFormat, baseline }: ChartOptions,
  count: number,
): Plot.ScaleOptions {
  const values = listAxisValues(points, baseline);
  return {
    type: yScale,
    label: yLabel,
    labelArrow: "none",
    grid: true,
    nice: count,
    ...getNumberTicks(type === "bar" ? [0, ...values] : values, yScale, count),
    tickFormat: (value: number, _: number, ticks?: readonly number[]) =>
      formatTick(value, yFormat, ticks),
  };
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
  return { ticks };
}

/**
 * Plot would label 0.5 as "500m". These ticks are at 1, 2 and 5 if there is room, and otherwise at powers of ten. A
 * narrow range has the ticks of a linear axis.
 */
function getLogTicks(values: readonly number[], count: number): Plot.ScaleOptions {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const even = low < high && high < 3 * low ? getEvenTicks(low, high, count) : [];
  if (Number(even[0]) > 0) return { domain: [even[0], even.at(-1)], nice: false, ticks: even };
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
  return { domain: [all[start], all[end]], nice: false, ticks };
}

/** Returns the multiples of a round step that enclose a range in about `count` steps. */
function getEvenTicks(low: number, high: number, count: number): readonly number[] {
  const least = (high - low) / count;
  const power = Math.floor(Math.log10(least));
  const steps = [1, 2, 5].map((digit) => Number(`${digit}e${power}`));
  const step = steps.find((each) => each >= least) ?? Number(`1e${power + 1}`);
  const round = (value: number) => Number(value.toPrecision(15));
  const first = Math.floor(round(low / step));
  const length = Math.ceil(round(high / step)) - first + 1;
  return Array.from({ length }, (_, index) => round((first + index) * step));
}

/** Returns the room for the labels of the value axis. Its ticks have two significant digits, or more in a narrow range. */
function getValueMargin({ points }: ChartData, { yFormat, baseline }: ChartOptions): number {
  const values = listAxisValues(points, baseline);
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const rounded = [low, high, (high - low) / 5].map((value) => Number(value.toPrecision(2)));
  const ticks = low < high ? getEvenTicks(low, high, 10) : [low];
  const samples = [...rounded, ...ticks].map((value) => formatTick(value, yFormat));
  return Math.min(measure(samples), 110) + 22;
}

function listAxisValues(points: ChartData["points"], baseline?: number): readonly number[] {
  return [...points.map(({ y }) => y), baseline].filter((value) => value !== undefined);
}

function checkScales(
  { points, xKind }: ChartData,
  { type, xScale, yScale, baseline }: ChartOptions,
  usage?: string,
): void {
  if (type === "bar" && (xScale === "log" || yScale === "log"))
    failBuild(usage, 'bars have no logarithmic scale. Use type="point"');
  if (type === "bar" && baseline !== undefined)
    failBuild(usage, 'bars have no baseline. Use type="point"');
  if (xScale === "log" && (xKind !== "number" || points.some(({ x }) => Number(x) <= 0)))
    failBuild(usage, 'xScale="log" needs positive numbers. Remove it');
  if (yScale === "log" && listAxisValues(points, baseline).some((y) => y <= 0))
    failBuild(usage, 'yScale="log" needs positive numbers. Remove it');
}
