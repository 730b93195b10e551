import type { Browser } from "playwright-core";
import { afterAll, beforeAll } from "vitest";
import { base, dist } from "../../support/built-site.ts";
import { type BrowserOptions, getTestBrowserArgs, openBrowser } from "./browser.ts";
import { type SiteServer, serveSite } from "./static-server.ts";

export type SiteFixture = {
  readonly browser: Browser;
  readonly options: BrowserOptions;
  /** The server's origin, such as `http://127.0.0.1:41234`, without the base path. */
  readonly origin: string;
  /** Returns a page's URL from its path below the base path, such as `en/audit/`. */
  readonly url: (path: string) => string;
};

/**
 * Serves the built site and opens a browser for the calling test file or `describe` block. Reading the returned
 * properties before the first test starts throws an error.
 */
export function setUpSite(options: BrowserOptions = {}): SiteFixture {
  let server: SiteServer | undefined;
  let browser: Browser | undefined;
  beforeAll(async () => {
    server = await serveSite(dist, base);
    browser = await openBrowser(getTestBrowserArgs(options));
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });
  return {
    options,
    get browser() {
      return requireOpen(browser);
    },
    get origin() {
      return requireOpen(server).origin;
    },
    url: (path) => `${requireOpen(server).origin}${base}${path}`,
  };
}

function requireOpen<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error("the site is not opened yet");
  return value;
}
