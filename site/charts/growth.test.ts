import type { BenchmarkCurve } from "@receipts/formats/site/benchmark.ts";
import { describe, expect, test } from "vitest";
import { chooseTickValues, type GrowthFrame, layOutGrowthChart } from "./growth.ts";

// The plot area is 128 units high and starts at y = 12. With margins of 14, the values span 100 units, from y = 126 up
// to y = 26.
const frame: GrowthFrame = { width: 242, plotHeight: 128, gutter: 100 };
const exactSpread = (median: number) => ({ median, low: median, high: median });

function createSeries(
  ...points: readonly (readonly [number, number])[]
): BenchmarkCurve["series"][number] {
  const title = { en: "a line", ja: "線" };
  return {
    title,
    points: points.map(([at, value]) => ({ at, value: exactSpread(value) })),
    exponent: 1,
  };
}

describe("a curve on logarithmic axes", () => {
  const layout = layOutGrowthChart(
    { series: [createSeries([1, 10], [10, 100], [100, 1000]), createSeries([1, 10], [100, 10])] },
    frame,
  );

  test("is a straight line for linear growth", () => {
    const [line = []] = layout.lines;
    expect(line.map(({ x, y }) => [x, y])).toEqual([
      [114, 126],
      [164, 76],
      [214, 26],
    ]);
  });

  test("is horizontal for a constant value", () => {
    const [, constantLine = []] = layout.lines;
    expect(constantLine.map(({ y }) => y)).toEqual([126, 126]);
  });

  test("has ticks at the positions of their values", () => {
    expect(layout.xTicks).toEqual([
      { position: 114, value: 1, text: "1" },
      { position: 164, value: 10, text: "10" },
      { position: 214, value: 100, text: "100" },
    ]);
    expect(layout.yTicks.map(({ position }) => position)).toEqual([126, 76, 26]);
  });

  test("has its legend entries stacked below the plot area", () => {
    const [first = 0, second = 0] = layout.legendYs;
    expect(first).toBeGreaterThan(layout.plotArea.bottom);
    expect(second).toBeGreaterThan(first);
    expect(layout.height).toBeGreaterThan(second);
  });

  test("has error bars from the lower to the upper quartile", () => {
    const spread = { median: 10, low: 1, high: 100 };
    const [title, points] = [{ en: "a", ja: "あ" }, [1, 2].map((at) => ({ at, value: spread }))];
    const [[point] = []] = layOutGrowthChart(
      { series: [{ title, points, exponent: 0 }] },
      frame,
    ).lines;
    expect(point).toMatchObject({ low: 126, y: 76, high: 26 });
  });

  test("is centred if all its points are equal, without dividing by zero", () => {
    const [[point] = []] = layOutGrowthChart(
      { series: [createSeries([5, 3], [5, 3])] },
      frame,
    ).lines;
    expect(point).toMatchObject({ x: 164, y: 76 });
  });
});

test.each([
  [1, 1000, [1, 10, 100, 1000]],
  [4, 7, [4, 5, 6, 7]],
  [3, 400, [5, 10, 20, 50, 100, 200]],
  [0.02, 0.3, [0.02, 0.05, 0.1, 0.2]],
  [12_500, 200_000, [20_000, 50_000, 100_000, 200_000]],
])("the tick values from %d to %d are %j", (low, high, amounts) => {
  expect(chooseTickValues(low, high)).toEqual(amounts);
});
