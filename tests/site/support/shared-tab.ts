import type { BrowserContextOptions, CDPSession, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import type { OpenedSite } from "./opened-site.ts";

/** How a reader has set up their window. All of it can be changed in an open tab. */
export type Setting = Pick<BrowserContextOptions, "colorScheme" | "reducedMotion"> & {
  readonly viewport?: Size;
};

type Size = { readonly width: number; readonly height: number };
type Tab = { readonly page: Page; readonly session: CDPSession };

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
  let tab: Tab | undefined;
  return async ({ viewport = usualViewport, colorScheme = "light", reducedMotion } = {}) => {
    tab ??= await smallWindow(site);
    const { page, session } = tab;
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
export async function ownTab(site: OpenedSite, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await site.browser.newPage(options);
  onTestFinished(() => page.close());
  return page;
}

/** Lays a page out as in a window of this size. The window itself keeps its size, and is not drawn anew. */
export async function resizePage(session: CDPSession, size: Size): Promise<void> {
  const metrics = { ...size, deviceScaleFactor: 1, mobile: false, dontSetVisibleSize: true };
  await session.send("Emulation.setDeviceMetricsOverride", metrics);
}

/** Opens a tab of which only a corner is drawn: no test looks at pixels, and the mouse reaches the rest too. */
async function smallWindow(site: OpenedSite): Promise<Tab> {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await site.browser.newPage({ permissions, viewport: null });
  const session = await page.context().newCDPSession(page);
  const corner = { width: 128, height: 72, deviceScaleFactor: 1, mobile: false };
  await session.send("Emulation.setDeviceMetricsOverride", corner);
  return { page, session };
}
