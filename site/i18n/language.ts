/** The languages of the site. The first is the default. */
export const languages = ["en", "ja"] as const;

export type Language = (typeof languages)[number];

/** The name of each language in that language. */
export const nativeNames: Readonly<Record<Language, string>> = { en: "English", ja: "日本語" };

/** Returns the language with this code. Throws for any other code. */
export function parseLanguage(code: string | undefined): Language {
  const language = languages.find((it) => it === code);
  if (language === undefined)
    throw new Error(`${code ?? "nothing"} is not a language of this site`);
  return language;
}

export function getOtherLanguage(language: Language): Language {
  return language === "en" ? "ja" : "en";
}
