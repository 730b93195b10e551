import { lstatSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";
import { requireChromium } from "../../../scripts/browser.ts";
import { forShortTests } from "../../support/v8-flags.ts";

/** How long a test waits for what a page should show: a busy machine may need it all. */
const milliseconds = 120_000;

/** What tests can do without. */
export type Visits = {
  /**
   * With `false` pages are laid out and take keys, but no frame is drawn. What waits for a frame waits in vain
   * then: the mouse, the editor, `requestAnimationFrame`, an observer of sight or size.
   */
  readonly draws?: boolean;
};

/** Flags of V8: a heap with room for all that a short visit makes, which is then seldom collected. */
const roomyHeap = [
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=256",
  "--no-parallel-scavenge",
];

/** Returns options for tests, which open many pages and stay on none. Benchmarks do without them. */
export function forShortVisits({ draws = true }: Visits = {}): readonly string[] {
  return [
    // With commas: after a flag that it does not know, V8 drops all that only a space sets apart.
    `--js-flags=${[...forShortTests, ...roomyHeap].join(",")}`,
    // Drawing and loading need no processes of their own, and a tab keeps its frame from page to page.
    ...(canDrawInProcess(requireChromium()) ? ["--in-process-gpu"] : []),
    "--enable-features=NetworkServiceInProcess2,RenderDocument:level/crashed-frame",
    ...(draws ? [] : ["--enable-begin-frame-control"]),
  ];
}

/**
 * With `--in-process-gpu`, a Chromium that is started through a symbolic link does not find its software renderer
 * and draws nothing. Resolving the link would break a snap, whose launcher depends on the link's name.
 */
function canDrawInProcess(executable: string): boolean {
  return executable.endsWith("headless-shell") && !lstatSync(executable).isSymbolicLink();
}

/**
 * Starts the Chromium of this machine, with a profile of its own that is thrown away. `more` are further
 * options of its command line.
 */
export async function openBrowser(more: readonly string[] = []): Promise<Browser> {
  const browser = await chromium.launch({
    executablePath: requireChromium(),
    args: [
      "--headless",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--disable-smooth-scrolling",
      // One process draws all pages of the site: to start one for each took longer than to draw it.
      "--process-per-site",
      ...more,
    ],
  });
  // A page that is opened without a context gets one in this way too.
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.setDefaultTimeout(milliseconds);
    return context;
  };
  return browser;
}
