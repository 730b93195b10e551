import type { Browser } from "playwright-core";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { openBrowser } from "../../tests/site/support/browser.ts";
import { serveSite } from "../../tests/site/support/static-server.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  type Sample,
} from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import { ensureSiteBuilt } from "./repository-copy.ts";

/**
 * Measures the startup of the in-browser ledger demo, from pressing its start button to the first response from the
 * PostgreSQL that runs inside the browser tab.
 */
export const liveLedgerBenchmark: BenchmarkDefinition = {
  name: "opening",
  slow: true,
  roundsMax: 5,
  figures: [
    {
      id: "site/live-ledger",
      unit: "ms",
      better: "less",
      target: { of: "value", limit: 2500 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const [installation] = await listInstallations();
    if (installation === undefined) throw new MissingRequirementError("no-server");
    const site = ensureSiteBuilt();
    const browser = await openBrowser().catch(() => {
      throw new MissingRequirementError("no-browser");
    });
    const server = await serveSite(site, "/");
    try {
      const samples: Sample[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const reference = await measureWallTime(async () =>
          (await startServer(installation)).stop(),
        );
        samples.push({ value: await measureStartup(browser, server.origin), reference });
      }
      return { figures: { "site/live-ledger": samples } };
    } finally {
      await browser.close();
      await server.close();
    }
  },
};

/** Opens the ledger as a first-time visitor, and returns the elapsed milliseconds. */
async function measureStartup(browser: Browser, origin: string): Promise<number> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(`${origin}/en/demos/ledger-live/`);
  await page.locator("ledger-live button.go").waitFor();
  const elapsedMs = await measureWallTime(async () => {
    await page.locator("ledger-live button.go").press("Enter");
    await page.locator("ledger-live .ledger-page").waitFor();
  });
  await context.close();
  return elapsedMs;
}
