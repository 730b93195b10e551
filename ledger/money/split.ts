import type { Split } from "@receipts/formats/ledger/events.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { MemberShare, MemberWeight } from "./apportion.ts";
import { apportion, apportionRotating } from "./apportion.ts";
import type { MoneyProblem } from "./problem.ts";

type SplitResult = Result<readonly MemberShare[], MoneyProblem>;

/** The number of weight units in one percent. Percentages have at most six decimals, so they convert to integers. */
const PARTS_PER_PERCENT = 1_000_000n;

/**
 * Splits a total into minor units per member, sorted by id and including zeros. The parts add up exactly in every
 * mode, and a refund is split like the positive amount. With `remainder: "in_turns"`, the expense's id decides who
 * gets the leftover units, so that they rotate among the members.
 */
export function splitAmount(total: bigint, rule: Split, expense: string): SplitResult {
  if (total === 0n) return failure({ code: "nothing_to_share" });
  if (rule.mode === "exact") return splitExactly(total, rule.amounts, "exact_sum");
  const apportioner: Apportioner =
    rule.remainder === "in_turns"
      ? (amount, weights) => apportionRotating(amount, weights, expense)
      : apportion;
  switch (rule.mode) {
    case "equal":
      return splitByWeight(total, equalWeights(rule.among), apportioner);
    case "shares":
      return splitByWeight(total, rule.shares, apportioner);
    case "percent":
      return splitByPercent(total, rule.percents, apportioner);
    case "adjustments":
      return splitWithAdjustments(total, rule, apportioner);
  }
}

/** Divides a total by weight: either `apportion` or `apportionRotating`. */
type Apportioner = (total: bigint, weights: readonly MemberWeight[]) => readonly MemberShare[];

/** Checks that the payments of an expense sum to its total. */
export function validatePayers(
  total: bigint,
  payers: readonly { readonly member: string; readonly minor: bigint }[],
): SplitResult {
  if (total === 0n) return failure({ code: "nothing_to_share" });
  return splitExactly(total, payers, "payer_sum");
}

function equalWeights(members: readonly string[]): readonly MemberWeight[] {
  return members.map((member) => ({ member, weight: 1n }));
}

function splitByWeight(
  total: bigint,
  weights: readonly MemberWeight[],
  apportioner: Apportioner,
): SplitResult {
  const duplicateMember = findDuplicateMember(weights);
  if (duplicateMember !== undefined)
    return failure({ code: "member_twice", member: duplicateMember });
  if (weights.length === 0) return failure({ code: "nobody_to_share" });
  const negativeWeight = weights.find(({ weight }) => weight < 0n);
  if (negativeWeight !== undefined) return failure({ code: "negative_weight", ...negativeWeight });
  if (weights.every(({ weight }) => weight === 0n)) return failure({ code: "no_weight" });
  return success(apportioner(total, weights));
}

function splitByPercent(
  total: bigint,
  percents: readonly { readonly member: string; readonly percent: string }[],
  apportioner: Apportioner,
): SplitResult {
  const weights: MemberWeight[] = [];
  for (const { member, percent } of percents) {
    const weight = parsePercent(percent);
    if (weight === undefined) return failure({ code: "malformed_percent", member, percent });
    weights.push({ member, weight });
  }
  const sum = weights.reduce((subtotal, { weight }) => subtotal + weight, 0n);
  const hundred = 100n * PARTS_PER_PERCENT;
  if (sum !== hundred) {
    const difference = formatPercent(sum - hundred);
    return failure({ code: "percent_sum", sum: formatPercent(sum), difference });
  }
  return splitByWeight(total, weights, apportioner);
}

function parsePercent(percent: string): bigint | undefined {
  const digits = /^(\d{1,3})(?:\.(\d{1,6}))?$/.exec(percent);
  if (digits === null) return undefined;
  return BigInt(`${digits[1] ?? ""}${(digits[2] ?? "").padEnd(6, "0")}`);
}

function formatPercent(parts: bigint): string {
  const magnitude = parts < 0n ? -parts : parts;
  const decimals = String(PARTS_PER_PERCENT + (magnitude % PARTS_PER_PERCENT)).slice(1);
  const text = `${magnitude / PARTS_PER_PERCENT}.${decimals}`.replace(/\.?0+$/, "");
  return parts < 0n ? `-${text}` : text;
}

function splitExactly(
  total: bigint,
  amounts: readonly { readonly member: string; readonly minor: bigint }[],
  code: "exact_sum" | "payer_sum",
): SplitResult {
  const parts = amounts.map(({ member, minor }) => ({ member, amount: minor }));
  const sum = parts.reduce((subtotal, { amount }) => subtotal + amount, 0n);
  if (sum !== total) return failure({ code, sum, total, difference: sum - total });
  return validateParts(total, parts);
}

/** Sets each member's surcharge or discount aside and splits the rest equally. */
function splitWithAdjustments(
  total: bigint,
  { among, adjustments }: Extract<Split, { readonly mode: "adjustments" }>,
  apportioner: Apportioner,
): SplitResult {
  const remainingTotal = adjustments.reduce((remaining, { minor }) => remaining - minor, total);
  const equalShares = splitByWeight(remainingTotal, equalWeights(among), apportioner);
  if (!equalShares.ok) return equalShares;
  const adjustmentParts = adjustments.map(({ member, minor }) => ({ member, amount: minor }));
  const duplicate = findDuplicateMember(adjustmentParts);
  if (duplicate !== undefined) return failure({ code: "member_twice", member: duplicate });
  const amounts = new Map<string, bigint>();
  for (const { member, amount } of [...equalShares.value, ...adjustmentParts]) {
    amounts.set(member, (amounts.get(member) ?? 0n) + amount);
  }
  return validateParts(
    total,
    [...amounts].map(([member, amount]) => ({ member, amount })),
  );
}

function validateParts(total: bigint, parts: readonly MemberShare[]): SplitResult {
  const duplicateMember = findDuplicateMember(parts);
  if (duplicateMember !== undefined)
    return failure({ code: "member_twice", member: duplicateMember });
  const wrongSign = parts.find(({ amount }) => (total > 0n ? amount < 0n : amount > 0n));
  if (wrongSign !== undefined) return failure({ code: "wrong_sign", ...wrongSign, total });
  return success([...parts].sort((a, b) => (a.member < b.member ? -1 : 1)));
}

function findDuplicateMember(entries: readonly { readonly member: string }[]): string | undefined {
  const seenMembers = new Set<string>();
  for (const { member } of entries) {
    if (seenMembers.has(member)) return member;
    seenMembers.add(member);
  }
  return undefined;
}
