import { root, site } from "astro:config/server";
import { globSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { defaultLanguage, type Language } from "@receipts/formats/site/languages.ts";
import { parseOutline } from "@receipts/formats/site/markdown-outline.ts";
import { memoize } from "../data/memoize.ts";
import { readRepositoryFile } from "../data/repository.ts";
import { getRepositoryUrl } from "../data/repository-url.ts";
import { fileLink } from "../i18n/links.ts";
import {
  addDownloadCommands,
  type LinkResolvers,
  linkArchiveNames,
  rewriteLinks,
} from "./links.ts";
import { addOriginalAnchors } from "./original-anchors.ts";
import {
  getMarkdownVersionPath,
  getOriginalFile,
  getPagePath,
  getTranslationFile,
  indexFile,
  projectFiles,
} from "./paths.ts";
import { type RenderedMarkdown, renderMarkdown } from "./render.ts";
import { addUnlistedPages, buildSidebar, type SidebarSection } from "./sidebar.ts";
import { isTranslationCurrent } from "./translation-status.ts";

/** The Markdown behind a documentation page. */
export type DocsPage = {
  /** The page's URL path, without the language prefix. */
  readonly path: string;
  /**
   * The source file, relative to the repository root. A generated page has no source, and uses the path that it would
   * have in docs/.
   */
  readonly file: string;
  readonly title: string;
  readonly text: string;
  /** The language of the text, which is English where there is no translation. */
  readonly language: Language;
  readonly isGenerated: boolean;
  /** Whether this is a translation whose original has changed since. */
  readonly isOutdated: boolean;
};

const thirdPartySection = `## Third-party software

This site also distributes libraries, fonts and PostgreSQL under their own licenses. Their notices are in
[THIRD-PARTY.txt](THIRD-PARTY.txt).
`;

const getOutline = memoize(parseOutline);
const render = memoize((source) => {
  const { markdown, language } = JSON.parse(source);
  return renderMarkdown(markdown, language);
});
const cache = new Map<Language, readonly DocsPage[]>();

/** Returns every Markdown documentation page in the given language. Untranslated pages fall back to English. */
export function getDocsPages(language: Language): readonly DocsPage[] {
  const pages = (import.meta.env.PROD ? cache.get(language) : undefined) ?? readPages(language);
  cache.set(language, pages);
  return pages;
}

const getSidebar = memoize((index) => buildSidebar(JSON.parse(index)));

export function getDocsSidebar(language: Language): readonly SidebarSection[] {
  const { file, text } = getDocsPages(language)[0] ?? { file: indexFile, text: "" };
  return getSidebar(JSON.stringify({ file, text }));
}

/** Renders a page. Its links are relative, so an untranslated page is rendered once for all languages. */
export async function renderDocsPage(page: DocsPage): Promise<RenderedMarkdown> {
  const relative = (path: string) => `${posix.relative(page.path, path) || "."}/`;
  const markdown = prepareMarkdown(page, { page: relative, published: fileLink });
  const rendered = await render(JSON.stringify({ markdown, language: page.language }));
  if (page.language === defaultLanguage) return rendered;
  const original = getOutline(readRepositoryFile(getOriginalFile(page.file)) ?? "");
  return { ...rendered, html: addOriginalAnchors(rendered, original) };
}

/** Returns a page as plain Markdown, with links that point to the Markdown versions of other pages. */
export function toMarkdownVersion(page: DocsPage): string {
  return prepareMarkdown(page, {
    page: createMarkdownUrlResolver(page.language),
    published: toAbsoluteUrl,
  });
}

/**
 * Creates a function that maps a page's path to the absolute URL of its Markdown version. For an untranslated page,
 * that is the English version. A page outside the documentation has none, and maps to itself.
 */
export function createMarkdownUrlResolver(language: Language): (path: string) => string {
  const languageByPath = new Map(getDocsPages(language).map((page) => [page.path, page.language]));
  return (path) =>
    toAbsoluteUrl(
      /^(docs|notes)\b/.test(path)
        ? getMarkdownVersionPath(languageByPath.get(path) ?? language, path)
        : `${language}/${path}/`,
    );
}

function prepareMarkdown(
  { file, text }: DocsPage,
  urls: Omit<LinkResolvers, "repository">,
): string {
  const { links } = getOutline(text);
  const withLinks = rewriteLinks(
    { file, text, links },
    { ...urls, repository: getRepositoryUrl() },
  );
  const downloads = Object.keys(
    JSON.parse(readRepositoryFile("build/deploy/take-home.json") ?? "{}"),
  );
  const programs = downloads.filter((name) => name.startsWith("programs/"));
  const withArchives = linkArchiveNames(withLinks, programs.map(urls.published));
  return addDownloadCommands(withArchives, programs.map(toAbsoluteUrl));
}

/** Reads all pages, with the index first. */
function readPages(language: Language): readonly DocsPage[] {
  const files = globSync("docs/**/*.md", { cwd: fileURLToPath(root) }).sort();
  const originals = files.filter((file) => file === getOriginalFile(file) && file !== indexFile);
  const generated: Record<string, string> = JSON.parse(
    readRepositoryFile("build/deploy/reference.json") ?? "{}",
  );
  const otherPages = [
    ...[...originals, ...projectFiles.keys()].map((file) => readPage(file, language)),
    ...Object.entries(generated).map(([file, text]) => ({
      ...createPage(file, text),
      isGenerated: true,
    })),
  ];
  const index = readPage(indexFile, language);
  return [{ ...index, text: addUnlistedPages(index, otherPages) }, ...otherPages];
}

function readPage(original: string, language: Language): DocsPage {
  const translation = getTranslationFile(original, language);
  const translated = translation === original ? undefined : readRepositoryFile(translation);
  const text = readRepositoryFile(original) ?? "";
  if (translated !== undefined) {
    const isOutdated = !isTranslationCurrent(translated, text);
    return { ...createPage(translation, translated), language, isOutdated };
  }
  return createPage(
    original,
    original === "LICENSE" ? `# License\n\n${text}\n${thirdPartySection}` : text,
  );
}

function createPage(file: string, text: string): DocsPage {
  const title = /^# (.+)/.exec(text)?.[1]?.replaceAll("`", "");
  if (title === undefined) throw new Error(`${file}:1: start the page with a "# Title" line.`);
  return {
    path: getPagePath(file) ?? "",
    file,
    title,
    text,
    language: defaultLanguage,
    isGenerated: false,
    isOutdated: false,
  };
}

function toAbsoluteUrl(file: string): string {
  return new URL(fileLink(file), site).href;
}
