import { searchTerms } from "../i18n/en/search-terms.ts";

const synonymGroups = Object.values(searchTerms).flatMap(({ synonyms }) => synonyms);
const preferredTerms = new Map(
  synonymGroups.flatMap(([word = "", ...others]) => others.map((it) => [it, word])),
);
const synonymPattern = new RegExp(
  [...preferredTerms.keys()].sort((a, b) => b.length - a.length).join("|"),
  "g",
);

/** Replaces every synonym in a text with the term that the pages use. */
export function normalizeSynonyms(text: string): string {
  return text.replace(synonymPattern, (word) => preferredTerms.get(word) ?? word);
}

/** Maps search terms in other languages to their English translations. */
export const englishTerms: ReadonlyMap<string, string> = new Map(
  Object.values(searchTerms).flatMap((terms) => terms.englishTerms),
);
