import { MINOR_MAX } from "@receipts/formats/ledger/minor.ts";
import type { AppendProblem } from "../../journal/append.ts";
import type { JournalLine } from "../../journal/draft.ts";
import type { MemberAmount, Money } from "../../types.ts";

export type MemberBalance = Money & MemberAmount;

/** A group's balances in memory. The keys sort by member, and then by currency. */
export type BalanceTable = Map<string, MemberBalance>;

export function toBalanceTable(balances: readonly MemberBalance[]): BalanceTable {
  return new Map(balances.map((balance) => [getKey(balance), balance]));
}

/** Returns the balances, ordered by member and then by currency. */
export function listBalances(table: BalanceTable): readonly MemberBalance[] {
  return [...table].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, balance]) => balance);
}

/** Adds the lines of one event to the balances. If some would overflow, it changes none, and returns the first. */
export function moveBalances(
  table: BalanceTable,
  lines: readonly JournalLine[],
): AppendProblem | undefined {
  const moved: BalanceTable = new Map();
  for (const { member, currency, amount } of lines) {
    const key = getKey({ member, currency });
    const before = (moved.get(key) ?? table.get(key))?.minor ?? 0n;
    moved.set(key, { member, currency, minor: before + amount });
  }
  const first = listBalances(moved).find(({ minor }) => minor > MINOR_MAX || minor < -MINOR_MAX);
  if (first !== undefined)
    return {
      code: "overflow",
      member: first.member,
      currency: first.currency,
      amount: first.minor,
    };
  for (const [key, balance] of moved) table.set(key, balance);
  return undefined;
}

function getKey({ member, currency }: Pick<MemberBalance, "member" | "currency">): string {
  return member + currency;
}
