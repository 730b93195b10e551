import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { success } from "@receipts/formats/result.ts";
import type { Rates } from "../../input-types.ts";
import { formatMoneyProblem } from "../../messages/problem-messages.ts";
import { convertAmount } from "../../money/convert.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import { planSettlement } from "../../reads/settle-up.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";
import type { ParsedAmount } from "./parse-amount.ts";

/**
 * A debt converted to another currency. `convertedMinor` is its value in minor units of that currency, and is 0 if the
 * debt is worth less than one of them.
 */
export type ConvertedDebt = {
  readonly from: string;
  readonly to: string;
  readonly amount: ParsedAmount;
  readonly rate: string;
  readonly convertedMinor: bigint;
};

type GroupBalances = Balances["groups"][number]["balances"];

/** Converts a group's debts into one currency, and returns the resulting balances. */
export function convertToSingleCurrency(
  balances: GroupBalances,
  { into, rates }: Rates,
): OperationResult<{
  readonly convertedDebts: readonly ConvertedDebt[];
  readonly balances: GroupBalances;
}> {
  const parsedRates = parseRates(into, rates);
  if (!parsedRates.ok) return parsedRates;
  const byCurrency = Map.groupBy(balances, ({ currency }) => currency);
  const convertedDebts: ConvertedDebt[] = [];
  for (const [currency, currencyBalances] of byCurrency) {
    if (currency === into) continue;
    for (const { from, to, minor } of planSettlement(currencyBalances).parts.flatMap(
      ({ payments }) => payments,
    )) {
      const rate = parsedRates.value.get(currency);
      if (rate === undefined) return missingRateFailure(currency, into);
      const amount = { currency, minor: toMinor(minor) };
      const converted = convertAmount(amount, into, rate);
      if (!converted.ok)
        return apiFailure(converted.error.code, formatMoneyProblem(converted.error), currency);
      convertedDebts.push({ from, to, amount, rate, convertedMinor: converted.value.minor });
    }
  }
  return success({
    convertedDebts,
    balances: computeConvertedBalances(balances, convertedDebts, into),
  });
}

function computeConvertedBalances(
  balances: GroupBalances,
  convertedDebts: readonly ConvertedDebt[],
  into: string,
): GroupBalances {
  const people = new Map(balances.map(({ member, name }) => [member, name]));
  return [...people].map(([member, name]) => {
    const before = balances.find((each) => each.member === member && each.currency === into);
    const minor = convertedDebts.reduce((sum, { from, to, convertedMinor }) => {
      if (from === member) return sum - convertedMinor;
      return to === member ? sum + convertedMinor : sum;
    }, before?.minor ?? 0n);
    return { member, name, currency: into, minor };
  });
}

/** Parses exchange rates such as `JPY=0.0061`, which means that one yen is worth 0.0061 in the target currency. */
function parseRates(
  into: string,
  rates: readonly string[],
): OperationResult<ReadonlyMap<string, string>> {
  if (getCurrencyExponent(into) === undefined) {
    return apiFailure(
      "unknown_currency",
      formatMoneyProblem({ code: "unknown_currency", currency: into }),
      into,
    );
  }
  const parsedRates = new Map<string, string>();
  for (const text of rates) {
    const [, currency = "", rate = ""] = /^\s*([A-Za-z]{3})\s*=\s*([\d.]+)\s*$/.exec(text) ?? [];
    const code = currency.toUpperCase();
    const isRate = /^(?=.*[1-9])\d{1,30}(\.\d{1,30})?$/.test(rate);
    if (!isRate || getCurrencyExponent(code) === undefined) {
      const expected = `give the value of one unit in ${into}, such as JPY=0.0061`;
      return apiFailure("malformed_rate", `"${text}" is not a rate: ${expected}`, text);
    }
    parsedRates.set(code, rate);
  }
  return success(parsedRates);
}

function missingRateFailure(currency: string, into: string): OperationResult<never> {
  return apiFailure(
    "no_rate",
    `no exchange rate from ${currency} to ${into}: pass one, such as ${currency}=0.58`,
  );
}
