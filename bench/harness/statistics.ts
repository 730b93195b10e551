import type { BenchmarkSpread } from "@receipts/formats/site/benchmark.ts";

/**
 * Returns a quantile (0 to 1) by linear interpolation: definition 7 of Hyndman and Fan, "Sample Quantiles in
 * Statistical Packages", 1996. Throws on an empty list.
 */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((left, right) => left - right);
  const position = (sorted.length - 1) * fraction;
  const below = sorted[Math.floor(position)];
  const above = sorted[Math.ceil(position)];
  if (below === undefined || above === undefined) throw new RangeError("there are no values");
  return below + (above - below) * (position - Math.floor(position));
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Returns the median and the quartiles, rounded to four significant digits because further digits would be noise. */
export function computeSpread(values: readonly number[]): BenchmarkSpread {
  const [low, middle, high] = [0.25, 0.5, 0.75].map((fraction) =>
    roundSignificant(quantile(values, fraction)),
  );
  return { median: middle ?? Number.NaN, low: low ?? Number.NaN, high: high ?? Number.NaN };
}

/** Rounds to four significant digits. */
export function roundSignificant(value: number): number {
  return Number(value.toPrecision(4));
}

/**
 * Estimates the exponent of a power law as the slope of the least-squares line through the points on a log-log scale.
 * `at` is a point's x-coordinate.
 */
export function fitExponent(points: readonly { readonly at: number; readonly value: number }[]) {
  const logPoints = points.map(({ at, value }) => ({ x: Math.log(at), y: Math.log(value) }));
  const mean = (axis: "x" | "y") =>
    logPoints.reduce((sum, point) => sum + point[axis], 0) / logPoints.length;
  const [meanX, meanY] = [mean("x"), mean("y")];
  const sumOverPoints = (term: (point: { x: number; y: number }) => number) =>
    logPoints.reduce((total, point) => total + term(point), 0);
  return (
    sumOverPoints((point) => (point.x - meanX) * (point.y - meanY)) /
    sumOverPoints((point) => (point.x - meanX) ** 2)
  );
}
