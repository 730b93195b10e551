import { normalizeSynonyms } from "./synonyms.ts";

const japaneseLetter = String.raw`\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー々〆`;
const segmentPattern = new RegExp(
  `[${japaneseLetter}]+|(?:(?![${japaneseLetter}])[\\p{L}\\p{N}_])+`,
  "gu",
);
const japanese = new RegExp(`^[${japaneseLetter}]`, "u");

/**
 * Returns the index terms of a text: whole words in lower case and, for Japanese, which has no spaces, each
 * pair of adjacent characters plus the last character.
 */
export function tokenizeText(text: string): readonly string[] {
  return splitSegments(text).flatMap((segment) =>
    isJapanese(segment) ? [...toBigrams(segment), segment.at(-1) ?? ""] : [segment],
  );
}

/** Returns the terms of a query. Japanese is split into character pairs, unless it is a single character. */
export function tokenizeQuery(query: string): readonly string[] {
  return splitSegments(query).flatMap((segment) =>
    isJapanese(segment) && segment.length > 1 ? toBigrams(segment) : [segment],
  );
}

export function isJapanese(token: string): boolean {
  return japanese.test(token);
}

function splitSegments(text: string): readonly string[] {
  return normalizeSynonyms(text.normalize("NFKC").toLowerCase()).match(segmentPattern) ?? [];
}

function toBigrams(segment: string): readonly string[] {
  const characters = [...segment];
  return characters.slice(1).map((character, index) => `${characters[index]}${character}`);
}
