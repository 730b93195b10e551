import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { apportion } from "../../money/apportion.ts";
import { absAmount } from "../entry-content.ts";
import type { PersonAmount } from "../import-entry.ts";
import type { RowProblem } from "../import-problem.ts";
import { normalizeLabel } from "../normalize-label.ts";
import { type ParsedRow, sumAmounts } from "../parsed-row.ts";

// Spliit (github.com/spliit-app/spliit) exports each participant's share, not their net amount, and marks the one
// payer by the sign: the payer's share is positive and all others are negative.

/** Converts the shares of a Spliit row to net amounts, as Splitwise would have written them. */
export function convertSharesToNet(
  parsedRow: ParsedRow,
  { people, isEven }: { readonly people: readonly string[]; readonly isEven: boolean },
): Result<ParsedRow, RowProblem> {
  const { row, cost, currency, digits, exponent, net: cells } = parsedRow;
  if (cost === undefined) return failure({ row, code: "amount", text: "" });
  const unit = 10n ** (digits - exponent);
  const shares = cells.map(({ person, amount }) => ({ person, amount: absAmount(amount) }));
  // Spliit versions before August 2026 rounded each share separately, so the shares may not add up to the cost
  // exactly.
  const tolerance = (BigInt(shares.length) * unit) / 2n;
  if (absAmount(sumAmounts(shares) - absAmount(cost)) > tolerance) {
    // Some forks of Spliit export net amounts.
    if (sumAmounts(cells) === 0n) return success(parsedRow);
    const [sum, total] = [
      formatDecimal(sumAmounts(shares), digits),
      formatDecimal(absAmount(cost), digits),
    ];
    return failure({ row, code: "spliit_shares", sum, total, currency });
  }
  if (shares.length === 0) return success(parsedRow);
  const payer = findPayer(parsedRow, people);
  if (!payer.ok) return payer;
  const sign = cost < 0n ? -1n : 1n;
  const owed = adjustShares(shares, { total: absAmount(cost), unit, isEven, payer: payer.value })
    .filter(({ person, amount }) => person !== payer.value && amount !== 0n)
    .map(({ person, amount }) => ({ person, amount: -sign * amount }));
  const lent = owed.length === 0 ? [] : [{ person: payer.value, amount: -sumAmounts(owed) }];
  return success({ ...parsedRow, payer: payer.value, net: [...lent, ...owed] });
}

/**
 * Names the main payer of a row of Spliit Cloud, which exports net amounts. Without a payer, a row with several payers
 * could be taken for one of Splitwise's reimbursements.
 */
export function markLargestPayer(parsedRow: ParsedRow): ParsedRow {
  const sign = (parsedRow.cost ?? 0n) < 0n ? -1n : 1n;
  const [largest] = parsedRow.net.toSorted((a, b) => Number(sign * (b.amount - a.amount)));
  return largest === undefined ? parsedRow : { ...parsedRow, payer: largest.person };
}

/**
 * Finds the payer of a row. A payer who has no share is exported as 0, like everyone who did not take part, so the row
 * alone may not identify the payer.
 */
function findPayer(
  { row, cost = 0n, net: cells, paidBy }: ParsedRow,
  people: readonly string[],
): Result<number, RowProblem> {
  const positiveShareHolders = cells
    .filter(({ amount }) => amount * cost > 0n)
    .map(({ person }) => person);
  const peopleWithoutShare = [...people.keys()].filter((index) =>
    cells.every(({ person }) => person !== index),
  );
  const candidates = positiveShareHolders.length > 0 ? positiveShareHolders : peopleWithoutShare;
  const [payer, ...others] = candidates.filter(
    (index) => paidBy === "" || normalizeLabel(people[index] ?? "") === normalizeLabel(paidBy),
  );
  if (payer !== undefined && others.length === 0 && positiveShareHolders.length < 2)
    return success(payer);
  const names =
    positiveShareHolders.length < 2 ? candidates.map((index) => people[index] ?? "") : [];
  return failure({ row, code: "spliit_payer", candidates: names });
}

type SpliitSplit = {
  readonly total: bigint;
  readonly unit: bigint;
  readonly isEven: boolean;
  readonly payer: number;
};

/** Returns the shares to charge. A payer who has a share absorbs what rounding left over. */
function adjustShares(
  shares: readonly PersonAmount[],
  { total, unit, isEven, payer }: SpliitSplit,
) {
  // If an expense was changed to an even split, Spliit versions before August 2026 still exported it with its previous
  // weights.
  const count = BigInt(shares.length);
  const isStale =
    isEven && shares.some(({ amount }) => absAmount(amount * count - total) > unit * count);
  const isComplete = sumAmounts(shares) === total || shares.some(({ person }) => person === payer);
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
