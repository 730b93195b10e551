import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { apportion } from "../money/apportion.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { sizeOf } from "./content.ts";
import type { RowProblem } from "./import-problem.ts";
import { type Line, type Part, sumOf } from "./splitwise-entry.ts";
import { plainWord } from "./splitwise-words.ts";

// Spliit (github.com/spliit-app/spliit) exports each participant's share, not their net amount, and marks the one
// payer by the sign: the payer's share is positive and all others are negative.

/** Converts the shares of a Spliit row to net amounts, as Splitwise would have written them. */
export function withNetAmounts(
  line: Line,
  { people, isEven }: { readonly people: readonly string[]; readonly isEven: boolean },
): Outcome<Line, RowProblem> {
  const { row, cost, currency, digits, exponent, net: cells } = line;
  if (cost === undefined) return refused({ row, code: "amount", text: "" });
  const unit = 10n ** (digits - exponent);
  const shares = cells.map(({ person, amount }) => ({ person, amount: sizeOf(amount) }));
  // Versions before August 2026 rounded each share on its own.
  const slack = (BigInt(shares.length) * unit) / 2n;
  if (sizeOf(sumOf(shares) - sizeOf(cost)) > slack) {
    // Some forks of Spliit export net amounts.
    if (sumOf(cells) === 0n) return done(line);
    const [sum, total] = [decimalText(sumOf(shares), digits), decimalText(sizeOf(cost), digits)];
    return refused({ row, code: "spliit_shares", sum, total, currency });
  }
  if (shares.length === 0) return done(line);
  const payer = payerOf(line, people);
  if (!payer.ok) return payer;
  const sign = cost < 0n ? -1n : 1n;
  const owed = wholeShares(shares, { total: sizeOf(cost), unit, isEven, payer: payer.value })
    .filter(({ person, amount }) => person !== payer.value && amount !== 0n)
    .map(({ person, amount }) => ({ person, amount: -sign * amount }));
  const lent = owed.length === 0 ? [] : [{ person: payer.value, amount: -sumOf(owed) }];
  return done({ ...line, payer: payer.value, net: [...lent, ...owed] });
}

/** A payer without a share has 0, like everybody else who takes no part, so the row alone may not identify them. */
function payerOf(
  { row, cost = 0n, net: cells, paidBy }: Line,
  people: readonly string[],
): Outcome<number, RowProblem> {
  const marked = cells.filter(({ amount }) => amount * cost > 0n).map(({ person }) => person);
  const unmarked = [...people.keys()].filter((at) => cells.every(({ person }) => person !== at));
  const candidates = marked.length > 0 ? marked : unmarked;
  const [payer, ...others] = candidates.filter(
    (at) => paidBy === "" || plainWord(people[at] ?? "") === plainWord(paidBy),
  );
  if (payer !== undefined && others.length === 0 && marked.length < 2) return done(payer);
  const names = marked.length < 2 ? candidates.map((at) => people[at] ?? "") : [];
  return refused({ row, code: "spliit_payer", candidates: names });
}

type Split = {
  readonly total: bigint;
  readonly unit: bigint;
  readonly isEven: boolean;
  readonly payer: number;
};

/** Returns the shares to charge. A payer who has a share absorbs what rounding left over. */
function wholeShares(shares: readonly Part[], { total, unit, isEven, payer }: Split) {
  // Versions before August 2026 exported an even split with the weights that it had before it was made even.
  const count = BigInt(shares.length);
  const isStale =
    isEven && shares.some(({ amount }) => sizeOf(amount * count - total) > unit * count);
  const isComplete = sumOf(shares) === total || shares.some(({ person }) => person === payer);
  if (isComplete && !isStale) return shares;
  const weights = shares.map(({ person, amount }) => ({
    member: String(person),
    weight: isStale ? 1n : amount,
  }));
  return apportion(total / unit, weights).map(({ member, amount }) => ({
    person: Number(member),
    amount: amount * unit,
  }));
}
