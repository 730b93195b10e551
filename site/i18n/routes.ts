import {
  defaultLanguage,
  type Language,
  languages,
  parseLanguage,
} from "@receipts/formats/site/languages.ts";

/** Returns the language of the page being rendered, from its route. The root is in the default language. */
export function currentLanguage(astro: {
  readonly params: Readonly<Record<string, unknown>>;
}): Language {
  const code = astro.params["language"];
  return typeof code === "string" ? parseLanguage(code) : defaultLanguage;
}

/** Returns the routes of a page that exists once in each language. */
export function getLanguageRoutes() {
  return languages.map((language) => ({ params: { language } }));
}
