import type { Split } from "@receipts/formats/ledger/events.ts";
import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { success } from "@receipts/formats/result.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import { splitAmount } from "../../money/split.ts";
import type { Money } from "../../types.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";
import type { NamedEntity } from "./find-name.ts";

/** Any id will do, because it only decides who gets the leftover minor units of a suggestion. */
const sampleExpense = "00000000-0000-0000-0000-000000000000";

/**
 * Returns the first reading of a refund's split, unless the second is valid and gives other shares. In that case the
 * failure spells out both, each in a form that has only one meaning.
 */
export function chooseRefundSplit(
  readings: readonly [Split, Split],
  total: Money,
  members: readonly NamedEntity[],
): OperationResult<Split> {
  const [first, second] = readings.map((split) => formatShares(split, total, members));
  if (first === undefined || second === undefined || first === second) return success(readings[0]);
  return apiFailure(
    "ambiguous_split",
    `a signed amount is ambiguous in the split of a refund: give every member's share, as in "${first}" or "${second}"`,
  );
}

function formatShares(
  split: Split,
  { currency, minor }: Money,
  members: readonly NamedEntity[],
): string | undefined {
  const shares = splitAmount(minor, split, sampleExpense);
  if (!shares.ok) return undefined;
  const amounts = new Map(shares.value.map(({ member, amount }) => [member, amount]));
  const exponent = getCurrencyExponent(currency) ?? 0n;
  return members
    .map(({ id, name }) => `${name}=${formatDecimal(amounts.get(id) ?? 0n, exponent)}`)
    .join(",");
}
