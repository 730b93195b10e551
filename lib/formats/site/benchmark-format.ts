import { formatThousands } from "../text/thousands.ts";
import type { BenchmarkFigure, BenchmarkMeasurement, BenchmarkTarget } from "./benchmark.ts";

const countUnits: ReadonlySet<BenchmarkFigure["unit"]> = new Set([
  "operations",
  "runs",
  "transactions",
]);

/** Returns whether a unit counts things. A count is not a speed, so it is shown without a ratio. */
export function isCountUnit(unit: BenchmarkFigure["unit"]): boolean {
  return countUnits.has(unit);
}

/**
 * Formats a measurement to three significant digits, independent of locale. Only an amount that is too large to be
 * exact gets an exponent, as in `3.37 × 10²⁴`.
 */
export function formatMeasurement(amount: number): string {
  if (amount > Number.MAX_SAFE_INTEGER) {
    const [mantissa, exponent = ""] = amount.toExponential(2).split("e+");
    return `${mantissa} × 10${exponent.replaceAll(/\d/g, (digit) => "⁰¹²³⁴⁵⁶⁷⁸⁹".charAt(Number(digit)))}`;
  }
  return formatThousands(roundToSignificant(amount));
}

/** Formats an amount as in `128 ms`. */
export function formatWithUnit(unit: string, amount: number): string {
  return `${formatMeasurement(amount)} ${unit}`;
}

/** Formats a ratio as in `0.57×`. */
export function formatRatio(ratio: number): string {
  return `${formatMeasurement(ratio)}×`;
}

/**
 * Formats the factor between two amounts, given their ratio in either order: 2.5 and 0.4 are both `2.5`. It has two
 * significant digits, or three below 1.1, where two would hide the difference or double it.
 */
export function formatFactor(ratio: number): string {
  const factor = Math.max(ratio, 1 / ratio);
  if (factor < 1.095) return factor.toFixed(2);
  const rounded = Number(factor.toPrecision(2));
  return rounded < 10 ? rounded.toFixed(1) : formatMeasurement(rounded);
}

type BaselineComparison = {
  /** The larger median divided by the smaller, each as `formatMeasurement` prints it. It is never below one. */
  readonly factor: number;
  readonly verdict: "better" | "worse" | "unclear";
};

/**
 * Compares a measurement with its baseline, so that a reader can check the factor against the two printed medians. The
 * verdict is `unclear` unless the whole range of the rounds' ratios is on the same side of one as the medians.
 */
export function compareWithBaseline(
  { value, reference, ratio }: Pick<BenchmarkMeasurement, "value" | "reference" | "ratio">,
  better: BenchmarkFigure["better"],
): BaselineComparison {
  const measured = Number(roundToSignificant(value.median));
  const baseline = Number(roundToSignificant(reference.median));
  const isAbove = measured > baseline;
  const factor = isAbove ? measured / baseline : baseline / measured;
  const roundsAgree = isAbove ? ratio.low > 1 : measured < baseline && ratio.high < 1;
  if (!roundsAgree) return { factor, verdict: "unclear" };
  return { factor, verdict: isAbove === (better === "more") ? "better" : "worse" };
}

/**
 * Formats a benchmark target, as in `≤ 150 ms` or `≥ 0.8×`. A limit on the excess over the baseline is written `≤ +150
 * ms`.
 */
export function formatTarget(
  { of: metric, limit }: BenchmarkTarget,
  { better, unit }: { readonly better: BenchmarkFigure["better"]; readonly unit: string },
): string {
  const sign = better === "less" ? "≤" : "≥";
  const amount = metric === "ratio" ? formatRatio(limit) : formatWithUnit(unit, limit);
  return `${sign} ${metric === "excess" ? "+" : ""}${amount}`;
}

/** Rounds to three significant digits, but keeps all digits before the point. */
function roundToSignificant(amount: number): string {
  if (Number.isInteger(amount) || amount >= 100) return amount.toFixed(0);
  const digits = amount < 1e-4 ? amount.toFixed(6) : amount.toPrecision(3);
  return digits.replace(/(\.\d*?)0+$/, "$1").replace(/\.$/, "");
}
