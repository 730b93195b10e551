/** The languages of the site, each with a catalogue in site/i18n/. The first is the default. */
export const languages = ["en", "ja"] as const;

export type Language = (typeof languages)[number];

/** The language in which the site is written. It is used wherever a translation is missing. */
export const defaultLanguage = languages[0];

/** A stored text, such as a benchmark's title, by language code. */
export type LocalizedText = Readonly<Record<string, string>>;

/** Returns the language with this code. Throws for any other code. */
export function parseLanguage(code: string | undefined): Language {
  const language = languages.find((it) => it === code);
  if (language === undefined)
    throw new Error(`${code ?? "nothing"} is not a language of this site`);
  return language;
}

/** Returns a stored text in a language, or else in the default language. */
export function localize(text: LocalizedText, language: Language): string {
  return text[language] ?? text[defaultLanguage] ?? "";
}
