export const messages = {
  description: "Search the documentation, posts and demos, including their code.",
  label: "Search this site",
  needsScript: "Search needs JavaScript.",
  // The script replaces # with a count or with words of the query.
  none: "No results.",
  one: "1 result.",
  some: "# results.",
  most: "Showing the best # results.",
  dropped: "Left out of the search: #.",
  approximate: "No page contains #, so similar words are shown.",
  broken: "The search index could not be loaded. Try again in a moment.",
  results: "Results",
  everything: "All pages",
  quoteWords: (words: readonly string[]) => words.map((word) => `“${word}”`).join(", "),
};

export type SearchMessages = typeof messages;
