export type SearchTerms = {
  /** The letters that are written without spaces, as the contents of a character class. They are indexed in pairs. */
  readonly unspacedLetters: string;
  /** Each group starts with the term that the pages use, followed by other translations, spellings and readings. */
  readonly synonyms: readonly (readonly string[])[];
  /** Most manuals exist only in English, so a term that no page contains is looked up by its English name. */
  readonly englishTerms: readonly (readonly [term: string, english: string])[];
};

export const messages: SearchTerms = { unspacedLetters: "", synonyms: [], englishTerms: [] };
