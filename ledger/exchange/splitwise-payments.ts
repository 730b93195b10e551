import type { ParsedRow } from "./splitwise-entry.ts";
import { isPaymentShaped } from "./splitwise-entry.ts";
import { normalizeLabel, paymentLabels } from "./splitwise-labels.ts";
import type { ColumnLayout } from "./splitwise-layout.ts";

/** Distinguishes payments from expenses. Returns undefined if a row could be either. */
export type PaymentClassifier = { readonly isPayment: (line: ParsedRow) => boolean | undefined };

/**
 * Detects the file's category for payments. In an unknown language, that is a category whose rows all look
 * like payments and one of which names both people, as in "Ann R. paid Bea". The user has to resolve rows that
 * remain ambiguous.
 */
export function createPaymentClassifier(
  lines: readonly ParsedRow[],
  { people, isInKnownLanguage }: Pick<ColumnLayout, "people" | "isInKnownLanguage">,
  paymentCategory: string | undefined,
): PaymentClassifier {
  const knownCategories = new Set(
    paymentCategory === undefined
      ? paymentLabels
      : [...paymentLabels, normalizeLabel(paymentCategory)],
  );
  const isKnown = (line: ParsedRow) => knownCategories.has(normalizeLabel(line.category));
  if (isInKnownLanguage || paymentCategory !== undefined || lines.some(isKnown))
    return { isPayment: isKnown };
  const names = people.map(({ name }) => normalizeLabel(name).split(" ")[0] ?? "");
  const guessedCategories = new Set(
    lines
      .filter((line) => isPaymentShaped(line) && mentionsBothPeople(line, names))
      .map((line) => line.category),
  );
  for (const line of lines) if (!isPaymentShaped(line)) guessedCategories.delete(line.category);
  return {
    isPayment: (line) => {
      if (guessedCategories.has(line.category)) return true;
      return guessedCategories.size > 0 || !isPaymentShaped(line) ? false : undefined;
    },
  };
}

function mentionsBothPeople({ description, net }: ParsedRow, names: readonly string[]): boolean {
  const descriptionWords = new Set(normalizeLabel(description).split(/[^\p{L}\p{N}]+/u));
  return net.every(({ person }) => descriptionWords.has(names[person] ?? ""));
}
