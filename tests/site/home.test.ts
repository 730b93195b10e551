import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { base, readSiteFile } from "../support/built-site.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const phone = { width: 390, height: 844 };

async function open(path: string): Promise<Page> {
  const page = await openFreshTab({ viewport: phone, reducedMotion: "reduce" });
  await page.goto(site.url(path));
  return page;
}

function listNumbers(text: string): readonly string[] {
  return text.replace(/(?<=\d),(?=\d{3})/g, "").match(/\b\d+(?:\.\d+)?\b/g) ?? [];
}

describe.each(["en", "ja"])("the home page in %s", (language) => {
  test("names its subject, and shows a race's verdict and offers to play it on a phone's first screen, with the counts of its run", async () => {
    const page = await open(`${language}/`);
    expect(await page.locator("h1").textContent()).toContain("PostgreSQL");
    for (const selector of [".mark.bad:visible", 'button[data-does="play"]']) {
      const part = page.locator(`race-here ${selector}`).first();
      const bottom = await part.evaluate((it) => it.getBoundingClientRect().bottom);
      expect(bottom, selector).toBeLessThanOrEqual(phone.height);
    }

    const race = JSON.parse(readSiteFile("artifacts/race/last-ticket/race.json").toString());
    const counts = await page.locator("race-here .fact .receipts-figure").allTextContents();
    expect(counts.sort()).toEqual([race.levels[0].broken, race.levels[0].orders].sort());
    expect(await page.locator(".race .receipts-receipt").first().textContent()).toContain(
      "yichus race last-ticket.sql",
    );
  });

  test("links from its race to the race article", async () => {
    const page = await open(`${language}/`);
    const link = page.locator(`race-here a[href="${base}${language}/blog/races/"]`);
    expect(await link.isVisible()).toBe(true);
    expect(await page.locator(".race").textContent()).not.toMatch(/recorded|事前に計測/);
  });

  test("draws the interleavings that lose an event beside the outbox article", async () => {
    const page = await open(`${language}/`);
    const picture = page.locator('.posts > li:has(a[href$="/why-the-watermark/"]) figure');
    expect(await picture.locator(".way").count()).toBe(30);
    expect(await picture.locator(".way.bad").count()).toBe(2);
  });

  test("links every number to a run that prints it", async () => {
    const page = await open(`${language}/`);
    const links = await page
      .locator('main a[href*="/runs/"]')
      .evaluateAll((all: HTMLAnchorElement[]) =>
        all.map(({ pathname, textContent }) => ({ pathname, text: textContent })),
      );
    const numbered = links.filter(({ text }) => listNumbers(text).length > 0);
    expect(numbered).not.toEqual([]);
    const unsupported = numbered.filter(({ pathname, text }) => {
      const runDirectory = pathname.slice(`${base}${language}/runs/`.length);
      const lines = readSiteFile(`artifacts/${runDirectory}stdout.txt`).toString().split("\n");
      // Both numbers of "1 of 30" must be in one line, because most outputs have a 1 somewhere.
      return !lines.some((line) => listNumbers(text).every((it) => listNumbers(line).includes(it)));
    });
    expect(unsupported).toEqual([]);
  });

  test("lists four articles with pictures above the programs, under their names in the blog and the feed", async () => {
    const listArticles = (page: Page) =>
      page
        .locator(".posts > li:has(figure) :is(h2, h3) a")
        .evaluateAll((links) =>
          links.map((link) => ({ href: link.getAttribute("href"), title: link.textContent })),
        );
    const page = await open(`${language}/`);
    const sections = await page.locator("h2[id]").evaluateAll((all) => all.map(({ id }) => id));
    expect(sections).toEqual(["articles", "tools", "demos"]);
    const articles = await listArticles(page);
    expect(articles).toHaveLength(4);
    expect(articles.map(({ href }) => href)).toContain(`${base}${language}/blog/races/`);
    expect(await page.locator('main a[href*="/blog/"]:not(.race a):visible').count()).toBe(
      articles.length,
    );
    expect(await listArticles(await open(`${language}/blog/`))).toEqual(articles);
    const feed = readSiteFile(`${language}/rss.xml`).toString();
    for (const { title } of articles) expect(feed).toContain(`<title><![CDATA[${title}]]></title>`);
  });
});
