import type { Minor } from "@receipts/formats/ledger/minor.ts";
import { formatDecimal, isMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getCurrencyExponent } from "./currency.ts";
import type { MoneyProblem } from "./problem.ts";

/**
 * Parses a decimal amount, such as `12.34`, into minor units. The point is the only separator, in every language. More
 * decimals than the currency has are rejected rather than rounded.
 */
export function parseAmount(text: string, currency: string): Result<Minor, MoneyProblem> {
  const exponent = getCurrencyExponent(currency);
  if (exponent === undefined) return failure({ code: "unknown_currency", currency });
  const digits = /^(-?)(\d+)(?:\.(\d+))?$/.exec(text);
  if (digits === null) return failure({ code: "malformed_amount", text, currency });
  const [, sign = "", integerPart = "", fraction = ""] = digits;
  if (BigInt(fraction.length) > exponent) {
    return failure({ code: "too_many_decimals", text, currency, exponent });
  }
  const scale = 10n ** (exponent - BigInt(fraction.length));
  const magnitude = BigInt(`${integerPart}${fraction}`) * scale;
  const value = sign === "-" ? -magnitude : magnitude;
  return isMinor(value) ? success(value) : failure({ code: "out_of_range", value, currency });
}

/**
 * Formats minor units as `1,160.00` in every language. Throws for an unknown currency: check with `getCurrencyExponent`
 * first.
 */
export function formatAmount(minor: bigint, currency: string): string {
  const exponent = getCurrencyExponent(currency);
  if (exponent === undefined) throw new Error(`${currency} is not an ISO 4217 currency`);
  const [integerPart = "", ...fraction] = formatDecimal(minor, exponent).split(".");
  return [integerPart.replaceAll(/\B(?=(?:\d{3})+$)/g, ","), ...fraction].join(".");
}
