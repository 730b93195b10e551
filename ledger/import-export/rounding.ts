import type { CurrencySums } from "./column-sums.ts";
import { absAmount, type EntryContent } from "./entry-content.ts";
import type { ImportEntry } from "./import-entry.ts";
import type { ParsedExport } from "./parsed-export.ts";
import { sumAmounts } from "./parsed-row.ts";

// Splitwise splits yen amounts to two decimal places. The ledger rounds each row to whole yen, and the rounding errors
// add up, so a group that is settled in the file could be left with debts. One extra entry per currency cancels out
// those errors.

/**
 * Returns one correcting entry for each currency in which a member's balance differs from the sum of their column by a
 * whole minor unit or more. `recorded` holds the file's rows as the ledger recorded them, after rounding.
 */
export function buildRoundingEntries(
  { sums }: ParsedExport,
  recorded: readonly EntryContent[],
  members: readonly { readonly id: string }[],
): readonly ImportEntry[] {
  return sums.flatMap(
    ({ currency, unit, columnTotals, fractionalRows }): readonly ImportEntry[] => {
      const lastFractionalRow = fractionalRows
        .toSorted((one, other) => (one.day < other.day ? -1 : 1))
        .at(-1);
      if (lastFractionalRow === undefined) return [];
      const nets = recorded.flatMap((it) => it.nets).filter((net) => net.currency === currency);
      const balances = members.map(({ id }) =>
        nets.reduce((sum, { member, minor }) => (member === id ? sum + minor : sum), 0n),
      );
      const getBalance = (person: number) => balances[person] ?? 0n;
      if (
        columnTotals.every(
          (exactTotal, person) => absAmount(getBalance(person) * unit - exactTotal) < unit,
        )
      )
        return [];
      const offsets = roundSums({ columnTotals, unit }).map((target, person) => ({
        person,
        amount: target - getBalance(person),
      }));
      const paid = offsets.filter(({ amount }) => amount > 0n);
      const owed = offsets
        .filter(({ amount }) => amount < 0n)
        .map(({ person, amount }) => ({ person, amount: -amount }));
      const title = formatRoundingTitle(currency);
      return [
        {
          ...lastFractionalRow,
          kind: "expense",
          title,
          currency,
          cost: sumAmounts(paid),
          paid,
          owed,
        },
      ];
    },
  );
}

/** Returns whether an entry offsets the rounding of an earlier import. */
export function isRoundingEntry({ title, currency }: EntryContent): boolean {
  return title === formatRoundingTitle(currency);
}

function formatRoundingTitle(currency: string): string {
  return `Rounding of fractional ${currency}`;
}

/**
 * Rounds the column totals to minor units with the largest remainder method, so that they still add up to 0. Totals
 * that are already whole minor units do not change.
 */
function roundSums({
  columnTotals,
  unit,
}: Pick<CurrencySums, "columnTotals" | "unit">): readonly bigint[] {
  const parts = columnTotals.map((exactTotal) => {
    const remainder = ((exactTotal % unit) + unit) % unit;
    return { floor: (exactTotal - remainder) / unit, remainder };
  });
  const unitsToDistribute = -parts.reduce((sum, { floor }) => sum + floor, 0n);
  const byRemainder = parts.toSorted((one, other) => Number(other.remainder - one.remainder));
  const roundedUp = new Set(byRemainder.slice(0, Number(unitsToDistribute)));
  return parts.map((part) => (roundedUp.has(part) ? part.floor + 1n : part.floor));
}
