import type { Browser, CDPSession, Page } from "playwright-core";

export type Tab = { readonly page: Page; readonly session: CDPSession };

/** A file of the site that runs no script and loads nothing. */
export const blankPage = "icon.svg";

/**
 * Opens a tab in which only a small corner of the page is drawn. No test inspects pixels, and mouse events still reach
 * the whole page.
 */
export async function openSmallWindow(browser: Browser): Promise<Tab> {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await browser.newPage({ permissions, viewport: null });
  const session = await page.context().newCDPSession(page);
  const corner = { width: 128, height: 72, deviceScaleFactor: 1, mobile: false };
  await session.send("Emulation.setDeviceMetricsOverride", corner);
  return { page, session };
}
