import { expect, test } from "vitest";
import { checkProps, oneOf } from "../context/props.ts";
import { listColumns } from "../reading/table.ts";
import { type ChartType, parseChartData } from "./chart-data.ts";
import { drawChart } from "./draw-chart.ts";

const parse = (rows: string, type: ChartType = "line") =>
  parseChartData(
    `size,steps ${rows}`.split(" ").map((row) => row.split(",")),
    { type },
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
  ["2024-01-01T10:00,2", "date"],
  ["few,2 many,3", "category"],
] as const)("the x values of %s are of the kind %s", ([rows, kind]) => {
  expect(parse(rows).xKind).toBe(kind);
});

test.for([
  ["1,fast", 'steps is "fast" in row 1'],
  ["1,2 ,3", "row 2 has no size"],
  ["1,2 1,3", "several rows have the size 1"],
  ["1,2 1.0,3", "several rows have the size 1.0"],
  ["1,2 NA,3", 'has a number, "1" in row 1, and text, "NA" in row 2'],
  ["2024-01-01,2 soon,3", 'xScale="category"'],
  ["2023-02-30,2", "not a valid ISO date"],
  ["1/2/2020,2 1/3/2020,3", "not a valid ISO date"],
  ["2024-01-01T10:00Z,2 2024-01-01T11:00,3", "Give each time a zone"],
  ["3.9,2 3.10,3", "may be a version"],
  ["1,", "steps has no number to draw"],
  [[..."abcdefg"].map((name) => `1,2,${name}`).join(" "), "takes 6 series, not 7"],
] as const)("a chart refuses the rows %s", ([rows, message]) => {
  expect(() => parse(rows)).toThrow(message);
});

