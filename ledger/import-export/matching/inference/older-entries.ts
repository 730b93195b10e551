import type { CurrencySums } from "../../column-sums.ts";
import { absAmount, type NetAmount } from "../../entry-content.ts";
import { getFileDay, getNets, type StoredEntry } from "../stored-entries.ts";

// An imported entry that is older than a file's first row either belongs to an earlier period, or its row was deleted
// or redated. Only the file's totals can tell which.

export type OlderEntries = {
  /** The older entries without which the balances equal the file's totals. The file should therefore contain them. */
  readonly stale: readonly StoredEntry[];
  /** The older entries, if the balances differ from the totals both with and without them. */
  readonly unexplained: readonly StoredEntry[];
};

type LedgerSurplus = {
  /** The entries that are older than the file's first row, and that no row matches. */
  readonly older: readonly StoredEntry[];
  /** The other amounts that the group will have after the import, beyond the file's rows. */
  readonly extra: readonly NetAmount[];
  /** The members, in the order of the file's columns. */
  readonly members: readonly { readonly id: string }[];
};

/** Finds the fewest of the newest older entries that account for the whole difference from the file's totals. */
export function classifyOlderEntries(
  sums: readonly CurrencySums[],
  { older, extra, members }: LedgerSurplus,
): OlderEntries {
  const none = { stale: [], unexplained: [] };
  const olderNets = older.flatMap(getNets);
  const olderTotal = createDifference([], { members, nets: olderNets });
  olderTotal.add(olderNets, 1n);
  if (olderTotal.isZero()) return none;
  const difference = createDifference(sums, { members, nets: olderNets });
  difference.add([...extra, ...olderNets], 1n);
  if (difference.isZero()) return none;
  const oldestFirst = older.toSorted(
    (one, other) => Date.parse(getFileDay(one)) - Date.parse(getFileDay(other)),
  );
  for (const [index, stored] of [...oldestFirst.entries()].toReversed()) {
    difference.add(getNets(stored), -1n);
    if (difference.isZero()) return { stale: oldestFirst.slice(index), unexplained: [] };
  }
  return { stale: [], unexplained: oldestFirst };
}

/**
 * Tracks how far the balances of the file's members are from its totals, in the currencies of the file and of `nets`.
 * It starts with the difference that the file's own rows leave.
 */
function createDifference(
  sums: readonly CurrencySums[],
  { members, nets }: Pick<LedgerSurplus, "members"> & { readonly nets: readonly NetAmount[] },
) {
  const cells = new Map<string, { amount: bigint; readonly unit: bigint }>();
  for (const currency of new Set([...sums, ...nets].map((each) => each.currency))) {
    const {
      unit = 1n,
      columnTotals,
      statedTotal,
    } = sums.find((it) => it.currency === currency) ?? {};
    for (const [person, { id }] of members.entries()) {
      const columnTotal = columnTotals?.[person] ?? 0n;
      const amount = columnTotal - (statedTotal?.amounts[person] ?? columnTotal);
      cells.set(`${id} ${currency}`, { amount, unit });
    }
  }
  return {
    add: (amounts: readonly NetAmount[], sign: bigint) => {
      for (const { member, currency, minor } of amounts) {
        const cell = cells.get(`${member} ${currency}`);
        if (cell !== undefined) cell.amount += sign * minor * cell.unit;
      }
    },
    isZero: () => [...cells.values()].every(({ amount, unit }) => absAmount(amount) < unit),
  };
}
