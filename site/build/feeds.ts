import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { type Language, languages } from "@receipts/formats/site/languages.ts";
import { isRedirect } from "@receipts/formats/site/redirect.ts";
import type { AstroIntegration } from "astro";
import { Feed } from "feed";
import { homeMessages } from "../i18n/en/home.ts";
import { layoutMessages } from "../i18n/en/layout.ts";
import { type FeedArticle, parseArticle } from "./article.ts";

/**
 * Writes `<language>/rss.xml` and `<language>/atom.xml` with the full text of every post. The text comes from the
 * built pages, so a post's components show the same content in a feed reader as on the page.
 */
export function feeds(): AstroIntegration {
  let site = "";
  let base = "";
  return {
    name: "feeds",
    hooks: {
      "astro:config:done": ({ config }) => {
        site = config.site ?? "";
        base = config.base.replace(/\/*$/, "/");
      },
      "astro:build:done": async ({ dir }) => {
        const directory = fileURLToPath(dir);
        for (const language of languages) {
          const homeUrl = new URL(`${base}${language}/`, site);
          const articles = await readArticles(path.join(directory, language, "blog"));
          // RSS requires an author to be an email address, and the posts give none.
          const withoutAuthors = articles.map((article) => ({ ...article, authors: [] }));
          const rss = createFeed(withoutAuthors, language, homeUrl).rss2();
          await writeFile(path.join(directory, language, "rss.xml"), rss);
          const atom = createFeed(articles, language, homeUrl).atom1();
          await writeFile(path.join(directory, language, "atom.xml"), atom);
        }
      },
    },
  };
}

async function readArticles(blogDirectory: string): Promise<readonly FeedArticle[]> {
  const entries = await readdir(blogDirectory, { withFileTypes: true });
  const pages = await Promise.all(
    entries
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => readFile(path.join(blogDirectory, name, "index.html"), "utf8")),
  );
  const articles = pages.filter((html) => !isRedirect(html)).map((html) => parseArticle(html));
  return articles.toSorted(
    (a, b) => compareStrings(b.date, a.date) || compareStrings(a.url, b.url),
  );
}

/** Creates a feed whose update time is the date of its newest post, so that the output is reproducible. */
function createFeed(articles: readonly FeedArticle[], language: Language, homeUrl: URL): Feed {
  const { siteName } = layoutMessages[language];
  const messages = homeMessages[language];
  const feed = new Feed({
    title: siteName,
    description: messages.description,
    id: homeUrl.href,
    link: homeUrl.href,
    language,
    updated: new Date(articles[0]?.date ?? 0),
    generator: siteName,
    copyright: "MIT",
    feedLinks: { rss: new URL("rss.xml", homeUrl).href, atom: new URL("atom.xml", homeUrl).href },
  });
  for (const { title, url, description, date, authors, html } of articles) {
    const item = { title, id: url, link: url, description, content: html };
    const author = authors.map((name) => ({ name }));
    feed.addItem({ ...item, author, date: new Date(date), published: new Date(date) });
  }
  return feed;
}

function compareStrings(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
