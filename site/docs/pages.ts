import { root, site } from "astro:config/server";
import { globSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { outlineOf } from "@receipts/formats/site/markdown-outline.ts";
import { remembered } from "../data/remembered.ts";
import { repositoryText } from "../data/repository.ts";
import { repositoryAddress } from "../data/repository-address.ts";
import type { Language } from "../i18n/language.ts";
import { fileLink } from "../i18n/links.ts";
import { type Destinations, withDownloads, withSiteLinks } from "./links.ts";
import {
  indexFile,
  originalOf,
  pathOfFile,
  projectFiles,
  translationOf,
  twinFile,
} from "./paths.ts";
import { type Rendered, renderMarkdown } from "./render.ts";
import { type SidebarSection, sidebarOf, withUnlistedPages } from "./sidebar.ts";

/** The Markdown behind a documentation page. */
export type DocsPage = {
  /** Without the language. */
  readonly path: string;
  /** Relative to the repository. A generated page has the name that it would have in docs/. */
  readonly file: string;
  readonly title: string;
  readonly text: string;
  /** The language of the text, which is English where there is no translation. */
  readonly language: Language;
  readonly isGenerated: boolean;
};

const thirdPartySection = `## Third-party software

This site also distributes libraries, fonts and PostgreSQL under their own licenses. Their notices are in
[THIRD-PARTY.txt](THIRD-PARTY.txt).
`;

const outline = remembered(outlineOf);
const render = remembered(renderMarkdown);
const cache = new Map<Language, readonly DocsPage[]>();

/** Returns every documentation page that is written in Markdown, in a language or else in English. */
export function docsPages(language: Language): readonly DocsPage[] {
  const pages = (import.meta.env.PROD ? cache.get(language) : undefined) ?? readPages(language);
  cache.set(language, pages);
  return pages;
}

const sidebars = remembered((index) => sidebarOf(JSON.parse(index)));

export function docsSidebar(language: Language): readonly SidebarSection[] {
  const { file, text } = docsPages(language)[0] ?? { file: indexFile, text: "" };
  return sidebars(JSON.stringify({ file, text }));
}

/** Renders a page. Its links are relative, so an untranslated page is rendered once for both languages. */
export async function renderedPage(page: DocsPage): Promise<Rendered> {
  const relative = (path: string) => `${posix.relative(page.path, path) || "."}/`;
  const rendered = await render(markdownWith(page, { page: relative, published: fileLink }));
  if (page.language === "en") return rendered;
  return { ...rendered, html: withOriginalAnchors(rendered, page) };
}

/** Returns a page's Markdown twin, whose links lead to the other twins. */
export function twinOf(page: DocsPage): string {
  return markdownWith(page, { page: twinUrls(page.language), published: absolute });
}

/** Returns a function from a page's path to the absolute URL of its twin, which is English if it is untranslated. */
export function twinUrls(language: Language): (path: string) => string {
  const written = new Map(docsPages(language).map((page) => [page.path, page.language]));
  return (path) => absolute(twinFile(written.get(path) ?? language, path));
}

function markdownWith({ file, text }: DocsPage, urls: Omit<Destinations, "repository">): string {
  const { links } = outline(text);
  const linked = withSiteLinks({ file, text, links }, { ...urls, repository: repositoryAddress() });
  const downloads = Object.keys(JSON.parse(repositoryText("build/deploy/take-home.json") ?? "{}"));
  const programs = downloads.filter((name) => name.startsWith("programs/"));
  return withDownloads(linked, programs.map(absolute));
}

/** Gives each heading of a translation the anchor of its original too, because untranslated pages link to those. */
function withOriginalAnchors({ html, headings }: Rendered, { file }: DocsPage): string {
  const originals = outline(repositoryText(originalOf(file)) ?? "").headings.slice(1);
  if (originals.length !== headings.length) return html;
  let at = -1;
  return html.replaceAll(/<h[2-6] id="/g, (tag) => {
    at += 1;
    const anchor = originals[at]?.anchor;
    if (headings.some(({ slug }) => slug === anchor)) return tag;
    return `<span class="formerly" id="${anchor}"></span>${tag}`;
  });
}

/** Reads the pages, the index first. */
function readPages(language: Language): readonly DocsPage[] {
  const found = globSync("docs/**/*.md", { cwd: fileURLToPath(root) }).sort();
  const originals = found.filter((file) => file === originalOf(file) && file !== indexFile);
  const generated: Record<string, string> = JSON.parse(
    repositoryText("build/deploy/reference.json") ?? "{}",
  );
  const others = [
    ...[...originals, ...projectFiles.keys()].map((file) => writtenPage(file, language)),
    ...Object.entries(generated).map(([file, text]) => ({
      ...pageOf(file, text),
      isGenerated: true,
    })),
  ];
  const index = writtenPage(indexFile, language);
  return [{ ...index, text: withUnlistedPages(index, others) }, ...others];
}

function writtenPage(original: string, language: Language): DocsPage {
  const translation = translationOf(original, language);
  const translated = translation === original ? undefined : repositoryText(translation);
  if (translated !== undefined) return { ...pageOf(translation, translated), language };
  const text = repositoryText(original) ?? "";
  return pageOf(
    original,
    original === "LICENSE" ? `# License\n\n${text}\n${thirdPartySection}` : text,
  );
}

function pageOf(file: string, text: string): DocsPage {
  const title = /^# (.+)/.exec(text)?.[1]?.replaceAll("`", "");
  if (title === undefined) throw new Error(`${file}:1: start the page with a "# Title" line.`);
  return { path: pathOfFile(file) ?? "", file, title, text, language: "en", isGenerated: false };
}

function absolute(file: string): string {
  return new URL(fileLink(file), site).href;
}
