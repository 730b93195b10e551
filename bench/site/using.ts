import type { Browser, Page } from "playwright-core";
import { openBrowser } from "../../tests/site/support/browser.ts";
import { serveSite } from "../../tests/site/support/static-server.ts";
import { type Found, Missing, type Part, type Sample } from "../harness/part.ts";
import { builtSite } from "./copy.ts";

/** A press that comes soon after another finds everything loaded. */
const pressesPerRound = 5;

/** The admission demo in a browser: what a reader waits after a press. */
export const usingPart: Part = {
  name: "using",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "site/press",
      title: {
        en: "deciding the sample batch in the browser, warm",
        ja: "ページでのサンプルの判定（読み込み後）",
      },
      unit: "ms",
      better: "less",
      reference: { en: "the first click, including loading", ja: "読み込みを伴う最初の一押し" },
      target: { of: "value", limit: 50 },
    },
  ],
  async measure(rounds): Promise<Found> {
    const site = builtSite();
    const browser = await openBrowser().catch(() => {
      throw new Missing("no-browser");
    });
    const server = await serveSite(site, "/");
    try {
      const presses: Sample[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const page = await demoIn(browser, server.origin);
        const reference = await press(page);
        for (let at = 0; at < pressesPerRound; at += 1) {
          presses.push({ value: await press(page), reference });
        }
        await page.context().close();
      }
      return { figures: { "site/press": presses } };
    } finally {
      await browser.close();
      await server.close();
    }
  },
};

async function demoIn(browser: Browser, origin: string): Promise<Page> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(`${origin}/en/demos/admission/`);
  await page.locator('admission-workbench button[data-does="run"]').waitFor();
  return page;
}

/** Presses once. Returns the milliseconds until the verdict is shown. */
function press(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const button = document.querySelector<HTMLElement>(
      'admission-workbench button[data-does="run"]',
    );
    const status = document.querySelector("admission-workbench [role=status]");
    if (button === null || status === null) throw new Error("there is no workbench");
    const start = performance.now();
    const told = new Promise<void>((resolve) => {
      const observer = new MutationObserver(() => {
        if (status.querySelector(".mark") === null) return;
        observer.disconnect();
        resolve();
      });
      observer.observe(status, { childList: true, subtree: true });
    });
    button.click();
    await told;
    return performance.now() - start;
  });
}