test("a chart takes exactly six series and 2,000 rows, and refuses one more row", () => {
  const listRows = (length: number) =>
    Array.from({ length }, (_, row) => `${row},1,${row % 6}`).join(" ");
  const { series, points } = parse(listRows(2000));
  expect([series.length, points.length]).toEqual([6, 2000]);
  expect(() => parse(listRows(2001))).toThrow("takes 2000 rows, not 2001");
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

test.for(["linear", "log"] as const)(
  "a baseline outside the data extends a %s axis, and is drawn at its value",
  (yScale) => {
    const draw = (rows: string) =>
      drawChart(parse(rows), { ...options, type: "line", yScale, baseline: 1 });
    const getLineY = (svg: string) => Number(/receipts-baseline.*? y1="(.*?)"/.exec(svg)?.[1]);
    const touching = draw("a,1 b,8");
    expect(touching).toContain(`,${getLineY(touching)})`);
    expect(getLineY(draw("a,6 b,8"))).toBe(getLineY(touching));
  },
);

test.for([
  [{ type: "bar", baseline: 1 }, "bars have no baseline"],
  [{ type: "line", yScale: "log", baseline: 0 }, "positive numbers"],
] as const)("a chart refuses a baseline with %j", ([settings, message]) => {
  expect(() => drawChart(parse("a,2 b,3"), { ...options, ...settings })).toThrow(message);
});

test("bars start at zero, so their heights are proportional to the values", () => {
  const svg = drawChart(parse("a,50 b,100", "bar"), { ...options, type: "bar" });
  const [low = 0, high = 0] = [...svg.matchAll(/<rect[^>]* height="([\d.]+)"/g)].map(([, height]) =>
    Number(height),
  );
  expect(high / low).toBeCloseTo(2, 1);
});

test("a negative bar extends below zero", () => {
  const svg = drawChart(parse("a,100 b,-50", "bar"), { ...options, type: "bar" });
  const readNumbers = (pattern: RegExp) =>
    [...svg.matchAll(pattern)].map(([, text]) => Number(text));
  const [gainTop = 0, lossTop = 0] = readNumbers(/<rect[^>]* y="([\d.]+)"/g);
  const [gainHeight = 0, lossHeight = 0] = readNumbers(/<rect[^>]* height="([\d.]+)"/g);
  // In SVG, y grows downward, so zero is at the bottom of the positive bar.
  expect(lossTop).toBeCloseTo(gainTop + gainHeight, 1);
  expect(gainHeight / lossHeight).toBeCloseTo(2, 1);
});

test.for(["bar", "line", "point"] as const)(
  "a %s chart shows markup in its data as text",
  (type) => {
    const svg = drawChart(parse("<script>,1,<b> a&b,2,<b>", type), { ...options, type });
    expect(svg).toContain("&lt;script&gt;");
    expect(svg).not.toMatch(/<script|<b>|<size|<style/);
  },
);

const parseColumn = (values: readonly string[], request: Parameters<typeof parseChartData>[1]) =>
  parseChartData([["x", "y"], ...values.map((x, row) => [x, String(row + 1)])], request);

const listLabels = (svg: string) =>
  [...svg.matchAll(/>([^<>]+)<\/(?:text|tspan)>/g)].map(([, label]) => label);

const labelLine = (values: readonly string[]) =>
  listLabels(drawChart(parseColumn(values, { type: "line" }), { ...options, type: "line" }));

test.for([
  [{ isXString: [true, true] }, ["3.9", "3.10"]],
  [{ xScale: "category" }, ["3.9", "3.10"]],
  [{ xScale: "linear" }, [3.9, 3.1]],
] as const)("with %j, 3.9 and 3.10 are %j", ([request, positions]) => {
  expect(parseColumn(["3.9", "3.10"], { type: "line", ...request }).positions).toEqual(positions);
});

// biome-ignore format: one case per line
test.for([
  [["2015-03-08 00:00:00", "2015-03-08 04:00:00.5"], "2015-03-08T04:00:00.500Z", "<size>"],
  [["2015-03-08T00:00:00-08:00", "2015-03-08T04:00:00-08:00"], "2015-03-08T04:00:00.000Z", "<size> (UTC−08:00)"],
  [["2015-03-08 00:00:00-08", "2015-03-08 04:00:00-07"], "2015-03-08T11:00:00.000Z", "<size> (UTC)"],
] as const)("the times %j end at %s on the axis %s", ([values, end, label]) => {
  expect(parseColumn(values, { type: "line" }).positions.at(-1)).toEqual(new Date(end));
  expect(labelLine(values)).toContain(label.replace("<size>", "&lt;size&gt;"));
});

// biome-ignore format: one case per line
test.for([
  [["2001-01-01", "2017-01-01"], ["2005", "2010", "2015"]],
  [["2026-09", "2026-10", "2026-11"], ["2026-09", "2026-10", "2026-11"]],
  [["2025-01-01", "2026-01-01"], ["2025", "2026"]],
  [["2026-09-01", "2026-09-02"], ["2026-09-01", "2026-09-02"]],
  [["2015-03-08 01:00", "2015-03-08 11:00"], ["03:00", "2015-03-08", "09:00"]],
  [["a", "b", "c"], ["1", "2", "3"]],
  [[..."abcdefghijkl"].map((name) => name.repeat(9)), ["bbbbbbbbb", "lllllllll"]],
] as const)("a line over %j has the labels %j", ([values, labels]) => {
  expect(labelLine(values)).toEqual(expect.arrayContaining([...labels]));
});

test.for([
  [["2026-09", "2026-11"], /^2026-\d\d-/],
  [["2025-01-01", "2026-01-01"], /^202\d-/],
  [["2025", "2026"], /^202\d\./],
  [["2026-09-01", "2026-09-02"], /:/],
] as const)("a line over %j has no finer label, such as %s", ([values, finer]) => {
  expect(labelLine(values).filter((label) => finer.test(label ?? ""))).toEqual([]);
});

test.for([
  ["Feb,2,A Mar,3,A Jan,1,B Feb,2.5,B Mar,3.5,B", ["Jan", "Feb", "Mar"]],
  ["a,1,A b,2,A c,3,A c,1,B a,2,B b,3,B", ["a", "b", "c"]],
] as const)("no line through %s doubles back", ([rows, categories]) => {
  expect(parse(rows).positions).toEqual(categories);
  const svg = drawChart(parse(rows), { ...options, type: "line" });
  const paths = svg.slice(svg.indexOf('stroke-width="2"'));
  const lines = [...paths.matchAll(/<path[^>]* d="(M[\d.]+,[\d.]+L[^"]*)"/g)].map(([, path = ""]) =>
    [...path.matchAll(/[ML]([\d.]+)/g)].map(([, x]) => Number(x)),
  );
  expect(lines).toHaveLength(2);
  for (const xs of lines) expect(xs).toEqual(xs.toSorted((a, b) => a - b));
});

test.for(["", "-with-a-very-long-name"])("a missing bar%s does not repeat the axis", (suffix) => {
  const data = parse(`a${suffix},10 b${suffix}, c${suffix},30`, "bar");
  const svg = drawChart(data, { ...options, type: "bar" });
  expect(listLabels(svg).filter((label) => label === "0")).toHaveLength(1);
  expect(svg.match(/<rect/g)).toHaveLength(2);
});

test("bars over many years stay vertical, with some labels", () => {
  const years = Array.from({ length: 144 }, (_, index) => String(1880 + index));
  const svg = drawChart(parseColumn(years, { type: "bar" }), { ...options, type: "bar" });
  expect(svg).toContain('viewBox="0 0 340 252"');
  expect(listLabels(svg).filter((label) => years.includes(label ?? ""))).toHaveLength(6);
  expect(svg).not.toContain('width="0"');
});

test("an axis takes the unit of a format, but not its rounding", () => {
  const yFormat = { style: "percent", maximumFractionDigits: 0 } as const;
  const svg = drawChart(parse("a,0.01 b,0.025"), { ...options, type: "line", yFormat });
  expect(listLabels(svg)).toContain("2.5%");
});

test("a point without an x value is not drawn, and a row without a series is refused", () => {
  expect(parse("1,2 ,3 2,4", "point").positions).toEqual([1, 2]);
  const cells = ["x,y,kind", "1,2,"].map((row) => row.split(","));
  expect(() => parseChartData(cells, { type: "point" })).toThrow("row 1 has no kind");
});

test.for([
  [{ color: "s" }, '<Chart>: unknown attribute "color". Available attributes: type'],
  [{ where: { year: 2021 } }, "/post: <Chart>: where does not select rows"],
  [{ where: "year = 2021" }, "/post: <Chart>: where does not select rows"],
  [{ where: "a.mdx:3", color: "s" }, /^a\.mdx:3: .*Available attributes: type$/],
  [{ type: "area" }, "<Chart>: The option type must be one of bar"],
] as const)("a chart refuses the attributes %j", ([props, message]) => {
  const page = { url: new URL("file:///post"), props: props as { type?: string; where?: string } };
  expect(() => checkProps(page, "Chart", { where: true, type: oneOf(["bar"]) })).toThrow(message);
});

test("pairs keep the order of columns that are named by numbers", () => {
  expect(listColumns(["country", ["2020", "Now"], "2019"]).join(" ")).toBe(
    "country,country 2020,Now 2019,2019",
  );
});

test.for([
  ["line", "a,1000 b,14000", /^(?:0|\d+K)$/],
  ["bar", "a,1000 b,14000", /^(?:0|\d+K)$/],
  ["point", "1000,2001 14000,2009", /^(?:0|\d+K|20\d\d)$/],
] as const)("an axis of a %s chart of %s has one notation", ([type, rows, notation]) => {
  const labels = listLabels(drawChart(parse(rows, type), { ...options, type, width: 640 }));
  const numbers = labels.filter((label) => /^\d/.test(label ?? ""));
  expect(numbers).toContain("10K");
  for (const label of numbers) expect(label).toMatch(notation);
});

test("a table refuses an object or a condition in where, and takes a location", () => {
  const check = (where: unknown) =>
    checkProps({ url: new URL("file:///post"), props: { where: where as string } }, "Table", {
      where: true,
    });
  expect(() => check({ year: 2021 })).toThrow("/post: <Table>: where does not select rows");
  check("posts/a.mdx:3");
  expect(() => check("share > 0.5")).toThrow("where does not select rows");
});

test.for([
  ["linear", "a,315.7 b,412.1", ["300", "320", "340", "360", "380", "400", "420"]],
  ["log", "a,315.7 b,432.1", ["300", "350", "400", "450"]],
  ["log", "a,61 b,98", ["60", "70", "80", "90", "100"]],
  ["log", "a,0.03 b,0.08", ["0.03", "0.04", "0.05", "0.06", "0.07", "0.08"]],
  ["log", "a,0.91 b,1.3", ["0.9", "1", "1.1", "1.2", "1.3"]],
  ["linear", "a,7 b,7", ["7"]],
  ["log", "a,9e-26 b,0.02", ["1e−26", "1e−22", "1e−18", "1e−14", "1e−10", "0.000001", "0.01"]],
  ["log", "a,1e24 b,1e26", ["1e24", "1e25", "1e26"]],
  ["linear", "a,0 b,2e-9", ["0", "5e−10", "1e−9", "1.5e−9", "2e−9"]],
] as const)("the %s axis of a line through %s has the labels %j", ([yScale, rows, labels]) => {
  const svg = drawChart(parse(rows), { ...options, type: "line", yScale });
  expect(listLabels(svg).filter((label) => /^\d/.test(label ?? ""))).toEqual(labels);
});

test("a tiny tick does not change the notation of the others on a logarithmic axis", () => {
  const settings = { type: "line", yScale: "log", yFormat: { style: "percent" } } as const;
  const svg = drawChart(parse("a,0.5 b,0.0000001"), { ...options, ...settings, width: 640 });
  expect(listLabels(svg)).toEqual(expect.arrayContaining(["1%", "100%"]));
});

test("the labels of a narrow range of large values fit beside the axis", () => {
  const svg = drawChart(parse("a,100000.1 b,100000.9"), { ...options, type: "line" });
  const margin = Number(/<line[^>]* x1="([\d.]+)"/.exec(svg)?.[1]);
  expect(listLabels(svg)).toContain("100.0002K");
  expect(margin).toBeGreaterThan("100.0002K".length * 7.5);
});

test.for(["", "-with-a-very-long-name"])(
  "a bar%s that is alone in its category fills it",
  (suffix) => {
    const listBars = (second: string) =>
      drawChart(parse(`a${suffix},1,A b${suffix},2,${second}`, "bar"), {
        ...options,
        type: "bar",
      }).match(/<rect[^>]*>/g) ?? [];
    const removeColor = (bar: string) => bar.replace(/ fill="[^"]*"/, "");
    expect(listBars("B").map(removeColor)).toEqual(listBars("A").map(removeColor));
    expect(listBars("B")[1]).toContain("--_series-2");
  },
);

test.for([
  "25 Oct 2016",
  "Oct. 25, 2016",
  "25-OCT-16",
  "Tue, 25 Oct 2016 09:00",
  "October 2016",
  "2016年10月25日",
])("a line refuses the date %s instead of drawing it in the order of the rows", (date) => {
  expect(() => parseColumn([date], { type: "line" })).toThrow("not a valid ISO date");
});

test("names that only resemble dates are categories", () => {
  expect(parseColumn(["May", "Mars 2020", "Octane 95"], { type: "line" }).xKind).toBe("category");
});

// biome-ignore format: one case per line
test.for([
  [[4, 8, 64, 512, 4096, 65536], ["4", "8", "64", "512", "4096", "65.536K"]],
  [[1, 1000, 1001], ["1", "1000"]],
] as const)("a logarithmic x axis through %j has the labels %j", ([sizes, labels]) => {
  const cells = [["x", "y"], ...sizes.map((size) => [String(size), "0.5"])];
  const data = parseChartData(cells, { type: "line" });
  const svg = drawChart(data, { ...options, type: "line", xScale: "log", width: 640 });
  expect(listLabels(svg).filter((label) => /^[1-9]/.test(label ?? ""))).toEqual(labels);
});

test("each column of y is a series with its own scale, and NA is a gap", () => {
  const cells = ["n,a,b", "1,0.118,5", "2,NA,6"].map((row) => row.split(","));
  const yColumns = [{ heading: "A", format: { scale: 3 } }, { heading: "B" }];
  const { points } = parseChartData(cells, { type: "line", yColumns, xFormat: { scale: 1 } });
  expect(points.map(({ series, x, y }) => `${series} ${x} ${y}`)).toEqual([
    "A 10 118",
    "B 10 5",
    "A 20 undefined",
    "B 20 6",
  ]);
});

test.for([
  ["n,a,b,group", { heading: "B" }, "Remove series"],
  ["n,a,b", { heading: "A" }, "the same heading"],
  ["n,a,b", { heading: "B", format: { style: "percent" } }, "the same unit"],
] as const)("a chart of %s refuses the second y column %j", ([header, second, message]) => {
  const request = { type: "line", yColumns: [{ heading: "A" }, second] } as const;
  expect(() => parseChartData([header.split(",")], request)).toThrow(message);
});
