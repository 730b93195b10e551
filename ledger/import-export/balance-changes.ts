import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { compareNames } from "../messages/name-order.ts";
import type { GroupMember } from "../operations/members/groups.ts";
import { readBalances } from "../reads/balances.ts";
import type { Session } from "../store/database.ts";
import { withinTransaction } from "../store/savepoints.ts";

/** A member's balance in one currency, before and after an import. */
export type BalanceChange = {
  readonly name: string;
  readonly currency: string;
  readonly before: bigint;
  readonly after: bigint;
};

type GroupBalances = Balances["groups"][number]["balances"];

/** Reads a group's balances, including the changes that the transaction has not committed. */
export async function readGroupBalances(session: Session, group: string): Promise<GroupBalances> {
  const { groups } = await readBalances(withinTransaction(session), undefined, group);
  return groups[0]?.balances ?? [];
}

/** Pairs the balances, by currency and then by name. Former members are listed only where they have a balance. */
export function listBalanceChanges(
  members: readonly GroupMember[],
  earlier: GroupBalances,
  later: GroupBalances,
): readonly BalanceChange[] {
  const currencies = new Set([...earlier, ...later].map(({ currency }) => currency));
  const byName = members.toSorted((one, other) => compareNames(one.name, other.name));
  return [...currencies].sort().flatMap((currency) =>
    byName.flatMap(({ id, name, isRemoved, left }) => {
      const findAmount = (balances: GroupBalances) =>
        balances.find((each) => each.member === id && each.currency === currency)?.minor ?? 0n;
      const [before, after] = [findAmount(earlier), findAmount(later)];
      const isFormer = isRemoved || left !== undefined;
      return isFormer && before === 0n && after === 0n ? [] : [{ name, currency, before, after }];
    }),
  );
}
