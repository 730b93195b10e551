import { readdirSync } from "node:fs";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { base, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Parses the feeds as a feed reader would, using a browser's XML parser, which rejects malformed documents.

type FeedItem = { readonly id: string; readonly link: string; readonly html: string };
type Feed = {
  readonly parseError: string | undefined;
  readonly language: string | null;
  readonly items: FeedItem[];
};

const site = setUpSite({ rendersFrames: false });
let page: Page;
beforeAll(async () => {
  page = await site.browser.newPage();
});

/** Parses an RSS or Atom feed. `parseError` is the parser's message if the text is not well-formed XML. */
function parseFeed(xml: string): Promise<Feed> {
  return page.evaluate((text) => {
    const xmlDocument = new DOMParser().parseFromString(text, "application/xml");
    const getText = (item: Element, name: string) => item.querySelector(name)?.textContent ?? "";
    return {
      parseError: xmlDocument.querySelector("parsererror")?.textContent ?? undefined,
      language: getText(xmlDocument.documentElement, "channel > language") || null,
      items: [...xmlDocument.querySelectorAll("item, entry")].map((item) => ({
        id: getText(item, "guid, id"),
        link: item.querySelector("link")?.getAttribute("href") ?? getText(item, "link"),
        html:
          item.getElementsByTagName("content:encoded")[0]?.textContent ?? getText(item, "content"),
      })),
    };
  }, xml);
}

/** Returns every URL in the HTML that a reader could follow or would load. */
function extractUrls(html: string): readonly string[] {
  return [...html.matchAll(/\s(?:href|src)="([^"]*)"/g)].map(([, href]) => href ?? "");
}

const files = new Set(listSiteFiles());

/** Returns whether an absolute URL of this site refers to a built file. */
function isBuilt(href: URL): boolean {
  const name = decodeURIComponent(href.pathname.slice(base.length));
  return files.has(name) || files.has(`${name}index.html`);
}

const feeds = ["en", "ja"].flatMap((language) =>
  ["rss.xml", "atom.xml"].map((name) => [language, name] as const),
);

describe.each(feeds)("the feed %s/%s", (language, name) => {
  const xml = readSiteFile(`${language}/${name}`).toString();
  const otherLanguage = language === "en" ? "ja" : "en";

  test("is well-formed XML and lists each post of its language, with its URL as the id", async () => {
    const { parseError, items } = await parseFeed(xml);
    expect(parseError).toBeUndefined();
    const slugs = readdirSync(`content/posts/${language}`).map((file) =>
      file.replace(/\.mdx$/, ""),
    );
    const [home = ""] = /https?:\/\/[^"<]*?\/(?=(?:en|ja)\/)/.exec(xml) ?? [];
    const expected = slugs.map((slug) => `${home}${language}/blog/${slug}/`).sort();
    expect(items.map(({ id }) => id).sort()).toEqual(expected);
    expect(items.map(({ link }) => link).sort()).toEqual(expected);
    expect(xml).not.toContain(`/${otherLanguage}/blog/`);
  });

  test("contains each post's full rendered text, with absolute links that resolve", async () => {
    const { items } = await parseFeed(xml);
    expect(items).not.toEqual([]);
    for (const { link, html } of items) {
      const slug = link.split("/").at(-2);
      const page = readSiteFile(`${language}/blog/${slug}/index.html`).toString();
      const article = page.slice(page.indexOf("<article"), page.indexOf("</article>"));
      const paragraphs = [...article.matchAll(/<p>([^<&]{40,})/g)].map(([, text = ""]) => text);
      expect(paragraphs.length).toBeGreaterThan(3);
      expect(html).toContain(paragraphs.at(-1));
      // No MDX source may remain outside code blocks: imports, components or expressions.
      expect(html.replaceAll(/<pre>.*?<\/pre>/gs, "")).not.toMatch(
        /^\s*import |<[A-Z]\w+[\s/>]|\{[\w.]+\}/m,
      );
      for (const href of extractUrls(html)) {
        expect(href, link).toMatch(/^(https?|mailto|data):/);
        const url = new URL(href);
        if (href.startsWith(link.slice(0, link.indexOf(`/${language}/`)))) {
          expect(isBuilt(url), href).toBe(true);
        }
      }
    }
  });

  test("shows a race as its SQL log, without the diagrams that need the site's styles", async () => {
    const { items } = await parseFeed(xml);
    const html = items.find(({ link }) => link.endsWith("/races/"))?.html;
    expect(html).toContain("<kbd>ana&gt; commit;</kbd>");
    expect(html).not.toContain("<svg");
  });

  test("fails to parse when a closing tag is removed", async () => {
    expect((await parseFeed(xml.replace("</title>", ""))).parseError).toBeDefined();
  });
});
