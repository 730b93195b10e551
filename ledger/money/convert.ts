import type { Money } from "@receipts/formats/ledger/ledger-values.ts";
import { isMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getCurrencyExponent } from "./currency.ts";
import type { MoneyProblem } from "./problem.ts";

/** How a conversion rounds a fraction of a minor unit. */
export type RoundingMode = "half_even" | "half_away_from_zero" | "toward_zero" | "away_from_zero";

type Rate = { readonly digits: bigint; readonly scale: bigint };

/**
 * Converts an amount at a rate quoted in major units. `rate` is decimal text, and gives the value of one unit of the
 * amount's currency in the currency `to`. Currencies have different numbers of decimals, and the result is scaled
 * accordingly: 2000 JPY at 0.58 INR is 116000 minor units of INR, which is 1,160.00.
 */
export function convertAmount(
  { currency, minor }: Money,
  to: string,
  rate: string,
  rounding: RoundingMode = "half_even",
): Result<Money, MoneyProblem> {
  const fromExponent = getCurrencyExponent(currency);
  if (fromExponent === undefined) return failure({ code: "unknown_currency", currency });
  const toExponent = getCurrencyExponent(to);
  if (toExponent === undefined) return failure({ code: "unknown_currency", currency: to });
  const parsed = parseRate(rate);
  if (parsed === undefined) return failure({ code: "malformed_rate", rate });
  const value = divide(
    minor * parsed.digits * 10n ** toExponent,
    parsed.scale * 10n ** fromExponent,
    rounding,
  );
  if (!isMinor(value)) return failure({ code: "out_of_range", value, currency: to });
  return success({ currency: to, minor: value });
}

/** Parses a positive decimal, with up to thirty digits on either side of the point. */
function parseRate(text: string): Rate | undefined {
  const digits = /^(\d{1,30})(?:\.(\d{1,30}))?$/.exec(text);
  if (digits === null) return undefined;
  const [, integerPart = "", fraction = ""] = digits;
  const value = BigInt(`${integerPart}${fraction}`);
  return value === 0n ? undefined : { digits: value, scale: 10n ** BigInt(fraction.length) };
}

/** Divides by a positive divisor and rounds to an integer. */
function divide(dividend: bigint, divisor: bigint, rounding: RoundingMode): bigint {
  const magnitude = dividend < 0n ? -dividend : dividend;
  const floor = magnitude / divisor;
  const isRoundedUp = shouldRoundUp(floor, (magnitude % divisor) * 2n, { divisor, rounding });
  const rounded = isRoundedUp ? floor + 1n : floor;
  return dividend < 0n ? -rounded : rounded;
}

function shouldRoundUp(
  floor: bigint,
  twiceRemainder: bigint,
  { divisor, rounding }: { readonly divisor: bigint; readonly rounding: RoundingMode },
): boolean {
  switch (rounding) {
    case "toward_zero":
      return false;
    case "away_from_zero":
      return twiceRemainder > 0n;
    case "half_away_from_zero":
      return twiceRemainder >= divisor;
    case "half_even":
      return twiceRemainder > divisor || (twiceRemainder === divisor && floor % 2n === 1n);
  }
}
