import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { failed } from "../api/result.ts";
import { convert } from "../money/convert.ts";
import { exponentOf } from "../money/currency.ts";
import { done } from "../outcome.ts";
import { settleUp } from "../reads/settle-up.ts";
import { moneyWords } from "../report/words.ts";
import type { Rates, Result } from "../types.ts";
import type { Amount } from "./read-amount.ts";

/** A debt that turns into one in another currency. `worth` is 0 where it is less than its smallest unit. */
export type Turned = {
  readonly from: string;
  readonly to: string;
  readonly amount: Amount;
  readonly rate: string;
  readonly worth: bigint;
};

type Open = Balances["groups"][number]["balances"];

/** Converts a group's debts into one currency, and returns the resulting balances. */
export function inOneCurrency(
  balances: Open,
  { into, rates }: Rates,
): Result<{ readonly turned: readonly Turned[]; readonly balances: Open }> {
  const read = readRates(into, rates);
  if (!read.ok) return read;
  const byCurrency = Map.groupBy(balances, ({ currency }) => currency);
  const turned: Turned[] = [];
  for (const [currency, open] of byCurrency) {
    if (currency === into) continue;
    for (const { from, to, minor } of settleUp(open).parts.flatMap(({ payments }) => payments)) {
      const rate = read.value.get(currency);
      if (rate === undefined) return noRate(currency, into);
      const amount = { currency, minor: toMinor(minor) };
      const worth = convert(amount, into, rate);
      if (!worth.ok) return failed(worth.problem.code, moneyWords(worth.problem), currency);
      turned.push({ from, to, amount, rate, worth: worth.value.minor });
    }
  }
  return done({ turned, balances: afterwards(balances, turned, into) });
}

function afterwards(balances: Open, turned: readonly Turned[], into: string): Open {
  const people = new Map(balances.map(({ member, name }) => [member, name]));
  return [...people].map(([member, name]) => {
    const before = balances.find((each) => each.member === member && each.currency === into);
    const minor = turned.reduce((sum, { from, to, worth }) => {
      if (from === member) return sum - worth;
      return to === member ? sum + worth : sum;
    }, before?.minor ?? 0n);
    return { member, name, currency: into, minor };
  });
}

/** Parses rates such as `JPY=0.0061`, the worth of one yen. */
function readRates(into: string, rates: readonly string[]): Result<ReadonlyMap<string, string>> {
  if (exponentOf(into) === undefined) {
    return failed(
      "unknown_currency",
      moneyWords({ code: "unknown_currency", currency: into }),
      into,
    );
  }
  const read = new Map<string, string>();
  for (const text of rates) {
    const [, currency = "", rate = ""] = /^\s*([A-Za-z]{3})\s*=\s*([\d.]+)\s*$/.exec(text) ?? [];
    const code = currency.toUpperCase();
    const isRate = /^(?=.*[1-9])\d{1,30}(\.\d{1,30})?$/.test(rate);
    if (!isRate || exponentOf(code) === undefined) {
      const expected = `give the value of one unit in ${into}, such as JPY=0.0061`;
      return failed("malformed_rate", `"${text}" is not a rate: ${expected}`, text);
    }
    read.set(code, rate);
  }
  return done(read);
}

function noRate(currency: string, into: string): Result<never> {
  return failed(
    "no_rate",
    `no exchange rate from ${currency} to ${into}: pass one, such as ${currency}=0.58`,
  );
}
