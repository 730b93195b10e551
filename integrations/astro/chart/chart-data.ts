import { failBuild } from "receipts/presentation/fail-build.ts";
import { isFiniteNumber, parseXValues, type XScale, type XValues } from "./x-values.ts";

export const chartTypes = ["bar", "line", "point"] as const;

export type ChartType = (typeof chartTypes)[number];

/** A missing `y` leaves a gap. */
type ChartPoint = {
  readonly x: number | Date | string;
  readonly y: number | undefined;
  readonly series: string;
};

export type ChartData = {
  readonly points: readonly ChartPoint[];
  /** The names of the series, in the order of the file. */
  readonly series: readonly string[];
  readonly xKind: XValues["kind"];
  readonly zone: XValues["zone"];
  /** The distinct x values. Categories are in the order of the axis. */
  readonly positions: readonly ChartPoint["x"][];
};

type ChartRequest = {
  readonly type: ChartType;
  readonly xScale?: XScale | undefined;
  /** For each row, whether its x value is a JSON string. */
  readonly isXString?: readonly boolean[];
};

/** More series cannot be told apart. */
const seriesMax = 6;

/** The page has every row twice as a shape, and once in the table. */
const rowsMax = 2000;

/** Converts the cells of the columns x, y and series, the heading first. Fails the build if they cannot be drawn. */
export function parseChartData(
  [heading = [], ...cells]: readonly (readonly string[])[],
  { type, xScale, isXString = [] }: ChartRequest,
  usage?: string,
): ChartData {
  const [xName = "", yName, seriesName] = heading;
  if (cells.length > rowsMax)
    failBuild(
      usage,
      `a chart takes ${rowsMax} rows, not ${cells.length}. Summarize them in the run`,
    );
  const rows = cells.flatMap((values, index) => {
    const [text = "", y = "", series = ""] = values.map((cell) => cell.trim());
    const row = index + 1;
    const failOnEmpty = (name: string) =>
      failBuild(usage, `row ${row} has no ${name}. Give it one, or leave it out`);
    if (y !== "" && !isFiniteNumber(y))
      failBuild(usage, `${yName} is "${y}" in row ${row}. Write numbers like 1234.5`);
    // A line or a bar would hide that a row is missing from a sequence.
    if (text === "") return type === "point" ? [] : failOnEmpty(xName);
    if (series === "" && seriesName !== undefined) failOnEmpty(seriesName);
    return { text, y, series, row, isString: isXString[index] ?? false };
  });
  const xValues = parseXValues(xName, rows, type === "bar" ? "category" : xScale, usage);
  const seen = new Set<string>();
  const points = rows.map(({ text, y, series }, index): ChartPoint => {
    const x = xValues.positions[index] ?? text;
    const key = JSON.stringify([x, series]);
    if (type !== "point" && seen.has(key))
      failBuild(
        usage,
        `several rows have the ${xName} ${text}. Set series="…" to the column that distinguishes them`,
      );
    seen.add(key);
    return { x, y: y === "" ? undefined : Number(y), series };
  });
  if (points.every(({ y }) => y === undefined)) failBuild(usage, `${yName} has no number to draw`);
  const series = [...new Set(points.map((point) => point.series))];
  if (series.length > seriesMax)
    failBuild(usage, `a chart takes ${seriesMax} series, not ${series.length}. Split the data`);
  const { kind: xKind, zone } = xValues;
  const positions =
    xKind === "category" ? orderCategories(points) : [...new Set(xValues.positions)];
  return { points, series, xKind, zone, positions };
}

/** Keeps the order of every series. Where that decides nothing, or the series disagree, the order of the file applies. */
function orderCategories(points: readonly ChartPoint[]): readonly ChartPoint["x"][] {
  const remaining = new Map(points.map(({ x }) => [x, [] as ChartPoint["x"][]]));
  const latest = new Map<string, ChartPoint["x"]>();
  for (const { x, series } of points) {
    const previous = latest.get(series);
    if (previous !== undefined && previous !== x) remaining.get(x)?.push(previous);
    latest.set(series, x);
  }
  const ordered: ChartPoint["x"][] = [];
  while (remaining.size > 0) {
    const [next] = [...remaining].find(([, before]) => !before.some((x) => remaining.has(x))) ?? [];
    if (next === undefined) break;
    ordered.push(next);
    remaining.delete(next);
  }
  return [...ordered, ...remaining.keys()];
}
