import type { BrowserContextOptions, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import type { OpenedSite } from "./opened-site.ts";

/** How a reader has set up their window. All of it can be changed in an open tab. */
export type Setting = Pick<BrowserContextOptions, "colorScheme" | "reducedMotion"> & {
  readonly viewport?: { readonly width: number; readonly height: number };
};

/** A file of the site that runs no script and loads nothing. */
const blank = "icon.svg";
const usualViewport = { width: 1280, height: 720 };
const events = ["console", "pageerror", "request"] as const;

/**
 * Returns a function that hands out one and the same tab, each time without the page, storage, routes and listeners
 * of its last user. A new tab costs a process and empty caches, which is more than most tests do.
 *
 * The cache stays, so a test that alters a script of a page takes `ownTab`; so does one that sets the clock.
 */
export function sharedTab(site: OpenedSite): (setting?: Setting) => Promise<Page> {
  let page: Page | undefined;
  return async ({ viewport = usualViewport, colorScheme = "light", reducedMotion } = {}) => {
    page ??= await site.browser.newPage({ permissions: ["clipboard-read", "clipboard-write"] });
    for (const event of events) page.removeAllListeners(event);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    // Not `about:blank`: the site's opener policy would give that a process of its own.
    await page.goto(site.address(blank));
    await page.evaluate(async () => {
      localStorage.clear();
      sessionStorage.clear();
      await navigator.clipboard.writeText("");
    });
    if (site.visits.draws !== false) await page.mouse.move(0, 0);
    await page.setViewportSize(viewport);
    await page.emulateMedia({
      media: null,
      colorScheme,
      reducedMotion: reducedMotion ?? "no-preference",
    });
    return page;
  };
}

/** Opens a tab that shares nothing with another, and closes it when the running test ends. */
export async function ownTab(site: OpenedSite, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await site.browser.newPage(options);
  onTestFinished(() => page.close());
  return page;
}
