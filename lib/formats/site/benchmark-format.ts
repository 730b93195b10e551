import { formatThousands } from "../text/thousands.ts";
import type { BenchmarkFigure, BenchmarkTarget } from "./benchmark.ts";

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
