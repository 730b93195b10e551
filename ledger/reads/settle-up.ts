import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { MemberTransfer, SettleUpReport } from "@receipts/formats/ledger/paid.ts";

/** What the group owes a member. It is negative if the member owes the group. */
export type MemberBalance = { readonly member: string; readonly minor: bigint };

export type PlannedPayment = { readonly from: string; readonly to: string; readonly minor: bigint };

export type SettlementSubset = {
  readonly members: readonly string[];
  readonly payments: readonly PlannedPayment[];
};

export type SettlementPlan = {
  readonly method: "exact" | "greedy";
  readonly parts: readonly SettlementSubset[];
};

/** Up to this many members, all subsets are tried (2^16 of them). The problem is NP-hard in the number of members. */
const MAX_EXACT_MEMBERS = 16;

/**
 * Plans payments that clear all balances, which must sum to 0. A subset of n members that sums to zero needs n − 1
 * payments, so the best plan has the most such subsets (Verhoeff, "Settling Multiple Debts Efficiently", 2004). Above
 * `MAX_EXACT_MEMBERS`, only pairs that cancel out are separated. The order of `balances` does not matter.
 */
export function planSettlement(balances: readonly MemberBalance[]): SettlementPlan {
  const unsettled = balances
    .filter(({ minor }) => minor !== 0n)
    .sort((a, b) => (a.member < b.member ? -1 : 1));
  const sum = unsettled.reduce((total, { minor }) => total + minor, 0n);
  if (sum !== 0n) throw new Error(`balances add up to ${sum} and can never be settled`);
  const isExact = unsettled.length <= MAX_EXACT_MEMBERS;
  const parts = isExact ? partitionExactly(unsettled) : partitionByPairs(unsettled);
  return {
    method: isExact ? "exact" : "greedy",
    parts: parts.map((part) => ({
      members: part.map(({ member }) => member),
      payments: planPayments(part),
    })),
  };
}

/**
 * Partitions members into as many zero-sum subsets as possible, by dynamic programming. A set of members is a bit
 * mask. `maxSubsets[set]` is the largest number of times that the remaining balances can sum to zero while the set's
 * members are removed one by one, over all removal orders.
 */
function partitionExactly(
  unsettled: readonly MemberBalance[],
): readonly (readonly MemberBalance[])[] {
  const size = 2 ** unsettled.length;
  const sums = new Array<bigint>(size).fill(0n);
  const maxSubsets = new Uint8Array(size);
  for (let set = 1; set < size; set += 1) {
    let best = 0;
    for (const [index, { minor }] of unsettled.entries()) {
      if ((set & (1 << index)) === 0) continue;
      const rest = set ^ (1 << index);
      sums[set] = (sums[rest] ?? 0n) + minor;
      best = Math.max(best, maxSubsets[rest] ?? 0);
    }
    maxSubsets[set] = best + (sums[set] === 0n ? 1 : 0);
  }
  return reconstructPartition(unsettled, sums, maxSubsets);
}

function reconstructPartition(
  unsettled: readonly MemberBalance[],
  sums: readonly bigint[],
  maxSubsets: Uint8Array,
): readonly (readonly MemberBalance[])[] {
  const parts: MemberBalance[][] = [];
  let part: MemberBalance[] = [];
  let set = 2 ** unsettled.length - 1;
  while (set !== 0) {
    const target = (maxSubsets[set] ?? 0) - (sums[set] === 0n ? 1 : 0);
    const index = unsettled.findIndex(
      (_, candidate) =>
        (set & (1 << candidate)) !== 0 && maxSubsets[set ^ (1 << candidate)] === target,
    );
    const removed = unsettled[index];
    if (removed === undefined) throw new Error(`no partition found for ${set}`);
    part.push(removed);
    set ^= 1 << index;
    if (sums[set] === 0n) {
      parts.push(part);
      part = [];
    }
  }
  return parts;
}

function partitionByPairs(
  unsettled: readonly MemberBalance[],
): readonly (readonly MemberBalance[])[] {
  const remaining = [...unsettled];
  const parts: MemberBalance[][] = [];
  for (const balance of unsettled) {
    const index = remaining.indexOf(balance);
    const otherIndex = remaining.findIndex(({ minor }) => minor === -balance.minor);
    const other = remaining[otherIndex];
    if (index === -1 || other === undefined) continue;
    parts.push([balance, other]);
    remaining.splice(Math.max(index, otherIndex), 1);
    remaining.splice(Math.min(index, otherIndex), 1);
  }
  return remaining.length === 0 ? parts : [...parts, remaining];
}

/**
 * Repeatedly makes the largest debtor pay the largest creditor, until all balances are zero. Each payment clears at
 * least one balance.
 */
function planPayments(part: readonly MemberBalance[]): readonly PlannedPayment[] {
  const remaining = new Map(part.map(({ member, minor }) => [member, minor]));
  const payments: PlannedPayment[] = [];
  for (;;) {
    const sorted = [...remaining].sort(([a, x], [b, y]) => compareBigInt(x, y) || (a < b ? -1 : 1));
    const [debtor] = sorted;
    const creditor = sorted.at(-1);
    if (debtor === undefined || creditor === undefined || debtor[1] === 0n) return payments;
    const minor = minBigInt(-debtor[1], creditor[1]);
    payments.push({ from: debtor[0], to: creditor[0], minor });
    remaining.set(debtor[0], debtor[1] + minor);
    remaining.set(creditor[0], creditor[1] - minor);
  }
}

function minBigInt(a: bigint, b: bigint): bigint {
  if (a < b) return a;
  return b;
}

function compareBigInt(a: bigint, b: bigint): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Returns a settlement plan per group and currency for these balances. */
export function buildSettleUpReport({ groups }: Balances): SettleUpReport {
  return {
    schema: "evenly.settle-up/1",
    groups: groups.map(({ group, name, balances }) => ({
      group,
      name,
      plans: [...Map.groupBy(balances, ({ currency }) => currency)].map(([currency, unsettled]) => {
        const names = new Map(unsettled.map((balance) => [balance.member, balance.name]));
        const { method, parts } = planSettlement(unsettled);
        const toTransfer = ({ from, to, minor }: PlannedPayment): MemberTransfer => ({
          from,
          fromName: names.get(from) ?? null,
          to,
          toName: names.get(to) ?? null,
          currency,
          minor,
        });
        return {
          currency,
          method,
          parts: parts.map(({ members, payments }) => ({
            members: [...members],
            payments: payments.map(toTransfer),
          })),
        };
      }),
    })),
  };
}
