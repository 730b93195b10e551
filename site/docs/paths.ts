import { defaultLanguage, type Language, languages } from "@receipts/formats/site/languages.ts";

/** The index page of the documentation. The sidebar is built from its lists. */
export const indexFile = "docs/README.md";

/** Maps the files outside docs/ that are also documentation pages to their page paths. */
export const projectFiles: ReadonlyMap<string, string> = new Map([
  ["ARCHITECTURE.md", "docs/architecture"],
  ["CHANGELOG.md", "docs/changelog"],
  ["CONTRIBUTING.md", "docs/contributing"],
  ["bench/README.md", "docs/benchmarks"],
  ["LICENSE", "docs/license"],
]);

/**
 * Returns the page path (without the language prefix) of a repository file, or undefined if the file has no page. A
 * README.md or quick-start.md gets the path of its directory, and a translation gets the path of its English original.
 */
export function getPagePath(file: string): string | undefined {
  const concept = /^content\/notes\/[\w-]+\/([^/]+)\.mdx$/.exec(file)?.[1];
  if (concept !== undefined) return `notes/${concept}`;
  const post = /^content\/posts\/[\w-]+\/([^/]+)\.mdx$/.exec(file)?.[1];
  if (post !== undefined) return `blog/${post}`;
  if (!/^docs\/.*\.md$/.test(file)) return projectFiles.get(file);
  return getOriginalFile(file).replace(/(?:\/README|\/quick-start)?\.md$/, "");
}

/** Maps each library's source directory to its generated API reference. The first match applies. */
const referencePages = [
  ["race/", "yichus-race-api"],
  ["solver/admission/postgres/", "yichus-postgres-api"],
  ["solver/", "yichus-api"],
  ["ledger/", "evenly-api"],
  ["integrations/astro/", "receipts-astro-api"],
] as const;

/**
 * Returns the page path of the API reference for a link such as `ledger/api/open.ts#open`. The reference has no file in
 * the repository, so a manual links to the documented source, with the entry as the anchor.
 */
export function findReferencePage(target: {
  readonly file: string;
  readonly anchor: string;
}): string | undefined {
  if (!target.file.endsWith(".ts") || !/^[a-z]/.test(target.anchor)) return undefined;
  const page = referencePages.find(([directory]) => target.file.startsWith(directory))?.[1];
  return page && `docs/reference/${page}`;
}

/** Returns the English file that a file in docs/LANGUAGE/ translates. Other files are returned unchanged. */
export function getOriginalFile(file: string): string {
  return file.replace(new RegExp(`^docs/(?:${languages.join("|")})/`), "docs/");
}

/** Returns the path of an English file's translation, whether or not the translation exists. */
export function getTranslationFile(file: string, language: Language): string {
  return language === defaultLanguage ? file : file.replace(/^docs\//, `docs/${language}/`);
}

/** Returns the path of a page's published Markdown version, relative to the site's base. */
export function getMarkdownVersionPath(language: Language, path: string): string {
  return `${language}/${path}.md`;
}
