import type { Minor } from "@receipts/formats/ledger/minor.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { parseAmount } from "../money/amount.ts";
import { exponentOf } from "../money/currency.ts";
import { done } from "../outcome.ts";
import { moneyWords } from "../report/words.ts";
import type { Result } from "../types.ts";

/** An amount that was read, within the range of the ledger. */
export type Amount = { readonly currency: string; readonly minor: Minor };

/** Reads an amount with its currency: `120.50 EUR`, or as evenly writes it, `1,234.50 EUR`. */
export function readAmount(text: string): Result<Amount> {
  const [, number, code] = /^\s*(\S+)\s+(\S+)\s*$/.exec(text) ?? [];
  if (number === undefined || code === undefined) {
    const problem = `${inMessage(text)} is not an amount with a currency: use the format 120.50 EUR`;
    return failed("amount", problem, text);
  }
  const currency = code.toUpperCase();
  const amount = parseAmount(withoutCommas(number, currency), currency);
  if (!amount.ok) return failed("amount", moneyWords(amount.problem), text);
  if (amount.value === 0n)
    return failed("amount", "the amount is 0: there is nothing to record", text);
  return done({ currency, minor: amount.value });
}

/** Removes unambiguous thousands separators. In a currency with three decimals, `1,200` may mean 1.2. */
function withoutCommas(number: string, currency: string): string {
  const isGrouped = /^-?\d{1,3}(,\d{3})+(\.\d+)?$/.test(number);
  const isPlain = number.includes(".") || exponentOf(currency) !== 3n;
  return isGrouped && isPlain ? number.replaceAll(",", "") : number;
}
