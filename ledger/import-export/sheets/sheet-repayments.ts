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

/** Returns whether a description has a word for a repayment in another language. Most also mean a shop's refund. */
export function hasForeignRepaymentWord(title: string): boolean {
  return /r(?:ü|ue)ck(?:ge)?zahl|ausgleich|abrechnung|überweis|erstatt|rembours|virement|reembols|rimbors|terugbetal|verreken/.test(
    normalizeLabel(title),
  );
}

/** Returns whether a row is about a debt to a lender, as "Mortgage repayment" is. That is an expense. */
export function isLoanRow({
  title,
  category,
}: Readonly<Record<"title" | "category", string>>): boolean {
  return /\b(?:loans?|mortgage|finance)\b|ローン|奨学金/.test(
    normalizeLabel(`${title} ${category}`),
  );
}
