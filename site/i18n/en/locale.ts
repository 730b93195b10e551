const months = [
  "January",
  "February",
  "March",
  "April",
  "May",
  "June",
  "July",
  "August",
  "September",
  "October",
  "November",
  "December",
];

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

export const messages = {
  /** The name of the language in that language. */
  nativeName: "English",
  openGraphLocale: "en_GB",
  formatDate: (year: number, month: number, day: number) => `${day} ${months[month - 1]} ${year}`,
  /** How a sentence spells zero, one and so on. A number without an entry keeps its digits. */
  numberWords,
  /** Further digits that prose may contain without taking them from a run. Each pattern needs the `g` flag. */
  allowedNumbers: [] as readonly RegExp[],
  /** Between a post's subject and its title. */
  subjectSeparator: ": ",
  fullStop: ".",
  wordsPerMinute: 240,
  /** For writing without spaces: the letters that are counted one by one, and their reading speed. */
  unspacedReading: undefined as
    | { readonly letters: RegExp; readonly perMinute: number }
    | undefined,
};

export type Locale = typeof messages;
