import type { Browser, Page } from "puppeteer-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { base, dist } from "../support/built-site.ts";
import { hasFirefox, openFirefox } from "./support/firefox.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";
import { testWidgetState } from "./widget-state.conformance.ts";

// Smoke tests of each kind of interactive page in a stock Firefox. The other browser tests use Chromium and test each
// page in more depth.

describe.skipIf(!hasFirefox)("in Firefox", () => {
  let server: SiteServer;
  let browser: Browser;
  let page: Page;
  /** Script errors and content security policy violations, which Firefox also reports as errors. */
  let pageErrors: string[] = [];

  beforeAll(async () => {
    server = await serveSite(dist, base);
    browser = await openFirefox();
    page = await browser.newPage();
    // The same timeout as in Chromium, which a busy machine may need in full.
    page.setDefaultTimeout(120_000);
    page.on("console", (message) => {
      if (message.type() === "error") pageErrors.push(message.text());
    });
    page.on("pageerror", (error) => pageErrors.push(String(error)));
  });

  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  // All tests share one tab, since each new one costs a process. Leave the last page and clear its storage.
  beforeEach(async () => {
    await open("icon.svg");
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
    });
    pageErrors = [];
  });

  afterEach(() => {
    expect(pageErrors).toEqual([]);
  });

  const open = (path: string) => page.goto(`${server.origin}${base}${path}`);
  const click = (selector: string) => page.locator(selector).click();
  /**
   * Presses a button by keyboard, because a click can miss the button while the scenario editor below it is still
   * being laid out.
   */
  const press = async (selector: string) => {
    const button = await page.locator(selector).waitHandle();
    await button.focus();
    await page.keyboard.press("Enter");
  };
  const waitForElement = (selector: string) => page.locator(selector).wait();
  const count = async (selector: string) => (await page.$$(selector)).length;

  test("a content security policy violation is detected as a page error", async () => {
    await open("en/");
    await page.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "1";
      document.head.append(script);
    });
    await expect.poll(() => pageErrors.join("\n")).toContain("script-src");
    pageErrors = [];
  });

  test("a race runs a step and shows PostgreSQL's response", async () => {
    await open("en/blog/races/");
    await click("#race-last-ticket button[data-does=play]");
    await waitForElement("#race-last-ticket button[data-does='go 0']");
    await click("#race-last-ticket button[data-does='go 0']");
    await waitForElement("#race-last-ticket race-here .turn.now:first-child .box");
  });

  test("the live ledger opens, runs a step, and resets to its initial state", async () => {
    await open("en/demos/ledger-live/");
    await click("ledger-live button.go");
    await waitForElement("ledger-live .opened .mark.good");
    const before = await count(".journal-list tbody");
    await click(".story .part > summary");
    await click("[data-step=spend]");
    await waitForElement("li:has([data-step=spend]) .verdict ::-p-text(as predicted)");
    expect(await count(".journal-list tbody")).toBe(before + 1);
    await click("details.part > summary ::-p-text(Undo and reset)");
    await click("details.part[open] button ::-p-text(Start over)");
    await waitForElement("details.part[open] ::-p-text(reset to its initial state)");
    expect(await count(".journal-list tbody")).toBe(before);
  });

  test("the workbench gives the published result, and its editor reports an error", async () => {
    await open("en/demos/admission/");
    await click("admission-workbench button[data-does=reset]");
    await waitForElement("admission-workbench [role=status] .mark.good");
    await click("admission-workbench button[data-does=editor]");
    await click("admission-workbench >>> .cm-content");
    await page.keyboard.down("Control");
    await page.keyboard.press("End");
    await page.keyboard.up("Control");
    await page.keyboard.press("Backspace");
    await page.keyboard.press("Backspace");
    await waitForElement("admission-workbench .flaws code ::-p-text(batch-sample.json)");
  });

  test.each(["admission/escrow", "ledger/rebuild"])(
    "rerunning %s gives the published bytes",
    async (id) => {
      await open(`ja/runs/${id}/`);
      await click("rerun-here button.go");
      await waitForElement("rerun-here .mark.good");
      expect(await count("rerun-here .mark:not(.good)")).toBe(0);
    },
  );

  test("the interleaving editor runs a scenario, and a schedule runs on PostgreSQL in the browser", async () => {
    await open("en/demos/interleavings/");
    await click("interleave-here button.edit");
    await waitForElement("interleave-here >>> .cm-content");
    await press("interleave-here .lab button.go");
    await waitForElement("interleave-here [role=status] ::-p-text(matches the published result)");
    await click("schedule-in-tab button.go");
    await waitForElement("schedule-in-tab .told .mark.good");
  });

  test("the audit checks every file, and reruns until it is stopped", async () => {
    await open("en/audit/");
    await click("audit-here button.go");
    await click("audit-here .fold > summary");
    await waitForElement("audit-here tr[data-row] td:nth-of-type(2) .mark.good");
    await click("audit-here button.stop");
    await waitForElement("audit-here .not-checked");
    expect(await count("audit-here .mark.bad")).toBe(0);
  });

  test("search finds a page, and the chosen theme persists on that page", async () => {
    await open("ja/search/");
    await click("button.theme");
    await page.locator("#query").fill("まずロック");
    await click(".search-results a");
    await waitForElement("html[data-theme=dark] article");
  });
});

describe.skipIf(!hasFirefox)("the state of widgets in Firefox", () => testWidgetState(openFirefox));
