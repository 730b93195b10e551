import { isServerError, type ObserverClient } from "./session.ts";

/** Locales that know the case of non-ASCII letters. Current Linux systems have the first, and macOS has the second. */
const utf8Locales = ["C.UTF-8", "en_US.UTF-8"];

/** The SQLSTATE of `invalid locale name`. */
const invalidLocaleCode = "42809";

/**
 * Creates an empty database in which `lower`, `ILIKE` and regular expressions treat non-ASCII letters as an ordinary
 * UTF-8 database does. Text is sorted by code point, because every other order depends on the system's libraries.
 */
export async function createEmptyDatabase(
  admin: ObserverClient,
  name: string,
  locales: readonly string[] = utf8Locales,
): Promise<void> {
  // The default strategy logs every block and takes twice the time.
  const create = (locale: string) =>
    admin.query(
      `create database ${name} template template0 strategy file_copy lc_collate 'C' lc_ctype '${locale}'`,
    );
  for (const locale of locales) {
    try {
      await create(locale);
      return;
    } catch (error) {
      if (!isServerError(error) || error.code !== invalidLocaleCode) throw error;
    }
  }
  process.emitWarning(
    `The race's database uses the C locale, in which lower(), upper() and ILIKE know only ASCII letters. Install the locale ${utf8Locales.join(" or ")}.`,
  );
  await create("C");
}
