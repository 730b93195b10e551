import { isNumeric } from "receipts/results/figure-format.ts";
import { failBuild } from "../reading/fail-build.ts";

export const chartTypes = ["bar", "line", "point"] as const;

export type ChartType = (typeof chartTypes)[number];

/** A missing `y` leaves a gap. */
export type ChartPoint = {
  readonly x: number | Date | string;
  readonly y: number | undefined;
  readonly series: string;
};

export type ChartData = {
  readonly points: readonly ChartPoint[];
  /** The names of the series, in the order of the file. */
  readonly series: readonly string[];
  readonly xKind: "number" | "date" | "category";
};

/** More series cannot be told apart. */
const seriesMax = 6;

/** The page has every row twice as a shape, and once in the table. */
const rowsMax = 2000;

/** Only these dates mean the same in every time zone. */
const isoDate = /^\d{4}-\d\d(?:-\d\d(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?)?$/;

/** Converts the cells of the columns x, y and series, the heading first. Fails the build if they cannot be drawn. */
export function parseChartData(
  [heading = [], ...cells]: readonly (readonly string[])[],
  type: ChartType,
  usage?: string,
): ChartData {
  const [xName, yName] = heading;
  if (cells.length > rowsMax)
    failBuild(
      usage,
      `a chart takes ${rowsMax} rows, not ${cells.length}. Summarize them in the run`,
    );
  const rows = cells.map((row) => row.map((cell) => cell.trim()));
  const xKind = type === "bar" ? "category" : getKind(rows.map(([x = ""]) => x));
  const seen = new Set<string>();
  const points = rows.map(([x = "", y = "", series = ""], index): ChartPoint => {
    if (x === "")
      failBuild(usage, `row ${index + 1} has no ${xName}. Give it one, or leave it out`);
    if (y !== "" && !isFiniteNumber(y))
      failBuild(usage, `${yName} is "${y}" in row ${index + 1}. Write numbers like 1234.5`);
    const key = JSON.stringify([x, series]);
    if (type !== "point" && seen.has(key))
      failBuild(
        usage,
        `several rows have the ${xName} ${x}. Set series="…" to the column that distinguishes them`,
      );
    seen.add(key);
    const position = { number: Number(x), date: new Date(x), category: x }[xKind];
    return { x: position, y: y === "" ? undefined : Number(y), series };
  });
  if (points.every(({ y }) => y === undefined)) failBuild(usage, `${yName} has no number to draw`);
  const series = [...new Set(points.map((point) => point.series))];
  if (series.length > seriesMax)
    failBuild(usage, `a chart takes ${seriesMax} series, not ${series.length}. Split the data`);
  return { points, series, xKind };
}

function getKind(values: readonly string[]): ChartData["xKind"] {
  if (values.every(isFiniteNumber)) return "number";
  const isDate = (value: string) => isoDate.test(value) && !Number.isNaN(Date.parse(value));
  return values.every(isDate) ? "date" : "category";
}

function isFiniteNumber(text: string): boolean {
  return isNumeric(text) && Number.isFinite(Number(text));
}
