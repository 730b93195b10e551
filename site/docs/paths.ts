import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";

/** The documentation's index. Its lists are the sidebar. */
export const indexFile = "docs/README.md";

/** Files outside docs/ that are documentation pages too, with their paths. */
export const projectFiles: ReadonlyMap<string, string> = new Map([
  ["ARCHITECTURE.md", "docs/architecture"],
  ["CHANGELOG.md", "docs/changelog"],
  ["CONTRIBUTING.md", "docs/contributing"],
  ["LICENSE", "docs/license"],
]);

/**
 * Returns the site path, without the language, of a repository file, or undefined if it has no page. A directory's
 * README.md or quick-start.md is the page of the directory, and a translation has the path of its original.
 */
export function getPagePath(file: string): string | undefined {
  const concept = /^content\/notes\/[\w-]+\/([^/]+)\.mdx$/.exec(file)?.[1];
  if (concept !== undefined) return `notes/${concept}`;
  if (!/^docs\/.*\.md$/.test(file)) return projectFiles.get(file);
  return getOriginalFile(file).replace(/(?:\/README|\/quick-start)?\.md$/, "");
}

/** Returns the English file that a file in docs/LANGUAGE/ translates. Other files are returned unchanged. */
export function getOriginalFile(file: string): string {
  return file.replace(new RegExp(`^docs/(?:${languages.join("|")})/`), "docs/");
}

/** Returns where the translation of an English file would be. */
export function getTranslationFile(file: string, language: Language): string {
  return language === defaultLanguage ? file : file.replace(/^docs\//, `docs/${language}/`);
}

/** Returns the path of a page's published Markdown version, relative to the site's base. */
export function getMarkdownVersionPath(language: Language, path: string): string {
  return `${language}/${path}.md`;
}
