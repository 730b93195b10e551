import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  description: "Search the documentation, posts and demos, including their code.",
  label: "Search this site",
  needsScript: "Search needs JavaScript.",
  // The search script replaces `#` with a count or with words from the query.
  noResults: "No results.",
  oneResult: "1 result.",
  severalResults: "# results.",
  topResults: "Showing the best # results.",
  droppedWords: "Left out of the search: #.",
  approximateWords: "No page contains #, so similar words are shown.",
  results: "Results",
  close: "Close",
  allPages: "All pages",
  quoteWords: (words: readonly string[]) => words.map((word) => `“${word}”`).join(", "),
};

export type SearchMessages = typeof messages;

export const searchMessages = withFallback(messages, importTranslations("search"));
