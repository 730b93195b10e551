import { isMinor, type Minor } from "@receipts/formats/ledger/minor.ts";
import { readingsOf, scaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { formatAmount, parseAmount } from "../money/amount.ts";
import { exponentOf } from "../money/currency.ts";
import type { MoneyProblem } from "../money/problem.ts";
import { currencySymbols } from "../money/symbols.ts";
import { done } from "../outcome.ts";
import { moneyWords } from "../report/words.ts";
import type { Result } from "../types.ts";

/** An amount that was read, within the range of the ledger. */
export type Amount = { readonly currency: string; readonly minor: Minor };

export type AmountContext = {
  /** The currencies in use, which settle a bare number or a symbol such as `$`. */
  readonly currencies: readonly string[];
  /** The currency that takes precedence wherever it fits, such as that of an edited entry. */
  readonly preferred?: string | undefined;
  /** Receives a sentence if the amount was accepted but may not be what the user meant. */
  readonly warn?: ((warning: string) => void) | undefined;
};

/** Reads a non-zero amount as people type it: `120.50 EUR`, `1.234,56 €`, `¥4,800` or `12`. */
export function readAmount(text: string, context: AmountContext): Result<Amount> {
  const amount = readAnyAmount(text, context);
  if (amount === undefined) {
    const problem = `${inMessage(text)} is not an amount: use a number and a currency, such as 120.50 EUR`;
    return failed("amount", problem, text);
  }
  if (!amount.ok || amount.value.minor !== 0n) return amount;
  return failed("amount", "the amount is 0: there is nothing to record", text);
}

/** A sign, a currency, a sign, the number, and up to two more currencies, as in `-€5` and `5 $ CAD`. */
const form =
  /^([-+]?) ?([\p{L}\p{Sc}]*)(?:(?<=\p{L})\.)? ?([-+]?)([.,]?\d+(?:[.,'’ ]\d+)*) ?([\p{L}\p{Sc}]*) ?(\p{L}*)$/u;

/** Reads an amount that may be 0. Returns undefined if the text does not have the form of one. */
export function readAnyAmount(text: string, context: AmountContext): Result<Amount> | undefined {
  // Normalization would turn 10² into 102.
  if (/\p{No}/u.test(text)) return undefined;
  const typed = text.normalize("NFKC").replaceAll("−", "-").replaceAll(/\s+/g, " ").trim();
  const [, outer = "", before = "", inner = "", digits, ...after] = form.exec(typed) ?? [];
  if (digits === undefined || (outer !== "" && inner !== "")) return undefined;
  const marks = [before, ...after].filter((mark) => mark !== "").map((mark) => mark.toUpperCase());
  const currency = currencyOf(marks, text, context);
  if (!currency.ok) return currency;
  const number = `${outer}${inner}` === "-" ? `-${digits}` : digits;
  const minor = minorOf(number, currency.value, context);
  if (minor === undefined) return undefined;
  return minor.ok
    ? done({ currency: currency.value, minor: minor.value })
    : failed("amount", minor.problem.message, text);
}

function currencyOf(
  marks: readonly string[],
  text: string,
  { currencies, preferred, warn }: AmountContext,
): Result<string> {
  const refusal = (problem: string): Result<never> => failed("amount", problem, text);
  const unknown = marks.find((it) => !currencySymbols.has(it) && exponentOf(it) === undefined);
  if (unknown !== undefined) {
    return refusal(moneyWords({ code: "unknown_currency", currency: unknown }));
  }
  const [first = currencies, ...others] = marks.map((it) => currencySymbols.get(it)?.codes ?? [it]);
  const possible = first.filter((code) => others.every((codes) => codes.includes(code)));
  if (preferred !== undefined && (marks.length === 0 || possible.includes(preferred))) {
    return done(preferred);
  }
  const used = possible.filter((code) => currencies.includes(code));
  const candidates = used.length > 0 ? used : possible;
  const [only, second] = candidates;
  if (only === undefined) {
    return refusal(
      marks.length > 0
        ? `${inMessage(text)} names two different currencies`
        : `${inMessage(text)} has no currency, and the group has none yet: add one, such as ${text.trim()} EUR`,
    );
  }
  if (second === undefined) return done(only);
  const usual = used.length === 0 ? currencySymbols.get(marks[0] ?? "")?.usual : undefined;
  if (usual === undefined) {
    const choices = candidates.join(" or ");
    return refusal(
      `${inMessage(text)} is ambiguous: it could be in ${choices}. Add the currency code`,
    );
  }
  if (marks[0] === "$") warn?.(`$ is read as ${usual}; for another currency, add its code`);
  return done(usual);
}

/** Returns undefined if the digits are not a number. */
function minorOf(
  number: string,
  currency: string,
  { warn }: AmountContext,
): Result<Minor> | undefined {
  const exponent = exponentOf(currency) ?? 0n;
  const plain = parseAmount(withoutCommas(number, exponent), currency);
  const read = plain.ok
    ? ({ ok: true, units: plain.value } as const)
    : scaledNumber(number, { scale: Number(exponent) });
  const refusal = (problem: MoneyProblem): Result<never> => failed("amount", moneyWords(problem));
  if (!read.ok) {
    if (read.code === "malformed") return undefined;
    if (read.code === "decimals") {
      return refusal({ code: "too_many_decimals", text: number, currency, exponent });
    }
    const readings = read.readings.map((each) => `${each} ${currency}`).join(" or ");
    return failed("amount", `${inMessage(number)} is ambiguous: write ${readings}`);
  }
  const { units } = read;
  if (!isMinor(units)) return refusal({ code: "out_of_range", value: units, currency });
  // One extra decimal digit in 12.34 must not become a thousand times the amount unnoticed.
  const isRisky = plain.ok ? /^-?0+,\d{3}$/.test(number) : readingsOf(number) !== undefined;
  if (isRisky && exponent > 0n) {
    warn?.(
      `${number} is read as ${formatAmount(units, currency)} ${currency}, not as a decimal number`,
    );
  }
  return done(units);
}

/**
 * Removes the commas of evenly's own format, `1,234.50`. They take precedence over any other reading, except
 * in a currency with three decimals, where `1,200` may mean 1.2.
 */
function withoutCommas(number: string, exponent: bigint): string {
  const isGrouped = /^-?\d{1,3}(,\d{3})+(\.\d+)?$/.test(number);
  const isPlain = number.includes(".") || exponent !== 3n;
  return isGrouped && isPlain ? number.replaceAll(",", "") : number;
}
