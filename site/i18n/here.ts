import { type Language, languageOf, languages } from "./language.ts";

/** Returns the language of the page being rendered, from its route. */
export function languageHere(astro: {
  readonly params: Readonly<Record<string, unknown>>;
}): Language {
  const part = astro.params["language"];
  return languageOf(typeof part === "string" ? part : undefined);
}

/** Returns the routes of a page that exists once in each language. */
export function languagePaths() {
  return languages.map((language) => ({ params: { language } }));
}
