import type { Browser, Page } from "playwright-core";
import { openBrowser } from "../../tests/site/support/browser.ts";
import { serveSite } from "../../tests/site/support/static-server.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  type Sample,
} from "../harness/definition.ts";
import { ensureSiteBuilt } from "./repository-copy.ts";

/**
 * The number of measured clicks per round. They follow a first click, which loads everything and serves as the
 * baseline (`reference`).
 */
const clicksPerRound = 5;

/** Measures how long the admission demo takes to respond to a button click in a browser. */
export const interactionBenchmark: BenchmarkDefinition = {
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
      reference: { en: "the first click, including loading", ja: "読み込みを伴う最初のクリック" },
      target: { of: "value", limit: 50 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const site = ensureSiteBuilt();
    const browser = await openBrowser().catch(() => {
      throw new MissingRequirementError("no-browser");
    });
    const server = await serveSite(site, "/");
    try {
      const samples: Sample[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const page = await openDemo(browser, server.origin);
        const reference = await measureClick(page);
        for (let index = 0; index < clicksPerRound; index += 1) {
          samples.push({ value: await measureClick(page), reference });
        }
        await page.context().close();
      }
      return { figures: { "site/press": samples } };
    } finally {
      await browser.close();
      await server.close();
    }
  },
};

async function openDemo(browser: Browser, origin: string): Promise<Page> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(`${origin}/en/demos/admission/`);
  await page.locator('admission-workbench button[data-does="reset"]').waitFor();
  return page;
}

/** Clicks the reset button, which decides the sample, and returns the milliseconds until the verdict is shown. */
function measureClick(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const button = document.querySelector<HTMLElement>(
      'admission-workbench button[data-does="reset"]',
    );
    const status = document.querySelector("admission-workbench [role=status]");
    if (button === null || status === null) throw new Error("there is no workbench");
    const start = performance.now();
    const verdictShown = new Promise<void>((resolve) => {
      const observer = new MutationObserver(() => {
        if (status.querySelector(".mark") === null) return;
        observer.disconnect();
        resolve();
      });
      observer.observe(status, { childList: true, subtree: true });
    });
    button.click();
    await verdictShown;
    return performance.now() - start;
  });
}
