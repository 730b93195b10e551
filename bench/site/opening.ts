import type { Browser } from "playwright-core";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { openBrowser } from "../../tests/site/support/browser.ts";
import { serveSite } from "../../tests/site/support/static-server.ts";
import { type Found, Missing, type Part, type Sample } from "../harness/part.ts";
import { clockTime } from "../harness/timing.ts";
import { builtSite } from "./copy.ts";

/** The live ledger: what a reader waits from the press until PostgreSQL in the tab has answered. */
export const openingPart: Part = {
  name: "opening",
  slow: true,
  roundsMax: 5,
  figures: [
    {
      id: "site/live-ledger",
      title: {
        en: "live ledger startup, from click to first response",
        ja: "実演台帳：ボタンを押してから最初の答えまで",
      },
      unit: "ms",
      better: "less",
      reference: {
        en: "initializing and starting a PostgreSQL server",
        ja: "PostgreSQL サーバーの作成と起動",
      },
      target: { of: "value", limit: 2500 },
    },
  ],
  async measure(rounds): Promise<Found> {
    const [installation] = await listInstallations();
    if (installation === undefined) throw new Missing("no-server");
    const site = builtSite();
    const browser = await openBrowser().catch(() => {
      throw new Missing("no-browser");
    });
    const server = await serveSite(site, "/");
    try {
      const samples: Sample[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const reference = await clockTime(async () => (await startServer(installation)).stop());
        samples.push({ value: await opening(browser, server.origin), reference });
      }
      return { figures: { "site/live-ledger": samples } };
    } finally {
      await browser.close();
      await server.close();
    }
  },
};

/** Opens the ledger for somebody who was never here. Returns the milliseconds that it takes. */
async function opening(browser: Browser, origin: string): Promise<number> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(`${origin}/en/demos/ledger-live/`);
  await page.locator("ledger-live button.go").waitFor();
  const took = await clockTime(async () => {
    await page.locator("ledger-live button.go").press("Enter");
    await page.locator("ledger-live .ledger-page").waitFor();
  });
  await context.close();
  return took;
}
