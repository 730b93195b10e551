import { defaultLanguage, type Language, parseLanguage } from "@receipts/formats/site/languages.ts";

/** A post or note, whose id is `<language>/<slug>`. */
type ContentEntry = { readonly id: string };

/**
 * Returns each article in the given language, or in English if it has no translation. Throws if a translation has no
 * English original.
 */
export function selectTranslations<Entry extends ContentEntry>(
  entries: readonly Entry[],
  language: Language,
): readonly Entry[] {
  const entriesById = new Map(entries.map((entry) => [entry.id, entry]));
  return [...new Set(entries.map(getSlug))].map((slug) => {
    const original = entriesById.get(`${defaultLanguage}/${slug}`);
    if (original === undefined) {
      throw new Error(
        `${slug}.mdx is a translation without an original. Add ${defaultLanguage}/${slug}.mdx.`,
      );
    }
    return entriesById.get(`${language}/${slug}`) ?? original;
  });
}

/** Returns the language in which an entry is written. */
export function getEntryLanguage({ id }: ContentEntry): Language {
  return parseLanguage(id.slice(0, id.indexOf("/")));
}

/** Returns the name that an entry shares with its translations. */
export function getSlug({ id }: ContentEntry): string {
  return id.slice(id.indexOf("/") + 1);
}
