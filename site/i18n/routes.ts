import { type Language, languages, parseLanguage } from "@receipts/formats/site/languages.ts";

/** Returns the language of the page being rendered, from its route. */
export function currentLanguage(astro: {
  readonly params: Readonly<Record<string, unknown>>;
}): Language {
  const code = astro.params["language"];
  return parseLanguage(typeof code === "string" ? code : undefined);
}

/** Returns the routes of a page that exists once in each language. */
export function getLanguageRoutes() {
  return languages.map((language) => ({ params: { language } }));
}
