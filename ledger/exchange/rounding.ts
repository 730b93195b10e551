import { type Content, sizeOf } from "./content.ts";
import type { Export } from "./read-splitwise.ts";
import { type Entry, sumOf } from "./splitwise-entry.ts";
import type { Sums } from "./sums.ts";

// Splitwise splits yen to two decimals. The ledger rounds each row to whole yen, and those errors add up, so a
// group that is settled in the file could be left with debts. One extra entry per currency offsets them.

/**
 * Returns an entry for each currency in which `recorded`, the ledger's versions of the file's rows, leaves somebody
 * a whole minor unit or more from the sum of their column.
 */
export function roundingEntries(
  { sums }: Export,
  recorded: readonly Content[],
  members: readonly { readonly id: string }[],
): readonly Entry[] {
  return sums.flatMap(({ currency, unit, added, fractional }): readonly Entry[] => {
    const last = fractional.toSorted((one, other) => (one.day < other.day ? -1 : 1)).at(-1);
    if (last === undefined) return [];
    const nets = recorded.flatMap((it) => it.nets).filter((net) => net.currency === currency);
    const balances = members.map(({ id }) =>
      nets.reduce((sum, { member, minor }) => (member === id ? sum + minor : sum), 0n),
    );
    const balanceOf = (person: number) => balances[person] ?? 0n;
    if (added.every((exact, person) => sizeOf(balanceOf(person) * unit - exact) < unit)) return [];
    const offsets = roundedSums({ added, unit }).map((target, person) => ({
      person,
      amount: target - balanceOf(person),
    }));
    const paid = offsets.filter(({ amount }) => amount > 0n);
    const used = offsets
      .filter(({ amount }) => amount < 0n)
      .map(({ person, amount }) => ({ person, amount: -amount }));
    const title = roundingTitle(currency);
    return [{ ...last, kind: "expense", title, currency, cost: sumOf(paid), paid, used }];
  });
}

/** Returns whether an entry offsets the rounding of an earlier import. */
export function isRounding({ title, currency }: Content): boolean {
  return title === roundingTitle(currency);
}

function roundingTitle(currency: string): string {
  return `Rounding of fractional ${currency}`;
}

/** Rounds sums to minor units by largest remainder, so that they still add up to 0 and whole ones are unchanged. */
function roundedSums({ added, unit }: Pick<Sums, "added" | "unit">): readonly bigint[] {
  const parts = added.map((exact) => {
    const remainder = ((exact % unit) + unit) % unit;
    return { floor: (exact - remainder) / unit, remainder };
  });
  const spare = -parts.reduce((sum, { floor }) => sum + floor, 0n);
  const largest = parts.toSorted((one, other) => Number(other.remainder - one.remainder));
  const roundedUp = new Set(largest.slice(0, Number(spare)));
  return parts.map((part) => (roundedUp.has(part) ? part.floor + 1n : part.floor));
}
