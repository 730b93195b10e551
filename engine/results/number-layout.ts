import { scaleNumber } from "./figure-format.ts";

// Separators, symbols and unit names differ between versions of ICU, but ECMA-402 specifies rounding exactly. The
// publisher therefore records a formatted number without its digits, and the auditor computes only the digits.

/** The parts of a number format that come from locale data, and are the same for every value. */
export type DigitRules = {
  readonly rounding: Intl.NumberFormatOptions;
  /** The digits from zero to nine, unless they are the ASCII ones. */
  readonly numerals?: string;
};

/**
 * A formatted number with `#` for each digit: as it is shown, and in plain notation. `scale` is the power of ten by
 * which the value was multiplied. The layout of `-$1.2K` is `["-$#.#K", "-#.#", -3]`.
 */
export type NumberLayout = readonly [shown: string, plain: string, scale: number];

const asciiNumerals = "0123456789";

export function getDigitRules(formatter: Intl.NumberFormat): DigitRules {
  const { locale, numberingSystem, notation, ...resolved } = formatter.resolvedOptions();
  const rounding: Intl.NumberFormatOptions = Object.fromEntries(
    Object.entries(resolved).filter(
      ([name, value]) => /Digits$|^rounding|^trailingZero/.test(name) && value !== "auto",
    ),
  );
  if (notation === "scientific" || notation === "engineering") rounding.notation = notation;
  // Some versions of V8 do not report the priority that compact notation implies.
  if ("maximumFractionDigits" in rounding && "maximumSignificantDigits" in rounding) {
    rounding.roundingPriority ??= "morePrecision";
  }
  if (numberingSystem === "latn") return { rounding };
  const { format } = new Intl.NumberFormat(locale, { numberingSystem });
  return { rounding, numerals: asciiNumerals.replaceAll(/\d/g, (digit) => format(Number(digit))) };
}

/** Returns the layout of a formatted number, or null if it is written as a word, such as the French "mille". */
export function getLayout(
  value: string,
  formatter: Intl.NumberFormat,
  rules: DigitRules,
  declaredScale = 0,
): NumberLayout | null {
  const scaled = scaleNumber(value, declaredScale);
  const numerals = [...(rules.numerals ?? asciiNumerals)];
  const text = formatter.format(scaled);
  const shown = [...text].map((each) => (numerals.includes(each) ? "#" : each)).join("");
  const scale = declaredScale + findScale(scaled, formatter, numerals);
  const layout = [shown, maskDigits(round(value, scale, rules)), scale] as const;
  return fillLayout(value, layout, rules) === text ? layout : null;
}

/** Writes a number in a layout. Returns undefined if its sign or its number of digits does not fit. */
export function fillLayout(
  value: string,
  [shown, plain, scale]: NumberLayout,
  rules: DigitRules,
): string | undefined {
  const rounded = round(value, scale, rules);
  const digits = [...rounded.replaceAll(/\D/g, "")];
  const fits = maskDigits(rounded) === plain && shown.split("#").length === digits.length + 1;
  if (!fits || digits.length === 0 || /\p{Nd}/u.test(shown)) return undefined;
  const numerals = [...(rules.numerals ?? asciiNumerals)];
  return shown.replaceAll("#", () => numerals[Number(digits.shift())] ?? "");
}

function findScale(
  value: string,
  formatter: Intl.NumberFormat,
  numerals: readonly string[],
): number {
  const parts = formatter.formatToParts(value as Intl.StringNumericLiteral);
  if (!parts.some(({ type }) => type === "compact")) {
    return formatter.resolvedOptions().style === "percent" ? 2 : 0;
  }
  const integer = parts
    .flatMap((part) => (part.type === "integer" ? [...part.value] : []))
    .reduce((sum, numeral) => sum * 10 + numerals.indexOf(numeral), 0);
  return Math.round(Math.log10(integer / Math.abs(Number(value))));
}

function round(value: string, scale: number, { rounding }: DigitRules): string {
  const scaled = scaleNumber(value, scale);
  return new Intl.NumberFormat("en", { ...rounding, useGrouping: false }).format(scaled);
}

function maskDigits(text: string): string {
  return text.replaceAll(/\d/g, "#");
}
