import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

export type SearchTerms = {
  /**
   * The characters of scripts that are written without spaces, as the contents of a regex character class. Search
   * indexes them in pairs (bigrams).
   */
  readonly unspacedLetters: string;
  /** Each group starts with the term that the pages use, followed by other translations, spellings and readings. */
  readonly synonyms: readonly (readonly string[])[];
  /**
   * Pairs of a term and its English translation. Most manuals exist only in English, so if no page contains a term,
   * search tries the translation.
   */
  readonly englishTerms: readonly (readonly [term: string, english: string])[];
};

const messages: SearchTerms = { unspacedLetters: "", synonyms: [], englishTerms: [] };

/** How search splits and normalizes the text of each language. */
export const searchTerms = withFallback(messages, importTranslations("search-terms"));
