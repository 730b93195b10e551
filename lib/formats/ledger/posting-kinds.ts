import type { PostingKind } from "./ledger-values.ts";

/**
 * The side of the entry that each posting kind is on. The postings of the paying side add up to the entry's total. A
 * reversal keeps the kinds and negates the amounts, so the sign of a posting does not show its side.
 */
const sideByPostingKind: Readonly<Record<PostingKind, "paying" | "receiving">> = {
  EXPENSE_PAID: "paying",
  EXPENSE_SHARE: "receiving",
  SETTLE_PAY: "paying",
  SETTLE_RECEIVE: "receiving",
  WRITE_OFF_DEBTOR: "paying",
  WRITE_OFF_CREDITOR: "receiving",
  EXCHANGE_GIVE: "paying",
  EXCHANGE_TAKE: "receiving",
};

/** Returns whether a posting is on the paying side of its journal. */
export function isPayingPosting({ kind }: { readonly kind: PostingKind }): boolean {
  return sideByPostingKind[kind] === "paying";
}
