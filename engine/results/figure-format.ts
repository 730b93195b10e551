import { formatThousands } from "@receipts/formats/text/thousands.ts";

export type NumberFormat = Intl.NumberFormatOptions & {
  /** The power of ten by which the number is multiplied first: 3 turns seconds into milliseconds. */
  readonly scale?: number | undefined;
};

/** `Intl.NumberFormat` options, or `grouped`: every digit as it was written, with commas between the thousands. */
export type FigureFormat = NumberFormat | "grouped";

export type FigureValue = string | number | boolean;

/** Rounds to three decimals, as `Intl.NumberFormat` does, but keeps the first digit of a smaller number. */
const defaultRounding = {
  maximumFractionDigits: 3,
  maximumSignificantDigits: 1,
  roundingPriority: "morePrecision",
} as const;

/** Returns whether a value is a decimal number, with or without an exponent. */
export function isNumeric(value: FigureValue): boolean {
  return /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(String(value));
}

/**
 * Formats a value for a page in `language`. Without `Intl.NumberFormat` options, a number keeps its digits, and a
 * leading hyphen becomes a typographic minus sign. Other values are returned as they are.
 */
export function formatFigureValue(
  value: FigureValue,
  language: string,
  format?: FigureFormat,
): string {
  const text = String(value);
  if (!isNumeric(text)) return text;
  if (typeof format === "object") {
    // Passing a string preserves every digit, whereas converting it to a number could round it.
    return new Intl.NumberFormat(language, format).format(scaleNumber(text, format.scale));
  }
  // A number with a leading zero, such as a postal code, is not grouped.
  const digits = format === "grouped" ? text.replace(/(?<=^-?)[1-9]\d*/, formatThousands) : text;
  return digits.replace(/^-/, "\u2212");
}

/** Multiplies a number by a power of ten. It changes only the exponent, so no digit is lost. */
export function scaleNumber(value: string, scale = 0): Intl.StringNumericLiteral {
  const [mantissa, exponent = "0"] = value.split(/e/i);
  return `${mantissa}e${Number(exponent) + scale}` as Intl.StringNumericLiteral;
}

/**
 * Overrides two defaults of `Intl.NumberFormat` that misstate a value: rounding a small number to zero where the format
 * implies no rounding, and the minus sign of a number that rounds to zero. A mark records the result, so an audit never
 * applies these defaults.
 */
export function applyFormatDefaults(format: FigureFormat | undefined): FigureFormat | undefined {
  if (typeof format !== "object") return format;
  const given = Object.entries(format).filter(([, value]) => value !== undefined);
  const { style, notation = "standard" } = format;
  const rounds =
    style === "percent" ||
    style === "currency" ||
    notation !== "standard" ||
    given.some(([name]) => /(?:Fraction|Significant)Digits$|^rounding/.test(name));
  return { signDisplay: "negative", ...(!rounds && defaultRounding), ...Object.fromEntries(given) };
}
