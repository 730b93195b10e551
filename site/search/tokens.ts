import { withAdoptedTerms } from "./synonyms.ts";

const japaneseLetter = String.raw`\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー々〆`;
const written = new RegExp(
  `[${japaneseLetter}]+|(?:(?![${japaneseLetter}])[\\p{L}\\p{N}_])+`,
  "gu",
);
const japanese = new RegExp(`^[${japaneseLetter}]`, "u");

/**
 * Returns the index terms of a text: whole words in lower case and, for Japanese, which has no spaces, each
 * pair of adjacent characters plus the last character.
 */
export function tokensOf(text: string): readonly string[] {
  return stretches(text).flatMap((stretch) =>
    isJapanese(stretch) ? [...pairs(stretch), stretch.at(-1) ?? ""] : [stretch],
  );
}

/** Returns the terms of a query. Japanese is split into character pairs, unless it is a single character. */
export function tokensOfQuery(query: string): readonly string[] {
  return stretches(query).flatMap((stretch) =>
    isJapanese(stretch) && stretch.length > 1 ? pairs(stretch) : [stretch],
  );
}

export function isJapanese(token: string): boolean {
  return japanese.test(token);
}

function stretches(text: string): readonly string[] {
  return withAdoptedTerms(text.normalize("NFKC").toLowerCase()).match(written) ?? [];
}

function pairs(stretch: string): readonly string[] {
  const characters = [...stretch];
  return characters.slice(1).map((character, index) => `${characters[index]}${character}`);
}
