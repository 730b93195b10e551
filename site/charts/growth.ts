import type { BenchmarkCurve } from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";

/** The dimensions of a chart, in the units of its view box. */
export type GrowthFrame = {
  readonly width: number;
  /** The height of the plot area. */
  readonly plotHeight: number;
  /** The space at the left for the value labels. */
  readonly gutter: number;
};

export const wideGrowthFrame: GrowthFrame = { width: 720, plotHeight: 250, gutter: 76 };
export const narrowGrowthFrame: GrowthFrame = { width: 340, plotHeight: 220, gutter: 76 };

/** An axis tick at a round value. `position` is its coordinate along the axis. */
type GrowthTick = { readonly position: number; readonly value: number; readonly text: string };

export type GrowthPoint = {
  readonly x: number;
  readonly y: number;
  /** The y coordinates of the lower and upper quartiles. */
  readonly low: number;
  readonly high: number;
};

export type GrowthLayout = {
  readonly width: number;
  readonly height: number;
  readonly plotArea: { readonly left: number; readonly right: number; readonly bottom: number };
  readonly xTicks: readonly GrowthTick[];
  readonly yTicks: readonly GrowthTick[];
  readonly lines: readonly (readonly GrowthPoint[])[];
  /** The y coordinate of each legend entry, below the plot area. */
  readonly legendYs: readonly number[];
};

const topMargin = 12;
const margin = 14;
/** Offsets below the plot area of the tick labels, axis title and legend, and the legend's line height. */
const offsetsBelowPlot = { tickLabels: 18, axisTitle: 38, legend: 64, legendLineHeight: 20 };

/** Returns the y coordinate of the horizontal axis title. */
export function getAxisTitleY({ plotArea }: Pick<GrowthLayout, "plotArea">): number {
  return plotArea.bottom + offsetsBelowPlot.axisTitle;
}

/** Lays out a curve on log-log axes, on which a power law is a straight line. */
export function layOutGrowthChart(
  { series }: Pick<BenchmarkCurve, "series">,
  { width, plotHeight, gutter }: GrowthFrame,
): GrowthLayout {
  // In the benchmark data, a point's `at` is its input size, which is plotted on the x axis.
  const points = series.flatMap((line) => line.points);
  const bottom = topMargin + plotHeight;
  const xScale = createLogScale(
    points.map(({ at }) => at),
    { from: gutter + margin, to: width - margin * 2 },
  );
  const yScale = createLogScale(
    points.flatMap(({ value }) => [value.low, value.high]),
    { from: bottom - margin, to: topMargin + margin },
  );
  const createTicks = ({ toCoordinate, low, high }: LogScale) =>
    chooseTickValues(low, high).map((amount) => ({
      position: toCoordinate(amount),
      value: amount,
      text: formatMeasurement(amount),
    }));
  return {
    width,
    height: bottom + offsetsBelowPlot.legend + series.length * offsetsBelowPlot.legendLineHeight,
    plotArea: { left: gutter, right: width, bottom },
    xTicks: createTicks(xScale),
    yTicks: createTicks(yScale),
    lines: series.map((line) =>
      line.points.map(({ at, value }) => ({
        x: xScale.toCoordinate(at),
        y: yScale.toCoordinate(value.median),
        low: yScale.toCoordinate(value.low),
        high: yScale.toCoordinate(value.high),
      })),
    ),
    legendYs: series.map(
      (_, index) => bottom + offsetsBelowPlot.legend + index * offsetsBelowPlot.legendLineHeight,
    ),
  };
}

/** Returns the y coordinate of the horizontal axis labels. */
export function getTickLabelY({ plotArea }: Pick<GrowthLayout, "plotArea">): number {
  return plotArea.bottom + offsetsBelowPlot.tickLabels;
}

type LogScale = {
  readonly toCoordinate: (amount: number) => number;
  readonly low: number;
  readonly high: number;
};

/** Returns a logarithmic scale that maps the lowest amount to `from` and the highest to `to`. */
function createLogScale(
  amounts: readonly number[],
  { from, to }: { readonly from: number; readonly to: number },
): LogScale {
  const [low, high] = [Math.min(...amounts), Math.max(...amounts)];
  const span = Math.log(high / low);
  return {
    low,
    high,
    toCoordinate: (amount) => {
      const fraction = span === 0 ? 0.5 : Math.log(amount / low) / span;
      return Math.round((from + fraction * (to - from)) * 100) / 100;
    },
  };
}

/**
 * Returns the powers of ten between `low` and `high`. If there are fewer than three, also returns their multiples by
 * two and by five, or by every digit if those are still too few.
 */
export function chooseTickValues(low: number, high: number): readonly number[] {
  const first = Math.floor(Math.log10(low));
  const last = Math.ceil(Math.log10(high));
  const powers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const filterInRange = (amounts: readonly number[]) =>
    amounts.filter((amount) => amount >= low && amount <= high);
  // Divide for negative powers: multiplying by 0.1 adds rounding errors.
  const scaleByPower = (power: number, digit: number) =>
    power < 0 ? digit / 10 ** -power : digit * 10 ** power;
  const listMultiples = (digits: readonly number[]) =>
    filterInRange(powers.flatMap((power) => digits.map((digit) => scaleByPower(power, digit))));
  return (
    [[1], [1, 2, 5]].map(listMultiples).find(({ length }) => length > 2) ??
    listMultiples([1, 2, 3, 4, 5, 6, 7, 8, 9])
  );
}
