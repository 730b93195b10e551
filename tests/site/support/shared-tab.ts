import type { BrowserContextOptions, CDPSession, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import type { SiteFixture } from "./site-fixture.ts";
import { blankPage } from "./small-window.ts";

/** A reader's window settings, all of which can be changed in an open tab. */
export type TabSettings = Pick<BrowserContextOptions, "colorScheme" | "reducedMotion"> & {
  readonly viewport?: Size;
};

type Size = { readonly width: number; readonly height: number };

const defaultViewport = { width: 1280, height: 720 };
const events = ["console", "pageerror", "request"] as const;

/**
 * Returns a function that returns the same tab each time, cleared of the previous test's page, storage, routes and
 * listeners. A new tab needs a process and starts with empty caches, which costs more than most tests.
 *
 * The cache is kept, so a test that alters a page's script or sets the clock must use `openIsolatedTab`.
 */
export function createSharedTab(site: SiteFixture): (settings?: TabSettings) => Promise<Page> {
  return async ({ viewport = defaultViewport, colorScheme = "light", reducedMotion } = {}) => {
    const { page, session } = site.sharedTab;
    for (const event of events) page.removeAllListeners(event);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    // Avoid `about:blank`, because the site's cross-origin opener policy would move it to a separate process.
    await page.goto(site.url(blankPage));
    await page.evaluate(async () => {
      localStorage.clear();
      sessionStorage.clear();
      await navigator.clipboard.writeText("");
    });
    if (site.options.rendersFrames !== false) await page.mouse.move(0, 0);
    await resizePage(session, viewport);
    await page.emulateMedia({
      media: null,
      colorScheme,
      reducedMotion: reducedMotion ?? "no-preference",
    });
    return page;
  };
}

/** Opens a tab that shares nothing with another, and closes it when the running test ends. */
export async function openIsolatedTab(
  site: SiteFixture,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const page = await site.browser.newPage(options);
  onTestFinished(() => page.close());
  return page;
}

/** Lays a page out as in a window of this size. The window itself keeps its size and is not redrawn. */
export async function resizePage(session: CDPSession, size: Size): Promise<void> {
  const metrics = { ...size, deviceScaleFactor: 1, mobile: false, dontSetVisibleSize: true };
  await session.send("Emulation.setDeviceMetricsOverride", metrics);
}
