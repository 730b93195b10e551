import { formatEnglishDate } from "@receipts/formats/text/long-date.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const numberWords = [
  "none",
  "one",
  "two",
  "three",
  "four",
  "five",
  "six",
  "seven",
  "eight",
  "nine",
  "ten",
];

const messages = {
  /** The name of the language in that language. */
  nativeName: "English",
  openGraphLocale: "en_GB",
  formatDate: formatEnglishDate,
  /** The spelled-out numbers, indexed by value. Larger numbers are written in digits. */
  numberWords,
  /**
   * Additional patterns for numbers that may be hard-coded in this language's prose. All other numbers must come from
   * program output. Each pattern needs the `g` flag.
   */
  allowedNumbers: [] as readonly RegExp[],
  /** The separator between a post's subject and its title. */
  subjectSeparator: ": ",
  fullStop: ".",
  wordsPerMinute: 240,
  /**
   * For languages written without spaces: a pattern for the characters that are counted individually, and how many of
   * them are read per minute.
   */
  unspacedReading: undefined as
    | { readonly letters: RegExp; readonly perMinute: number }
    | undefined,
};

export type Locale = typeof messages;

/** The name, formats and reading speed of each language. */
export const locales = withFallback(messages, importTranslations("locale"));
