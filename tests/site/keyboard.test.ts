import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { includesNightly, nightly } from "../support/nightly.ts";
import { type KeyboardWalk, tabThroughElement } from "./support/keyboard-walk.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Tabs through each demo from its first control to its last. The live ledger and the interleavings demo are covered in
// their own test files, which already have them open.

const site = setUpSite();
const unrenderedSite = setUpSite({ rendersFrames: false });
let page: Page;

async function open(path: string, fixture = unrenderedSite): Promise<void> {
  // Reduced motion brings a focused element into view at once, without smooth scrolling.
  page = await createSharedTab(fixture)({ reducedMotion: "reduce" });
  await page.goto(fixture.url(path));
}

const expectedWalk: Omit<KeyboardWalk, "stops"> = {
  unreachedControls: [],
  outOfOrderStops: [],
  stopsWithoutVisibleFocus: [],
  canLeaveAndReturn: true,
};

/** Presses Tab until an element that matches the selector has the focus. Throws after 60 presses. */
async function tabTo(selector: string): Promise<void> {
  for (let pressCount = 0; pressCount < 60; pressCount += 1) {
    await page.keyboard.press("Tab");
    if (
      await page.evaluate(
        (candidate) => document.activeElement?.matches(candidate) === true,
        selector,
      )
    )
      return;
  }
  throw new Error(`the keyboard does not reach ${selector}`);
}

describe("with only a keyboard", () => {
  test.each([
    ["the site header", "en/", ".site-header"],
    ...nightly<readonly [string, string, string]>(
      ["the search page", "ja/search/", ".search"],
      ["the audit", "en/audit/", "audit-here"],
    ),
    ["the rerun widget", "en/runs/admission/escrow/", "rerun-here"],
    ...nightly(["the gallery of failure examples", "ja/demos/break-it/", "rerun-here"]),
  ] as const)(
    "%s: Tab reaches every control in order, with a visible focus",
    async (_, path, part) => {
      await open(path);
      await page.locator(`${part} :is(button, input)`).first().waitFor();
      const { stops, ...rest } = await tabThroughElement(page, part);
      expect(rest).toEqual(expectedWalk);
      expect(stops.length).toBeGreaterThan(0);
    },
  );

  // `interleavings.test.ts` also tabs through an open editor.
  if (includesNightly) {
    test("the admission demo: Tab reaches every control with the editor open, and leaves the editor again", async () => {
      await open("en/demos/admission/", site);
      await page.locator("admission-workbench input[value=generated]").press("Space");
      await page.locator("admission-workbench button[data-does=editor]").press("Enter");
      await page.locator("admission-workbench .cm-content").waitFor();
      const { stops, ...rest } = await tabThroughElement(page, "admission-workbench");
      expect(rest).toEqual(expectedWalk);
      for (const part of [
        "input hotShare",
        "input parity",
        "Decide",
        "Copy link",
        "batch-sample",
      ]) {
        expect(stops.join("\n")).toContain(part);
      }
    });
  }

  // `demo.test.ts` decides batches with the same settings.
  if (includesNightly) {
    test("the admission demo: the settings can be changed and a batch decided", async () => {
      await open("en/demos/admission/#run-it-here");
      await tabTo("admission-workbench input[type=radio]");
      await page.keyboard.press("ArrowRight");
      await tabTo("admission-workbench input[name=count]");
      await page.keyboard.press("Control+a");
      await page.keyboard.type("12");
      await tabTo("admission-workbench input[name=hotShare]");
      await page.keyboard.press("End");
      await tabTo("admission-workbench input[name=parity]");
      await page.keyboard.press("Space");
      await tabTo("admission-workbench button[data-does=run]");
      await page.keyboard.press("Enter");
      await page.locator("admission-workbench .results .verdicts").waitFor();
      await expect.poll(() => page.url()).toContain("n=12&hot=100");
      expect(page.url()).toContain("parity=1");
    });
  }

  // `rerun.test.ts` starts the same widget by keyboard.
  if (includesNightly) {
    test("the gallery of failure examples: an example can be rerun", async () => {
      await open("en/demos/break-it/");
      expect(await page.locator("rerun-here button.go").last().textContent()).toMatch(
        /downloads PostgreSQL, \d+\.\d MB/,
      );
      await tabTo("rerun-here button.go");
      await page.keyboard.press("Enter");
      await page.locator("rerun-here .mark.good").first().waitFor();
    });
  }
});
