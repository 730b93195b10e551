import { defaultLanguage, languages } from "@receipts/formats/site/languages.ts";
import type { CatalogueModules } from "./fallback.ts";

/**
 * Imports each translation of the English message module called `name`. This implementation runs only in Node: in
 * tests and in the build's integrations. In pages and browser bundles, `build/bundle-translations.ts` replaces each
 * call with static imports, so `name` must be a string literal.
 */
export function importTranslations(name: string): CatalogueModules {
  const { existsSync } = process.getBuiltinModule("node:fs");
  const require = process.getBuiltinModule("node:module").createRequire(import.meta.url);
  const files = languages
    .filter((language) => language !== defaultLanguage)
    .map((language) => `${language}/${name}.ts`)
    .filter((file) => existsSync(`${import.meta.dirname}/${file}`));
  return Object.fromEntries(files.map((file) => [`../${file}`, require(`./${file}`)]));
}
