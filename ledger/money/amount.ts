import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { formatThousands } from "@receipts/formats/text/thousands.ts";
import { getCurrencyExponent } from "./currency.ts";

/**
 * Formats minor units as `1,160.00` in every language. Throws for an unknown currency: check with `getCurrencyExponent`
 * first.
 */
export function formatAmount(minor: bigint, currency: string): string {
  const exponent = getCurrencyExponent(currency);
  if (exponent === undefined) throw new Error(`${currency} is not an ISO 4217 currency`);
  return formatThousands(formatDecimal(minor, exponent));
}
