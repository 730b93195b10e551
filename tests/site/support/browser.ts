import { lstatSync } from "node:fs";
import { type Browser, chromium, type Locator, type Page } from "playwright-core";
import { requireChromium } from "../../../scripts/install/browser.ts";

/** How long a test waits for a page to show something. A busy machine may need all of it. */
const timeoutMs = 120_000;

export const chromiumArgs = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-smooth-scrolling",
  // Render all pages of the site in one process. Starting one per page took longer than rendering it.
  "--process-per-site",
];

/** Browser features that a test can turn off. */
export type BrowserOptions = {
  /**
   * If `false`, pages are laid out and receive key events, but no frame is drawn. Anything that needs a frame then
   * hangs: the mouse, the editor, `requestAnimationFrame`, and intersection and resize observers.
   */
  readonly rendersFrames?: boolean;
};

/** Returns Chromium flags for tests, which open many pages briefly. Benchmarks do not use them. */
export function getTestBrowserArgs({
  rendersFrames = true,
}: BrowserOptions = {}): readonly string[] {
  return [
    // Rendering and networking need no separate processes, and a tab reuses its frame between pages.
    ...(canDrawInProcess(requireChromium()) ? ["--in-process-gpu"] : []),
    "--enable-features=NetworkServiceInProcess2,RenderDocument:level/crashed-frame",
    ...(rendersFrames ? [] : ["--enable-begin-frame-control"]),
  ];
}

/**
 * Returns whether this executable can be started with `--in-process-gpu`. With that flag, a Chromium that is started
 * through a symbolic link does not find its software renderer and draws nothing. Resolving the link would break a snap
 * package, whose launcher depends on the link's name.
 */
function canDrawInProcess(executable: string): boolean {
  return executable.endsWith("headless-shell") && !lstatSync(executable).isSymbolicLink();
}

/**
 * Starts the installed Chromium with a temporary profile. `extraArgs` are added to its command line.
 */
export async function openBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  const browser = await chromium.launch({
    executablePath: requireChromium(),
    args: [...chromiumArgs, ...extraArgs],
  });
  // Wrap `newContext` to set the timeout. `browser.newPage` also creates its context through this method.
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.setDefaultTimeout(timeoutMs);
    context.once("page", waitBeforePressing);
    return context;
  };
  return browser;
}

let isPressWrapped = false;

/**
 * Makes every locator's `press` wait until its element is visible, as `click` does. Playwright does not wait, and a
 * hidden element cannot take the focus, so the key would reach another element whenever a script loads slowly.
 */
function waitBeforePressing(page: Page): void {
  if (isPressWrapped) return;
  isPressWrapped = true;
  const prototype: Locator = Object.getPrototypeOf(page.locator("html"));
  const { press } = prototype;
  prototype.press = async function (this: Locator, key, options) {
    await this.waitFor();
    return press.call(this, key, options);
  };
}
