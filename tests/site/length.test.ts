import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { base, listContentPages } from "../support/built-site.ts";
import { includesNightly } from "../support/nightly.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
let page: Page;

beforeAll(async () => {
  page = await createSharedTab(site)({ viewport: { width: 1280, height: 800 } });
});

const articles = listContentPages()
  .map(({ url }) => url.slice(base.length))
  .filter((path) => /^\w+\/(blog|demos)\/./.test(path));

/** The ledger article has a figure for each of its safeguards. */
const getHeightMax = (path: string) => (path.includes("append-only-ledger") ? 10_000 : 9000);

test("there are articles and demos in both languages", () => {
  expect(articles).toEqual(expect.arrayContaining(["en/blog/races/", "ja/blog/races/"]));
});

const measuredArticles = articles.filter((path) => includesNightly || path.startsWith("en/"));

test.for(measuredArticles)(
  "/%s stays within its length as it loads at 1280 pixels",
  async (path) => {
    await page.goto(site.url(path));
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    expect(height).toBeLessThanOrEqual(getHeightMax(path));
  },
);
