import { normalizeLabel } from "../normalize-label.ts";
import type { ParsedRow } from "../parsed-row.ts";
import { looksLikePayment } from "./splitwise-entry.ts";
import { paymentLabels } from "./splitwise-labels.ts";
import type { ColumnLayout } from "./splitwise-layout.ts";

/** Distinguishes payments from expenses. Returns undefined if a row could be either. */
export type PaymentClassifier = {
  readonly isPayment: (parsedRow: ParsedRow) => boolean | undefined;
};

/**
 * Creates a classifier from the category that the file uses for payments. In an unknown language, a category is
 * assumed to mean payments if all its rows look like payments, and at least one description names both people, as in
 * "Ann R. paid Bea". The user has to resolve the rows that remain ambiguous.
 */
export function createPaymentClassifier(
  parsedRows: readonly ParsedRow[],
  { people, isInKnownLanguage }: Pick<ColumnLayout, "people" | "isInKnownLanguage">,
  paymentCategory: string | undefined,
): PaymentClassifier {
  const knownCategories = new Set(
    paymentCategory === undefined
      ? paymentLabels
      : [...paymentLabels, normalizeLabel(paymentCategory)],
  );
  const hasPaymentCategory = (parsedRow: ParsedRow) =>
    knownCategories.has(normalizeLabel(parsedRow.category));
  if (isInKnownLanguage || paymentCategory !== undefined || parsedRows.some(hasPaymentCategory))
    return { isPayment: hasPaymentCategory };
  const names = people.map(({ name }) => normalizeLabel(name).split(" ")[0] ?? "");
  const guessedCategories = new Set(
    parsedRows
      .filter((parsedRow) => looksLikePayment(parsedRow) && mentionsBothPeople(parsedRow, names))
      .map((parsedRow) => parsedRow.category),
  );
  for (const parsedRow of parsedRows)
    if (!looksLikePayment(parsedRow)) guessedCategories.delete(parsedRow.category);
  return {
    isPayment: (parsedRow) => {
      if (guessedCategories.has(parsedRow.category)) return true;
      return guessedCategories.size > 0 || !looksLikePayment(parsedRow) ? false : undefined;
    },
  };
}

function mentionsBothPeople({ description, net }: ParsedRow, names: readonly string[]): boolean {
  const descriptionWords = new Set(normalizeLabel(description).split(/[^\p{L}\p{N}]+/u));
  return net.every(({ person }) => descriptionWords.has(names[person] ?? ""));
}
