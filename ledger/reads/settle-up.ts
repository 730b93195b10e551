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
 *
 * An exact plan is stable: after any of its payments, the new plan is the remaining ones. Of all shortest plans, it is
 * the first in the order of `precedes`, and adding a payment to two plans preserves that order. A better plan for the
 * remaining debts would therefore have given a better plan for all of them.
 */
export function planSettlement(balances: readonly MemberBalance[]): SettlementPlan {
  const unsettled = balances
    .filter(({ minor }) => minor !== 0n)
    .sort((a, b) => (a.member < b.member ? -1 : 1));
  const sum = unsettled.reduce((total, { minor }) => total + minor, 0n);
  if (sum !== 0n) throw new Error(`balances add up to ${sum} and can never be settled`);
  const isExact = unsettled.length <= MAX_EXACT_MEMBERS;
  const parts = isExact ? planExactly(unsettled) : partitionByPairs(unsettled).map(settleSubset);
  return {
    method: isExact ? "exact" : "greedy",
    parts: parts.map(({ members, payments }) => ({
      members,
      payments: payments.toSorted((a, b) => compare(b.minor, a.minor)),
    })),
  };
}

/** Warns that a greedy plan is not stable. */
export function formatGreedyPlanWarning(group: string, currency: string): string {
  return `${group} has more than ${MAX_EXACT_MEMBERS} open balances in ${currency}, so the plan may change after each payment: keep a copy of it, and record each payment with \`pay\``;
}

/** Finds the best partition into zero-sum subsets by dynamic programming. A set of members is a bit mask. */
function planExactly(unsettled: readonly MemberBalance[]): readonly SettlementSubset[] {
  const subsets = findMinimalZeroSumSets(unsettled).map((set) => ({
    set,
    part: settleSubset(unsettled.filter((_, index) => (set & (1 << index)) !== 0)),
  }));
  const plans = new Map<number, readonly SettlementSubset[]>();
  const findBestPlan = (remaining: number): readonly SettlementSubset[] => {
    const known = plans.get(remaining);
    if (known !== undefined) return known;
    const firstMember = remaining & -remaining;
    let best: readonly SettlementSubset[] = [];
    for (const { set, part } of subsets) {
      if ((set & firstMember) === 0 || (set & remaining) !== set) continue;
      const plan = [part, ...findBestPlan(remaining ^ set)];
      if (precedes(plan, best)) best = plan;
    }
    plans.set(remaining, best);
    return best;
  };
  return findBestPlan(2 ** unsettled.length - 1);
}

/** Returns the sets whose balances sum to zero, and that contain no smaller such set. */
function findMinimalZeroSumSets(unsettled: readonly MemberBalance[]): readonly number[] {
  let sums = [0n];
  for (const { minor } of unsettled) sums = sums.concat(sums.map((sum) => sum + minor));
  const sets: number[] = [];
  for (let set = 1; set < sums.length; set += 1) {
    if (sums[set] === 0n && sets.every((smaller) => (smaller & set) !== smaller)) sets.push(set);
  }
  return sets;
}

/**
 * Returns whether a plan is better than another: it has more subsets, or else it pays more at the first pair of debtor
 * and creditor at which they differ.
 */
function precedes(plan: readonly SettlementSubset[], other: readonly SettlementSubset[]): boolean {
  if (plan.length !== other.length) return plan.length > other.length;
  const sortPayments = (parts: readonly SettlementSubset[]) =>
    parts.flatMap(({ payments }) => payments).sort(comparePayments);
  const otherPayments = sortPayments(other);
  for (const [index, payment] of sortPayments(plan).entries()) {
    const order = comparePayments(payment, otherPayments[index] ?? payment);
    if (order !== 0) return order < 0;
  }
  return false;
}

function comparePayments(a: PlannedPayment, b: PlannedPayment): number {
  return compare(a.from, b.from) || compare(a.to, b.to) || compare(b.minor, a.minor);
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
 * Repeatedly makes the first debtor pay the first creditor, which clears at least one of their balances. Members are
 * in the order of their ids, which neither a payment nor a new name changes.
 */
function settleSubset(subset: readonly MemberBalance[]): SettlementSubset {
  const remaining = subset.map(({ member, minor }) => ({ member, minor }));
  const payments: PlannedPayment[] = [];
  for (;;) {
    const debtor = remaining.find(({ minor }) => minor < 0n);
    const creditor = remaining.find(({ minor }) => minor > 0n);
    if (debtor === undefined || creditor === undefined)
      return { members: subset.map(({ member }) => member), payments };
    const minor = debtor.minor + creditor.minor > 0n ? -debtor.minor : creditor.minor;
    payments.push({ from: debtor.member, to: creditor.member, minor });
    debtor.minor += minor;
    creditor.minor -= minor;
  }
}

function compare<Value extends string | bigint>(a: Value, b: Value): number {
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
