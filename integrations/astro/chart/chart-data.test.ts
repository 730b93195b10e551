import { expect, test } from "vitest";
import { type ChartType, parseChartData } from "./chart-data.ts";
import { drawChart } from "./draw-chart.ts";

const parse = (rows: string, type: ChartType = "line") =>
  parseChartData(
    `size,steps ${rows}`.split(" ").map((row) => row.split(",")),
    type,
  );

const options = {
  xLabel: "<size>",
  yLabel: "steps",
  xScale: "linear",
  yScale: "linear",
  width: 340,
} as const;

test.for([
  ["1,2 2.5,3", "number"],
  ["2024-01,2 2024-02-03,3", "date"],
  ["2024-01-01T10:00,2", "category"],
  ["1,2 many,3", "category"],
] as const)("the x values of %s are of the kind %s", ([rows, kind]) => {
  expect(parse(rows).xKind).toBe(kind);
});

test.for([
  ["1,fast", 'steps is "fast" in row 1'],
  ["1,2 ,3", "row 2 has no size"],
  ["1,2 1,3", "several rows have the size 1"],
  ["1,", "steps has no number to draw"],
  [[..."abcdefg"].map((name) => `1,2,${name}`).join(" "), "takes 6 series, not 7"],
] as const)("a chart refuses the rows %s", ([rows, message]) => {
  expect(() => parse(rows)).toThrow(message);
});

test("a logarithmic axis refuses zero instead of dropping it", () => {
  expect(() => drawChart(parse("1,0 2,3"), { ...options, type: "line", yScale: "log" })).toThrow(
    "positive numbers",
  );
});

test("a logarithmic axis has decimal labels that enclose the values", () => {
  const svg = drawChart(parse("a,0.53 b,8.6"), { ...options, type: "line", yScale: "log" });
  const labels = [...svg.matchAll(/>([\d.]+\w?)<\/text>/g)].map(([, label]) => label);
  expect(labels).toEqual(["0.5", "1", "2", "5", "10"]);
});

test("bars start at zero, so their heights are proportional to the values", () => {
  const svg = drawChart(parse("a,50 b,100", "bar"), { ...options, type: "bar" });
  const [low = 0, high = 0] = [...svg.matchAll(/<rect[^>]* height="([\d.]+)"/g)].map(([, height]) =>
    Number(height),
  );
  expect(high / low).toBeCloseTo(2, 1);
});

test.for(["bar", "line", "point"] as const)(
  "a %s chart shows markup in its data as text",
  (type) => {
    const svg = drawChart(parse("<script>,1,<b> a&b,2,<b>", type), { ...options, type });
    expect(svg).toContain("&lt;script&gt;");
    expect(svg).not.toMatch(/<script|<b>|<size|<style/);
  },
);
