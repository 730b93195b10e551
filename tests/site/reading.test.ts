import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Reads the pages under conditions that differ from the build's: in another time zone, and in print.

const site = setUpSite({ rendersFrames: false });

const pagesWithDates = [
  "ja/blog/the-append-only-ledger/",
  ...nightly("en/audit/", "en/", "ja/", "en/blog/"),
];

describe("a page", () => {
  let staticPage: Page;
  let losAngelesPage: Page;
  beforeAll(async () => {
    staticPage = await site.browser.newPage({ javaScriptEnabled: false, timezoneId: "UTC" });
    losAngelesPage = await site.browser.newPage({
      timezoneId: "America/Los_Angeles",
      locale: "ja-JP",
    });
  });

  test.each(pagesWithDates)(
    "/%s shows the built dates and numbers in any time zone and locale",
    async (path) => {
      const readTexts = async (page: Page) => {
        await page.goto(site.url(path));
        return page.locator("time, td, dd, .receipts-figure").allTextContents();
      };
      // Without JavaScript the page shows what was built, and scripts must not change that.
      const staticTexts = await readTexts(staticPage);
      expect(staticTexts.length).toBeGreaterThan(0);
      expect(await readTexts(losAngelesPage)).toEqual(staticTexts);
    },
  );
});

test("a click on a number says that its output is loading, or has failed to load", async () => {
  const page = await createSharedTab(site)();
  await page.goto(site.url("en/blog/the-append-only-ledger/"));
  const { promise: hasWaited, resolve } = Promise.withResolvers<void>();
  await page.route("**/artifacts/**", (route) => hasWaited.then(() => route.abort()));
  const figure = page.locator("a.receipts-figure:visible").first();
  await figure.press("Enter");
  await page.getByText("Loading…").waitFor();
  resolve();
  await page.getByText("could not be loaded").waitFor();
  await page.unroute("**/artifacts/**");
  await figure.press("Enter");
  await page.locator(".said-line").waitFor();
  expect(await page.locator(".load-notice").count()).toBe(0);
});

test("the language link of a translated manual leads to the same section", async () => {
  const page = await createSharedTab(site)();
  await page.goto(site.url("ja/docs/receipts/components/#文字コード"));
  await page.locator("header a[hreflang=en]").press("Enter");
  await page.waitForURL(site.url("en/docs/receipts/components/#encodings"));
});

test("a post is printed on white, with collapsed sections open, full digests and link URLs", async () => {
  const page = await openIsolatedTab(site, { colorScheme: "dark" });
  await page.goto(site.url("en/blog/the-append-only-ledger/"));
  await page.emulateMedia({ media: "print", colorScheme: "dark" });
  const printed = await page.evaluate(() => {
    const isVisible = (element: Element) =>
      element.checkVisibility({ contentVisibilityAuto: true });
    // A race is printed as a finished diagram with a log of its own, instead of the player.
    const selector = "details:not([open], race-here *) > :not(summary, .copy)";
    const collapsed = [...document.querySelectorAll(selector)];
    const link = document.querySelector('.prose a[href^="http"]');
    return {
      background: getComputedStyle(document.body).backgroundColor,
      collapsedCount: collapsed.length,
      visibleCount: collapsed.filter(isVisible).length,
      isNavigationVisible: [...document.querySelectorAll(".site-header nav")].some(isVisible),
      linkSuffix: link === null ? "" : getComputedStyle(link, "::after").content,
      href: link?.getAttribute("href") ?? "",
      areDigestsVisible: [...document.querySelectorAll(".receipts-whole")].every(isVisible),
    };
  });
  expect(printed.background).toBe("rgb(255, 255, 255)");
  expect(printed.collapsedCount).toBeGreaterThan(0);
  expect(printed.visibleCount).toBe(printed.collapsedCount);
  expect(printed.isNavigationVisible).toBe(false);
  expect(printed.linkSuffix).toContain(printed.href);
  expect(printed.areDigestsVisible).toBe(true);
});
