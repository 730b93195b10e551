import type { Line } from "./splitwise-entry.ts";
import { isPaymentShaped } from "./splitwise-entry.ts";
import type { Layout } from "./splitwise-layout.ts";
import { paymentWords, plainWord } from "./splitwise-words.ts";

/** Tells payments from expenses; undefined where a row could be either. */
export type Payments = { readonly has: (line: Line) => boolean | undefined };

/**
 * Detects the file's category for payments. In an unknown language, that is a category whose rows all look
 * like payments and one of which names both people, as in "Ann R. paid Bea". The user has to resolve rows that
 * remain ambiguous.
 */
export function paymentCategories(
  lines: readonly Line[],
  { people, isInKnownLanguage }: Pick<Layout, "people" | "isInKnownLanguage">,
  given: string | undefined,
): Payments {
  const words = new Set(given === undefined ? paymentWords : [...paymentWords, plainWord(given)]);
  const isKnown = (line: Line) => words.has(plainWord(line.category));
  if (isInKnownLanguage || given !== undefined || lines.some(isKnown)) return { has: isKnown };
  const names = people.map(({ name }) => plainWord(name).split(" ")[0] ?? "");
  const guessed = new Set(
    lines
      .filter((line) => isPaymentShaped(line) && namesBoth(line, names))
      .map((line) => line.category),
  );
  for (const line of lines) if (!isPaymentShaped(line)) guessed.delete(line.category);
  return {
    has: (line) => {
      if (guessed.has(line.category)) return true;
      return guessed.size > 0 || !isPaymentShaped(line) ? false : undefined;
    },
  };
}

function namesBoth({ description, net }: Line, names: readonly string[]): boolean {
  const words = new Set(plainWord(description).split(/[^\p{L}\p{N}]+/u));
  return net.every(({ person }) => words.has(names[person] ?? ""));
}
