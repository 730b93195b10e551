import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "./support/browser.ts";

const numbers = "<td>1234567.89</td>".repeat(6);
const note = "a fairly long remark about the row";

test.for([
  [
    "a Markdown table in the starter",
    "examples/blog/src/styles/blog.css",
    `<article><table><tr>${numbers}<td>${note}</td></tr></table></article>`,
  ],
  [
    "a Table",
    "integrations/astro/styles/components.css",
    `<div class="receipts-table"><table><tr>${numbers}<td class="long">${note}</td></tr></table></div>`,
  ],
] as const)("%s scrolls on a phone, and keeps its rows low", async ([, stylesheet, body]) => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 390, height: 700 } });
  const styles = readFileSync(new URL(`../../${stylesheet}`, import.meta.url), "utf8");
  await page.setContent(`<!doctype html><style>${styles}</style><main>${body}</main>`);
  expect(await page.locator("html").evaluate(({ scrollWidth }) => scrollWidth)).toBe(390);
  expect((await page.locator("tr").boundingBox())?.height).toBeLessThan(60);
});
