import type { CurrencySums } from "./column-sums.ts";
import { absAmount, type EntryContent } from "./entry-content.ts";
import type { ParsedExport } from "./read-splitwise.ts";
import { type ImportEntry, sumAmounts } from "./splitwise-entry.ts";

// Splitwise splits yen to two decimals. The ledger rounds each row to whole yen, and those errors add up, so a
// group that is settled in the file could be left with debts. One extra entry per currency offsets them.

/**
 * Returns one correcting entry for each currency in which a member's balance differs from the sum of their column by a
 * whole minor unit or more. `recorded` holds the file's rows as the ledger recorded them, after rounding.
 */
export function buildRoundingEntries(
  { sums }: ParsedExport,
  recorded: readonly EntryContent[],
  members: readonly { readonly id: string }[],
): readonly ImportEntry[] {
  return sums.flatMap(({ currency, unit, columnTotals, fractional }): readonly ImportEntry[] => {
    const lastFractionalRow = fractional
      .toSorted((one, other) => (one.day < other.day ? -1 : 1))
      .at(-1);
    if (lastFractionalRow === undefined) return [];
    const nets = recorded.flatMap((it) => it.nets).filter((net) => net.currency === currency);
    const balances = members.map(({ id }) =>
      nets.reduce((sum, { member, minor }) => (member === id ? sum + minor : sum), 0n),
    );
    const getBalance = (person: number) => balances[person] ?? 0n;
    if (columnTotals.every((exact, person) => absAmount(getBalance(person) * unit - exact) < unit))
      return [];
    const offsets = roundSums({ columnTotals, unit }).map((target, person) => ({
      person,
      amount: target - getBalance(person),
    }));
    const paid = offsets.filter(({ amount }) => amount > 0n);
    const used = offsets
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
        used,
      },
    ];
  });
}

/** Returns whether an entry offsets the rounding of an earlier import. */
export function isRoundingEntry({ title, currency }: EntryContent): boolean {
  return title === formatRoundingTitle(currency);
}

function formatRoundingTitle(currency: string): string {
  return `Rounding of fractional ${currency}`;
}

/** Rounds sums to minor units by largest remainder, so that they still add up to 0 and whole ones are unchanged. */
function roundSums({
  columnTotals,
  unit,
}: Pick<CurrencySums, "columnTotals" | "unit">): readonly bigint[] {
  const parts = columnTotals.map((exact) => {
    const remainder = ((exact % unit) + unit) % unit;
    return { floor: (exact - remainder) / unit, remainder };
  });
  const unitsToDistribute = -parts.reduce((sum, { floor }) => sum + floor, 0n);
  const largest = parts.toSorted((one, other) => Number(other.remainder - one.remainder));
  const roundedUp = new Set(largest.slice(0, Number(unitsToDistribute)));
  return parts.map((part) => (roundedUp.has(part) ? part.floor + 1n : part.floor));
}
