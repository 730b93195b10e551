/** The languages of the site. The first is the default. */
export const languages = ["en", "ja"] as const;

export type Language = (typeof languages)[number];

/** What a language calls itself. */
export const ownNames: Readonly<Record<Language, string>> = { en: "English", ja: "日本語" };

/** Returns the language with this code. Throws for any other code. */
export function languageOf(part: string | undefined): Language {
  const language = languages.find((it) => it === part);
  if (language === undefined)
    throw new Error(`${part ?? "nothing"} is not a language of this site`);
  return language;
}

export function otherLanguage(language: Language): Language {
  return language === "en" ? "ja" : "en";
}
