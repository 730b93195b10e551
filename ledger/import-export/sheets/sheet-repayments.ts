import { paymentLabels } from "../formats/splitwise-labels.ts";
import { normalizeLabel } from "../normalize-label.ts";

/** Returns whether a row has one of the words that often mark a repayment. */
export function hasRepaymentWord(
  row: Readonly<Record<"title" | "category" | "payer", string>>,
): boolean {
  const [title = "", category = "", payer] = [row.title, row.category, row.payer].map(
    normalizeLabel,
  );
  return (
    paymentLabels.has(category) ||
    title.startsWith(`${payer} paid `) ||
    /\b(?:repay|repaid|reimburs|settle|(?:pay|paid) ?(?:\S+ )?back)|精算|返済/.test(
      `${title} ${category}`,
    )
  );
}
