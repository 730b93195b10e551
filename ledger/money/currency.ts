import {
  EXPONENTS,
  getCurrencyExponent,
  WITHDRAWAL_MONTHS,
} from "@receipts/formats/ledger/currency-codes.ts";

export { getCurrencyExponent };

/** Returns the month of a currency's withdrawal, such as `2022-12`, if that was before `day`. */
export function findWithdrawalBefore(day: string, currency: string): string | undefined {
  const month = WITHDRAWAL_MONTHS.get(currency);
  return month !== undefined && month < day.slice(0, month.length) ? month : undefined;
}

type Currency = { readonly code: string; readonly exponent: bigint };

/** Lists every currency that is in use, with its number of decimals, sorted by code. */
export function listCurrencies(): readonly Currency[] {
  return toCurrencies([...EXPONENTS.keys()]);
}

/** Lists every withdrawn currency, with its number of decimals, sorted by code. */
export function listFormerCurrencies(): readonly Currency[] {
  return toCurrencies([...WITHDRAWAL_MONTHS.keys()]);
}

function toCurrencies(codes: readonly string[]): readonly Currency[] {
  return codes.toSorted().map((code) => ({ code, exponent: getCurrencyExponent(code) ?? 0n }));
}
