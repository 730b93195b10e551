import { failure, type Result, success } from "../result.ts";
import { type DecimalMark, normalizeNumber } from "./normalize-number.ts";

export type NumberFormat = {
  /** The number of decimal places that the integer representation keeps: a declared scale, or a currency's exponent. */
  readonly scale: number;
  /** The decimal mark, if it was declared or inferred with `inferDecimalMark`. */
  readonly point?: DecimalMark | undefined;
};

/** The two possible interpretations of a number such as `1,200`, without separators: `1.2` and `1200`. */
export type NumberReadings = readonly [decimal: string, grouped: string];

type ScaledNumberError =
  | { readonly code: "malformed" }
  /** The number has more decimal places than the scale. `plain` is its exact value. */
  | { readonly code: "decimals"; readonly plain: string }
  | { readonly code: "ambiguous"; readonly readings: NumberReadings };

/** On success, the value is the parsed number multiplied by 10 to the power of the scale. */
export type ScaledNumberResult = Result<bigint, ScaledNumberError>;

/**
 * Parses a number as people write it (`12,50`, `1.234,56`, `1 234.5`, `1,00,000`, `(5.00)`, `１２`) into an integer,
 * scaled by 10 to the power of `scale`. It never rounds.
 *
 * A number is ambiguous only if it has a single separator followed by exactly three digits. `point`, the decimal mark,
 * resolves that case. Without `point`, the separator is read as a thousands separator if the scale is below 3. At a
 * scale of 3 or more, `1.200` is read as 1.2, and `1,200` is rejected as ambiguous.
 */
export function parseScaledNumber(
  text: string,
  { scale, point }: NumberFormat,
): ScaledNumberResult {
  const readings = point === undefined ? getAmbiguousReadings(text) : undefined;
  if (readings !== undefined && scale >= 3 && text.normalize("NFKC").includes(",")) {
    return failure({ code: "ambiguous", readings });
  }
  const plain =
    readings === undefined ? normalizeNumber(text, point) : readings[scale >= 3 ? 0 : 1];
  if (plain === undefined) return failure({ code: "malformed" });
  const [integerPart = "", fraction = ""] = plain.split(".");
  if (/[1-9]/.test(fraction.slice(scale))) return failure({ code: "decimals", plain });
  return success(BigInt(integerPart + fraction.slice(0, scale).padEnd(scale, "0")));
}

/**
 * Returns both interpretations of a number whose value depends on the decimal mark. Returns undefined for any other
 * text.
 */
export function getAmbiguousReadings(text: string): NumberReadings | undefined {
  const [withDot, withComma] = [normalizeNumber(text, "."), normalizeNumber(text, ",")];
  if (withDot === undefined || withComma === undefined || withDot === withComma) return undefined;
  const [decimal, grouped] = withDot.includes(".") ? [withDot, withComma] : [withComma, withDot];
  return [decimal.replace(/\.?0+$/, ""), grouped];
}

/** Formats a scaled integer as a decimal number with exactly `scale` decimal places and no thousands separators. */
export function formatScaledNumber(units: bigint, { scale, point = "." }: NumberFormat): string {
  if (scale === 0) return String(units);
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, "0");
  return `${units < 0n ? "-" : ""}${digits.slice(0, -scale)}${point}${digits.slice(-scale)}`;
}
