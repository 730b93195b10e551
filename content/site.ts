/** The site's name, and the byline of a post that names no `authors`. A language without an entry takes the English one. */
export const site = {
  name: "Receipts",
  authors: { en: "the Receipts team", ja: "Receipts 編集部" },
};
