import { defaultLanguage, languages } from "@receipts/formats/site/languages.ts";

/**
 * Returns a Vite plugin that replaces `importTranslations("NAME")` with static imports of that one module from each
 * language's message catalogue, so that a bundle contains only the messages that it uses. The sources cannot call
 * `import.meta.glob` directly, because they also run in Node, which lacks it.
 */
export function bundleTranslations() {
  return {
    name: "bundle-translations",
    enforce: "pre" as const,
    transform(code: string, id: string) {
      if (!id.includes(`/site/i18n/${defaultLanguage}/`)) return undefined;
      const replaced = code.replaceAll(/importTranslations\("([\w-]+)"\)/g, (_, name: string) => {
        const files = languages
          .filter((language) => language !== defaultLanguage)
          .map((language) => `../${language}/${name}.ts`);
        return `import.meta.glob(${JSON.stringify(files)}, { eager: true })`;
      });
      return { code: replaced, map: null };
    },
  };
}
