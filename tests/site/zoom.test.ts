import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { objections, readWithAxe } from "../../scripts/pages/axe.ts";
import { pageKinds } from "../../scripts/pages/page-kinds.ts";
import { openedSite } from "./support/opened-site.ts";

// What somebody sees who needs large letters: one page of each kind, loaded once.

const site = openedSite({ draws: false });
let page: Page;

beforeAll(async () => {
  page = await site.browser.newPage();
});

const sizes = [
  { name: "twice the size in a window of 1280 pixels", width: 640, letters: "100%" },
  { name: "a window of 320 pixels", width: 320, letters: "100%" },
  { name: "letters of twice the size alone, at 1280 pixels", width: 1280, letters: "200%" },
  { name: "letters of twice the size alone, at 640 pixels", width: 640, letters: "200%" },
] as const;

/** Every other one in Japanese: the templates are the same, and so is the style sheet. */
const shown = pageKinds.map((path, at) => (at % 2 === 0 ? path : path.replace("en/", "ja/")));

describe.each(shown)("/%s", (path) => {
  beforeAll(async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.goto(site.address(path));
    await page.evaluate(fontsArrived);
  });

  // This one comes first: the others open what is folded.
  test("a receipt lies on nothing else, and is a line on a phone", async () => {
    expect(await page.evaluate(overlappingReceipts)).toEqual([]);
    await resize(390, 844);
    const heights = await page
      .locator(".prose > .receipt summary")
      .evaluateAll((found) => found.map((it) => it.getBoundingClientRect().height));
    expect(heights.filter((height) => height > 40)).toEqual([]);
  });

  test("no heading's rule runs through the paragraph above it", async () => {
    await resize(1280, 900);
    expect(await page.evaluate(overlappingHeadings)).toEqual([]);
  });

  test("a finger can hit every control", async () => {
    await resize(360, 760);
    expect(objections(await readWithAxe(page, { rules: ["target-size"] }))).toEqual([]);
  });

  test("large letters leave nothing cut", async () => {
    // Folded parts count too: a reader opens them.
    await page.evaluate(() => {
      for (const it of document.querySelectorAll("details")) it.open = true;
    });
    const found: string[] = [];
    for (const { name, width, letters } of sizes) {
      await resize(width, 900);
      await page.evaluate((size) => {
        document.documentElement.style.fontSize = size;
      }, letters);
      for (const fault of await page.evaluate(cutTexts)) found.push(`${name}: ${fault}`);
    }
    expect(found).toEqual([]);
  });
});

/** Gives the window a size, and makes sure that the page is laid out for it. */
async function resize(width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await expect.poll(() => page.evaluate(() => document.documentElement.offsetWidth)).toBe(width);
}

/** Lays the page out, which asks for its fonts, and waits for them. */
async function fontsArrived(): Promise<void> {
  document.body.getBoundingClientRect();
  await document.fonts.ready;
}

/** Returns the receipts whose box shares a part of the page with that of a neighbour. */
function overlappingReceipts(): readonly string[] {
  const parts = [...document.querySelectorAll(".prose > *")].filter((it) => it.checkVisibility());
  return parts.flatMap((receipt) => {
    if (!receipt.classList.contains("receipt")) return [];
    const box = receipt.getBoundingClientRect();
    const isCovered = parts.some((part) => {
      const { top, bottom, left, right } = part.getBoundingClientRect();
      const isBeside = right <= box.left + 1 || left >= box.right - 1;
      return part !== receipt && !isBeside && top < box.bottom - 1 && bottom > box.top + 1;
    });
    return isCovered ? [receipt.getAttribute("aria-label") ?? ""] : [];
  });
}

/** Returns the headings whose box starts above the end of an earlier paragraph. */
function overlappingHeadings(): readonly string[] {
  let end = Number.NEGATIVE_INFINITY;
  return [...document.querySelectorAll(".prose > :is(p, h2)")].flatMap((part) => {
    const { top, bottom } = part.getBoundingClientRect();
    const overlaps = part.matches("h2") && top < end - 1;
    end = bottom;
    return overlaps ? [part.id] : [];
  });
}

/**
 * Texts that reach past the page's edges, or past the edge of a part that hides what does not fit.
 * What scrolls by itself shows all of it.
 */
function cutTexts(): readonly string[] {
  const { scrollWidth, clientWidth } = document.documentElement;
  const found = scrollWidth > clientWidth ? [`scrolls by ${scrollWidth - clientWidth}`] : [];
  const edges = new Map<Element, readonly [number, number] | undefined>();
  /** Where the part around an element ends, at its left and right; `undefined` where it scrolls. */
  const edgesAround = (element: Element): readonly [number, number] | undefined => {
    if (edges.has(element)) return edges.get(element);
    const { overflowX, clipPath } = getComputedStyle(element);
    let around: readonly [number, number] | undefined;
    if (overflowX === "visible" && clipPath === "none") {
      const outer = element.parentElement;
      around = outer === null ? [0, clientWidth] : edgesAround(outer);
    } else if (overflowX === "hidden" || overflowX === "clip") {
      const { left, right } = element.getBoundingClientRect();
      // What only a screen reader should find is a pixel wide.
      around = clipPath === "none" ? [left, right] : undefined;
    }
    edges.set(element, around);
    return around;
  };
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
    const parent = node.parentElement;
    if (parent === null || node.nodeValue?.trim() === "" || !parent.checkVisibility()) continue;
    const around = edgesAround(parent);
    if (around === undefined) continue;
    range.selectNodeContents(node);
    for (const { left, right, width } of range.getClientRects()) {
      const isCut = left < around[0] - 1 || right > around[1] + 1;
      if (width > 0 && isCut) found.push(`“${node.nodeValue?.trim().slice(0, 40)}” is cut`);
    }
  }
  return found.slice(0, 5);
}
