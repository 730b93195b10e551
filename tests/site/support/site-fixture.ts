import type { Browser, BrowserContext } from "playwright-core";
import { afterAll, test } from "vitest";
import { base, dist } from "../../support/built-site.ts";
import { type BrowserOptions, getTestBrowserArgs, openBrowser } from "./browser.ts";
import { blankPage, openSmallWindow, type Tab } from "./small-window.ts";
import { serveSite } from "./static-server.ts";

export type SiteFixture = {
  readonly browser: Browser;
  /** The tab that `createSharedTab` clears and returns. */
  readonly sharedTab: Tab;
  readonly options: BrowserOptions;
  /** The server's origin, such as `http://127.0.0.1:41234`, without the base path. */
  readonly origin: string;
  /** Returns a page's URL from its path below the base path, such as `en/audit/`. */
  readonly url: (path: string) => string;
};

/**
 * Gives the calling test file or `describe` block the built site and a browser, and closes the tabs that it leaves
 * open. Reading the returned properties before the first test starts throws an error.
 */
export function setUpSite(options: BrowserOptions = {}): SiteFixture {
  let opened: (OpenBrowser & { readonly origin: string }) | undefined;
  let earlierContexts: readonly BrowserContext[] = [];
  workerTest.beforeAll(async ({ host }) => {
    opened = { origin: host.origin, ...(await host.getBrowser(options)) };
    earlierContexts = opened.browser.contexts();
  });
  afterAll(async () => {
    if (opened === undefined) return;
    for (const context of opened.browser.contexts()) {
      if (!earlierContexts.includes(context)) await context.close();
    }
    // The last page may still be running a worker.
    await opened.sharedTab.page.goto(`${opened.origin}${base}${blankPage}`);
  });
  return {
    options,
    get browser() {
      return requireOpen(opened).browser;
    },
    get sharedTab() {
      return requireOpen(opened).sharedTab;
    },
    get origin() {
      return requireOpen(opened).origin;
    },
    url: (path) => `${requireOpen(opened).origin}${base}${path}`,
  };
}

type OpenBrowser = { readonly browser: Browser; readonly sharedTab: Tab };

/**
 * The test files of a Vitest worker share one server, and one browser for each value of `rendersFrames`. A browser that
 * has already compiled the site's scripts loads a page much faster than a new one.
 */
// biome-ignore lint/correctness/noEmptyPattern: Vitest reads a fixture's dependencies from this pattern.
const workerTest = test.extend("host", { scope: "worker" }, async ({}, { onCleanup }) => {
  const server = await serveSite(dist, base);
  const browsers = new Map<boolean, OpenBrowser>();
  onCleanup(async () => {
    for (const { browser } of browsers.values()) await browser.close();
    await server.close();
  });
  return {
    origin: server.origin,
    getBrowser: async ({ rendersFrames = true }: BrowserOptions): Promise<OpenBrowser> => {
      const running = browsers.get(rendersFrames);
      if (running?.browser.isConnected() === true) return running;
      const browser = await openBrowser(getTestBrowserArgs({ rendersFrames }));
      const started = { browser, sharedTab: await openSmallWindow(browser) };
      browsers.set(rendersFrames, started);
      return started;
    },
  };
});

function requireOpen<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error("the site is not opened yet");
  return value;
}
