import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { listViolations, runAxe } from "../../scripts/pages/axe.ts";
import { samplePagePaths } from "../../scripts/pages/page-kinds.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Checks one page of each kind, loaded once, as a reader who needs large text sees it.

const site = setUpSite({ rendersFrames: false });
let page: Page;

beforeAll(async () => {
  page = await site.browser.newPage();
});

const sizes = [
  { name: "200% zoom in a 1280-pixel window", width: 640, fontSize: "100%" },
  { name: "a 320-pixel window", width: 320, fontSize: "100%" },
  { name: "a 200% font size in a 1280-pixel window", width: 1280, fontSize: "200%" },
  { name: "a 200% font size in a 640-pixel window", width: 640, fontSize: "200%" },
] as const;

/** Every second page is checked in Japanese, since both languages share their templates and style sheet. */
const pagePaths = samplePagePaths.map((path, index) =>
  index % 2 === 0 ? path : path.replace("en/", "ja/"),
);

describe.each(pagePaths)("the page /%s", (path) => {
  beforeAll(async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.goto(site.url(path));
    await page.evaluate(waitForFonts);
  });

  // This test runs first, because the others expand the collapsed sections.
  test("has no receipt (the provenance box of a result) that overlaps other content, and each receipt is one line on a phone", async () => {
    expect(await page.evaluate(findOverlappingReceipts)).toEqual([]);
    await resize(390, 844);
    const heights = await page
      .locator(".prose > .receipts-receipt summary")
      .evaluateAll((elements) => elements.map((element) => element.getBoundingClientRect().height));
    expect(heights.filter((height) => height > 40)).toEqual([]);
  });

  test("has no heading that overlaps the paragraph above it", async () => {
    await resize(1280, 900);
    expect(await page.evaluate(findOverlappingHeadings)).toEqual([]);
  });

  test("has touch targets that are large enough", async () => {
    await resize(360, 760);
    expect(listViolations(await runAxe(page, { rules: ["target-size"] }))).toEqual([]);
  });

  test("clips no text when zoomed or with a larger font size", async () => {
    // Collapsed sections count too, because a reader can open them.
    await page.evaluate(() => {
      for (const element of document.querySelectorAll("details")) element.open = true;
    });
    const problems: string[] = [];
    for (const { name, width, fontSize } of sizes) {
      await resize(width, 900);
      await page.evaluate((size) => {
        document.documentElement.style.fontSize = size;
      }, fontSize);
      for (const problem of await page.evaluate(findClippedTexts))
        problems.push(`${name}: ${problem}`);
    }
    expect(problems).toEqual([]);
  });
});

/** Resizes the window and waits for the new layout. */
async function resize(width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await expect.poll(() => page.evaluate(() => document.documentElement.offsetWidth)).toBe(width);
}

/** Forces a layout, which makes the page request its fonts, and waits for them. */
async function waitForFonts(): Promise<void> {
  document.body.getBoundingClientRect();
  await document.fonts.ready;
}

/**
 * Returns the labels of the receipts that overlap a neighbouring block. A receipt is the box that shows the command
 * and inputs behind a result.
 */
function findOverlappingReceipts(): readonly string[] {
  const blocks = [...document.querySelectorAll(".prose > *")].filter((element) =>
    element.checkVisibility(),
  );
  return blocks.flatMap((receipt) => {
    if (!receipt.classList.contains("receipt")) return [];
    const box = receipt.getBoundingClientRect();
    const isCovered = blocks.some((block) => {
      const { top, bottom, left, right } = block.getBoundingClientRect();
      const isBeside = right <= box.left + 1 || left >= box.right - 1;
      return block !== receipt && !isBeside && top < box.bottom - 1 && bottom > box.top + 1;
    });
    return isCovered ? [receipt.getAttribute("aria-label") ?? ""] : [];
  });
}

/** Returns the headings whose box starts above the end of an earlier paragraph. */
function findOverlappingHeadings(): readonly string[] {
  let end = Number.NEGATIVE_INFINITY;
  return [...document.querySelectorAll(".prose > :is(p, h2)")].flatMap((block) => {
    if (!block.checkVisibility()) return [];
    const { top, bottom } = block.getBoundingClientRect();
    const overlaps = block.matches("h2") && top < end - 1;
    end = bottom;
    return overlaps ? [block.id] : [];
  });
}

/**
 * Returns the texts that extend past the page's edges, or past the edge of an element that clips its overflow.
 * Scrollable elements are exempt, since all of their content can be reached.
 */
function findClippedTexts(): readonly string[] {
  const { scrollWidth, clientWidth } = document.documentElement;
  const problems = scrollWidth > clientWidth ? [`scrolls by ${scrollWidth - clientWidth}`] : [];
  const edges = new Map<Element, readonly [number, number] | undefined>();
  /** Returns the left and right edges at which an element's content is clipped, or `undefined` if it scrolls. */
  const getClipEdges = (element: Element): readonly [number, number] | undefined => {
    if (edges.has(element)) return edges.get(element);
    const { overflowX, clipPath } = getComputedStyle(element);
    let clipEdges: readonly [number, number] | undefined;
    if (overflowX === "visible" && clipPath === "none") {
      const outer = element.parentElement;
      clipEdges = outer === null ? [0, clientWidth] : getClipEdges(outer);
    } else if (overflowX === "hidden" || overflowX === "clip") {
      const { left, right } = element.getBoundingClientRect();
      // Text that is meant only for screen readers is one pixel wide.
      clipEdges = clipPath === "none" ? [left, right] : undefined;
    }
    edges.set(element, clipEdges);
    return clipEdges;
  };
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
    const parent = node.parentElement;
    if (parent === null || node.nodeValue?.trim() === "" || !parent.checkVisibility()) continue;
    const clipEdges = getClipEdges(parent);
    if (clipEdges === undefined) continue;
    range.selectNodeContents(node);
    // Trailing spaces may be clipped, as the padding of a trace is.
    range.setEnd(node, node.nodeValue?.trimEnd().length ?? 0);
    for (const { left, right, width } of range.getClientRects()) {
      const isClipped = left < clipEdges[0] - 1 || right > clipEdges[1] + 1;
      if (width > 0 && isClipped) problems.push(`“${node.nodeValue?.trim().slice(0, 40)}” is cut`);
    }
  }
  return problems.slice(0, 5);
}
