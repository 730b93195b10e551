import { success } from "@receipts/formats/result.ts";
import { formatMoney } from "../../messages/problem-messages.ts";
import type { Money } from "../../types.ts";
import { apiFailure, type OperationResult } from "../base/result.ts";

/** A member's name, and their balance before the write-off, in its currency. */
type Party = { readonly name: string; readonly balance: bigint };

/**
 * Rejects a write-off that exceeds the debtor's debt or the creditor's claim. A forced one gets a warning instead:
 * balances are net amounts, so a debt between two members can be hidden by their debts with a third.
 */
export function checkForgivenAmount(
  { currency, minor }: Money,
  {
    debtor,
    creditor,
    force = false,
  }: Readonly<Record<"debtor" | "creditor", Party>> & { readonly force?: boolean },
): OperationResult<readonly string[]> {
  if (minor <= getForgivableAmount(debtor.balance, creditor.balance)) return success([]);
  const format = (amount: bigint) => formatMoney(amount, currency);
  const formatOnly = (amount: bigint) => (amount > 0n ? `only ${format(amount)}` : "nothing");
  const limit =
    -debtor.balance <= creditor.balance
      ? `${debtor.name} owes ${formatOnly(-debtor.balance)}`
      : `${creditor.name} is owed ${formatOnly(creditor.balance)}`;
  if (force) return success([`${format(minor)} is forgiven, but ${limit}`]);
  const otherwise =
    "or run `forgive` with --force (the option `force`) if other debts offset this one";
  if (debtor.balance < 0n || creditor.balance > 0n) {
    const message = `${format(minor)} cannot be forgiven, because ${limit}: lower the amount, ${otherwise}`;
    return apiFailure("above_debt", message, debtor.name);
  }
  const balances = `${debtor.name} has ${format(debtor.balance)} and ${creditor.name} has ${format(creditor.balance)}`;
  return apiFailure(
    "no_debt",
    `${debtor.name} owes ${creditor.name} nothing (${balances}): name the creditor first, then the debtor, ${otherwise}`,
    debtor.name,
  );
}

/** Returns the smaller of the debtor's debt and the creditor's claim. It is positive only if both exist. */
export function getForgivableAmount(debtorBalance: bigint, creditorBalance: bigint): bigint {
  return -debtorBalance < creditorBalance ? -debtorBalance : creditorBalance;
}
