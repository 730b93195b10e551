import { searchTerms } from "../i18n/en/search-terms.ts";
import { normalizeSynonyms } from "./synonyms.ts";

// A page may quote text in any language, so every search index applies the tokenization rules of all languages.
const unspacedLetters = Object.values(searchTerms)
  .map((terms) => terms.unspacedLetters)
  .join("");
const segmentPattern = new RegExp(
  `[${unspacedLetters}]+|(?:(?![${unspacedLetters}])[\\p{L}\\p{N}_])+`,
  "gu",
);
const unspacedStart = new RegExp(`^[${unspacedLetters}]`, "u");
const stemmers = new Set(Object.values(searchTerms).flatMap((terms) => terms.stemmers));

/**
 * Returns the index terms of a text: its words in lower case. For scripts without spaces, such as Japanese, the terms
 * are each pair of adjacent characters, plus the last character.
 */
export function tokenizeText(text: string): readonly string[] {
  return splitSegments(text).flatMap((segment) =>
    isUnspaced(segment) ? [...toBigrams(segment), segment.at(-1) ?? ""] : [segment],
  );
}

/**
 * Returns the terms of a query. Text in a script without spaces is split into character pairs, unless it is a single
 * character.
 */
export function tokenizeQuery(query: string): readonly string[] {
  return splitSegments(query).flatMap((segment) =>
    isUnspaced(segment) && segment.length > 1 ? toBigrams(segment) : [segment],
  );
}

/** Returns the stem that the forms of a word share. */
export function getStem(token: string): string {
  return [...stemmers].reduce((word, stem) => stem(word), token);
}

/** Checks whether a token is in a script that is written without spaces. */
export function isUnspaced(token: string): boolean {
  return unspacedStart.test(token);
}

function splitSegments(text: string): readonly string[] {
  return normalizeSynonyms(text.normalize("NFKC").toLowerCase()).match(segmentPattern) ?? [];
}

function toBigrams(segment: string): readonly string[] {
  const characters = [...segment];
  return characters.slice(1).map((character, index) => `${characters[index]}${character}`);
}
