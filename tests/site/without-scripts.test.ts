import type { BrowserContext, Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { samplePagePaths } from "../../scripts/pages/page-kinds.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Loads every kind of page without JavaScript, and in a browser that is too old for the widgets.
// No page may have a non-functional control or an empty section.

const site = setUpSite({ rendersFrames: false });
let context: BrowserContext;
let page: Page;
let oldPage: Page;

beforeAll(async () => {
  context = await site.browser.newContext({ javaScriptEnabled: false });
  page = await context.newPage();
  oldPage = await (await site.browser.newContext()).newPage();
  await oldPage.addInitScript("delete Map.groupBy; delete Promise.withResolvers;");
});

/** Further pages of a template, and pages that the tests of their widgets also load without JavaScript. */
const variantPaths =
  /^ja\/|^en\/(?:blog\/.|notes\/|demos\/(?:admission|interleavings|ledger-live)\/)/;

test.each(samplePagePaths.filter((path) => includesNightly || !variantPaths.test(path)))(
  "without JavaScript, /%s has no visible control and no empty section",
  async (path) => {
    await page.goto(site.url(path));
    const controls = page.locator(":is(button, input, select, textarea):visible");
    expect(
      await controls.evaluateAll((elements) => elements.map((element) => element.outerHTML)),
    ).toEqual([]);
    const { emptyHeadings, textLength } = await page.evaluate(measureVisibleText);
    expect(emptyHeadings).toEqual([]);
    expect(textLength).toBeGreaterThan(200);
  },
);

const widgetPaths = [
  "en/",
  "en/blog/admission-without-locks/",
  ...nightly(
    "ja/blog/races/",
    "en/blog/why-the-watermark/",
    "en/blog/the-append-only-ledger/",
    "en/demos/admission/",
    "en/demos/interleavings/",
    "en/demos/ledger-live/",
    "en/audit/",
  ),
];

test.each(widgetPaths)(
  "in an old browser, /%s has one sentence instead of controls",
  async (path) => {
    await oldPage.goto(site.url(path));
    expect(await oldPage.locator(".old-browser:visible").allInnerTexts()).toEqual([
      expect.stringContaining("Safari 17.4"),
    ]);
    // The copy buttons of code blocks need no new function.
    const controls = oldPage.locator(
      "main :is(button, input, select, textarea):not(.copy *):visible",
    );
    expect(await controls.evaluateAll((all) => all.map((each) => each.outerHTML))).toEqual([]);
  },
);

test("an old browser gets no sentence on a page without widgets", async () => {
  await oldPage.goto(site.url("en/blog/"));
  expect(await oldPage.locator(".old-browser").isVisible()).toBe(false);
});

/** Runs in the page. Returns the headings of sections with no visible text, and the total length of the visible text. */
function measureVisibleText(): {
  readonly emptyHeadings: readonly string[];
  readonly textLength: number;
} {
  const main = document.querySelector("main");
  if (main === null) throw new Error("the page has no main part");
  const getVisibleText = (root: Element): string => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    let text = "";
    for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
      if (node.parentElement?.checkVisibility() === true) text += node.nodeValue?.trim() ?? "";
    }
    return text;
  };
  /** Returns whether there is visible text between a heading and the next one of the same or a higher rank. */
  const hasText = (heading: Element): boolean => {
    const ranks = heading.localName === "h2" ? "h2" : "h2, h3";
    let sibling = heading.nextElementSibling;
    while (sibling !== null && !sibling.matches(ranks)) {
      if (getVisibleText(sibling) !== "") return true;
      sibling = sibling.nextElementSibling;
    }
    return false;
  };
  const headings = [...main.querySelectorAll("h2, h3")].filter(
    (heading) => heading.checkVisibility() && heading.closest("nav, .entries, summary") === null,
  );
  return {
    emptyHeadings: headings
      .filter((heading) => !hasText(heading))
      .map((heading) => heading.textContent ?? ""),
    textLength: getVisibleText(main).length,
  };
}
