import type { Browser, Page } from "puppeteer-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { base, dist } from "../support/built-site.ts";
import { hasFirefox, openFirefox } from "./support/firefox.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

// What readers do on each kind of page that computes, in a Firefox as its makers ship it. The other
// browser tests, which drive a Chromium, ask more of each page.

describe.skipIf(!hasFirefox)("in Firefox", () => {
  let server: SiteServer;
  let browser: Browser;
  let page: Page;
  /** Errors of scripts and whatever the page's policy refuses, which Firefox tells as an error too. */
  let complaints: string[] = [];

  beforeAll(async () => {
    server = await serveSite(dist, base);
    browser = await openFirefox();
    page = await browser.newPage();
    // As in a Chromium: a busy machine may need it all.
    page.setDefaultTimeout(120_000);
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(message.text());
    });
    page.on("pageerror", (error) => complaints.push(String(error)));
  });

  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });

  // One tab for all tests, since each new one costs a process. It leaves its page, and what that has stored.
  beforeEach(async () => {
    await open("icon.svg");
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
    });
    complaints = [];
  });

  afterEach(() => {
    expect(complaints).toEqual([]);
  });

  const open = (path: string) => page.goto(`${server.origin}${base}${path}`);
  const click = (selector: string) => page.locator(selector).click();
  /** Presses a button by keyboard: above a lab that is still being laid out a click can miss it. */
  const press = async (selector: string) => {
    const button = await page.locator(selector).waitHandle();
    await button.focus();
    await page.keyboard.press("Enter");
  };
  const appears = (selector: string) => page.locator(selector).wait();
  const count = async (selector: string) => (await page.$$(selector)).length;

  test("a policy that is violated is a complaint", async () => {
    await open("en/");
    await page.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "1";
      document.head.append(script);
    });
    await expect.poll(() => complaints.join("\n")).toContain("script-src");
    complaints = [];
  });

  test("a race takes a turn, and shows what PostgreSQL answered", async () => {
    await open("en/");
    await click("race-here .board button[data-does='go 0']");
    await appears("race-here .turn .box:not(.ghost)");
  });

  test("a ledger opens, takes a step, and starts over from the files it has", async () => {
    await open("en/demos/ledger-live/");
    await click("ledger-live button.go");
    await appears("ledger-live .opened .mark.good");
    const before = await count(".journal-list tbody");
    await click("[data-step=spend]");
    await appears("li:has([data-step=spend]) .verdict ::-p-text(as predicted)");
    expect(await count(".journal-list tbody")).toBe(before + 1);
    await click("details.part > summary ::-p-text(Undo and reset)");
    await click("details.part[open] button ::-p-text(Start over)");
    await appears("details.part[open] ::-p-text(reset to its initial state)");
    expect(await count(".journal-list tbody")).toBe(before);
  });

  test("the workbench decides as published, and its editor says what is wrong", async () => {
    await open("en/demos/admission/");
    await click("admission-workbench button[data-does=run]");
    await appears("admission-workbench [role=status] .mark.good");
    await click("admission-workbench button[data-does=editor]");
    await click("admission-workbench >>> .cm-content");
    await page.keyboard.down("Control");
    await page.keyboard.press("End");
    await page.keyboard.up("Control");
    await page.keyboard.press("Backspace");
    await page.keyboard.press("Backspace");
    await appears("admission-workbench .flaws code ::-p-text(batch-sample.json)");
  });

  test.each(["admission/escrow", "ledger/rebuild"])("%s gives the published bytes", async (id) => {
    await open(`ja/runs/${id}/`);
    await click("rerun-here button.go");
    await appears("rerun-here .mark.good");
    expect(await count("rerun-here .mark:not(.good)")).toBe(0);
  });

  test("a scenario runs in the lab, and a schedule on PostgreSQL in the tab", async () => {
    await open("en/demos/interleavings/");
    await click("interleave-here button.edit");
    await appears("interleave-here >>> .cm-content");
    await press("interleave-here .lab button.go");
    await appears("interleave-here [role=status] ::-p-text(matches the published result)");
    await click("schedule-in-tab button.go");
    await appears("schedule-in-tab .told .mark.good");
  });

  test("the audit reads every file, and repeats runs until it is stopped", async () => {
    await open("en/audit/");
    await click("audit-here button.go");
    await appears("audit-here tr[data-row] td:nth-of-type(2) .mark.good");
    await click("audit-here button.stop");
    await appears("audit-here .not-checked");
    expect(await count("audit-here .mark.bad")).toBe(0);
  });

  test("the search finds, and the theme stays on the next page", async () => {
    await open("ja/search/");
    await click("button.theme");
    await page.locator("#query").fill("まずロック");
    await click(".search-results a");
    await appears("html[data-theme=light] article");
  });
});
