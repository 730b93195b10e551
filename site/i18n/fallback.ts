import { type Language, languages } from "@receipts/formats/site/languages.ts";

/** A translation of an English module. Any message may be missing, but a list is translated as a whole. */
export type Translation<Messages> = Messages extends
  | readonly unknown[]
  | ((...args: never) => unknown)
  ? Messages
  : { readonly [Key in keyof Messages]?: Translation<Messages[Key]> };

/** The modules of one name in all catalogues, by their paths: `../LANGUAGE/NAME.ts`. */
export type CatalogueModules = Readonly<Record<string, { readonly messages: unknown }>>;

/** Returns a module's messages in every language, with English in place of a missing module or message. */
export function withFallback<Messages>(
  english: Messages,
  modules: CatalogueModules,
): Readonly<Record<Language, Messages>> {
  return mapLanguages((language) => {
    const found = Object.entries(modules).find(([file]) => file.startsWith(`../${language}/`));
    // Each translation declares its type, so the compiler has compared it with the English module.
    return merge(english, found?.[1].messages) as Messages;
  });
}

/** Returns a record with a value for each language. */
export function mapLanguages<Value>(
  getValue: (language: Language) => Value,
): Readonly<Record<Language, Value>> {
  const entries = languages.map((language) => [language, getValue(language)]);
  return Object.fromEntries(entries);
}

function merge(english: unknown, translation: unknown): unknown {
  if (!isGroup(english) || !isGroup(translation)) return translation ?? english;
  const keys = Object.keys({ ...english, ...translation });
  return Object.fromEntries(keys.map((key) => [key, merge(english[key], translation[key])]));
}

function isGroup(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
