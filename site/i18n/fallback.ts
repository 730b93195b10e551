import { type Language, languages } from "@receipts/formats/site/languages.ts";

/** A translation of an English message module. Any message may be omitted, but a list must be translated as a whole. */
export type Translation<Messages> = Messages extends
  | readonly unknown[]
  | ((...args: never) => unknown)
  ? Messages
  : { readonly [Key in keyof Messages]?: Translation<Messages[Key]> };

/** All translations of one message module, keyed by path: `../LANGUAGE/NAME.ts`. */
export type CatalogueModules = Readonly<Record<string, { readonly messages: unknown }>>;

/** Returns a module's messages in every language, with English in place of a missing module or message. */
export function withFallback<Messages>(
  english: Messages,
  modules: CatalogueModules,
): Readonly<Record<Language, Messages>> {
  return mapLanguages((language) => {
    const moduleEntry = Object.entries(modules).find(([file]) =>
      file.startsWith(`../${language}/`),
    );
    // The cast is safe: each translation declares its type, so the compiler has already checked it against the English
    // module.
    return merge(english, moduleEntry?.[1].messages) as Messages;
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
  if (!isPlainObject(english) || !isPlainObject(translation)) return translation ?? english;
  const keys = Object.keys({ ...english, ...translation });
  return Object.fromEntries(keys.map((key) => [key, merge(english[key], translation[key])]));
}

function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
