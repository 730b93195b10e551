import type { BenchmarkSpread } from "@receipts/formats/site/benchmark.ts";

/**
 * Returns a quantile (0 to 1) by linear interpolation: definition 7 of Hyndman and Fan, "Sample Quantiles in
 * Statistical Packages", 1996. Throws on an empty list.
 */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((left, right) => left - right);
  const position = (sorted.length - 1) * share;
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
  const [low, middle, high] = [0.25, 0.5, 0.75].map((share) =>
    roundSignificant(quantile(values, share)),
  );
  return { median: middle ?? Number.NaN, low: low ?? Number.NaN, high: high ?? Number.NaN };
}

/** Rounds to four significant digits. */
export function roundSignificant(value: number): number {
  return Number(value.toPrecision(4));
}

/** Averages ratios, so that twice as slow and twice as fast give 1. */
export function geometricMean(values: readonly number[]): number {
  return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
}

/** Returns the slope of the least-squares line through the logarithms of the points. */
export function fitExponent(points: readonly { readonly at: number; readonly value: number }[]) {
  const logs = points.map(({ at, value }) => ({ x: Math.log(at), y: Math.log(value) }));
  const mean = (of: "x" | "y") => logs.reduce((sum, each) => sum + each[of], 0) / logs.length;
  const [x, y] = [mean("x"), mean("y")];
  const sum = (term: (log: { x: number; y: number }) => number) =>
    logs.reduce((total, log) => total + term(log), 0);
  return sum((log) => (log.x - x) * (log.y - y)) / sum((log) => (log.x - x) ** 2);
}
