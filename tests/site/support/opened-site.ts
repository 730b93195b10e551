import type { Browser } from "playwright-core";
import { afterAll, beforeAll } from "vitest";
import { base, dist } from "../../support/built-site.ts";
import { forShortVisits, openBrowser, type Visits } from "./browser.ts";
import { type SiteServer, serveSite } from "./static-server.ts";

export type OpenedSite = {
  readonly browser: Browser;
  readonly visits: Visits;
  /** `http://127.0.0.1:41234`, without the base. */
  readonly origin: string;
  /** Where a page is, by its path below the base: `en/audit/`. */
  readonly address: (path: string) => string;
};

/**
 * Serves the built site and opens a browser for the calling file or block. The parts throw when read before
 * its first test.
 */
export function openedSite(visits: Visits = {}): OpenedSite {
  let server: SiteServer | undefined;
  let browser: Browser | undefined;
  beforeAll(async () => {
    server = await serveSite(dist, base);
    browser = await openBrowser(forShortVisits(visits));
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });
  return {
    visits,
    get browser() {
      return opened(browser);
    },
    get origin() {
      return opened(server).origin;
    },
    address: (path) => `${opened(server).origin}${base}${path}`,
  };
}

function opened<Part>(part: Part | undefined): Part {
  if (part === undefined) throw new Error("the site is not opened yet");
  return part;
}
