import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { openedSite } from "./support/opened-site.ts";
import { ownTab } from "./support/shared-tab.ts";

// Ways of reading that the pages were not made with: in another zone, on paper.

const site = openedSite({ draws: false });

const dated = ["en/", "ja/", "en/blog/", "ja/blog/the-append-only-ledger/", "en/audit/"];

describe("a page", () => {
  let still: Page;
  let west: Page;
  beforeAll(async () => {
    still = await site.browser.newPage({ javaScriptEnabled: false, timezoneId: "UTC" });
    west = await site.browser.newPage({ timezoneId: "America/Los_Angeles", locale: "ja-JP" });
  });

  test.each(dated)(
    "/%s has the dates and numbers that were built, whatever zone it is read in",
    async (path) => {
      const texts = async (page: Page) => {
        await page.goto(site.address(path));
        return page.locator("time, td, dd, .figure").allTextContents();
      };
      // Without scripts nothing is written anew; with them nothing that was built may be.
      const built = await texts(still);
      expect(built.length).toBeGreaterThan(0);
      expect(await texts(west)).toEqual(built);
    },
  );
});

test("a post is printed on white, with what is folded, its digests whole, and where links lead", async () => {
  const page = await ownTab(site, { colorScheme: "dark" });
  await page.goto(site.address("en/blog/the-append-only-ledger/"));
  await page.emulateMedia({ media: "print", colorScheme: "dark" });
  const seen = await page.evaluate(() => {
    const isSeen = (it: Element) => it.checkVisibility({ contentVisibilityAuto: true });
    const folded = [...document.querySelectorAll("details:not([open]) > :not(summary, .copy)")];
    const link = document.querySelector('.prose a[href^="http"]');
    return {
      paper: getComputedStyle(document.body).backgroundColor,
      folded: folded.length,
      shown: folded.filter(isSeen).length,
      navigation: [...document.querySelectorAll(".site-header nav")].some(isSeen),
      address: link === null ? "" : getComputedStyle(link, "::after").content,
      href: link?.getAttribute("href") ?? "",
      digest: [...document.querySelectorAll(".digest .whole")].every(isSeen),
    };
  });
  expect(seen.paper).toBe("rgb(255, 255, 255)");
  expect(seen.folded).toBeGreaterThan(0);
  expect(seen.shown).toBe(seen.folded);
  expect(seen.navigation).toBe(false);
  expect(seen.address).toContain(seen.href);
  expect(seen.digest).toBe(true);
});
