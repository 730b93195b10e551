import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { includesNightly, nightly } from "../support/nightly.ts";
import { type KeyboardWalk, tabThroughElement } from "./support/keyboard-walk.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Tabs through each demo from its first control to its last. The workbench, the live ledger and the interleavings demo
// are covered in their own test files, which already have them open.

const site = setUpSite({ rendersFrames: false });
let page: Page;

async function open(path: string): Promise<void> {
  // Reduced motion brings a focused element into view at once, without smooth scrolling.
  page = await createSharedTab(site)({ reducedMotion: "reduce" });
  await page.goto(site.url(path));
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

  // `rerun.test.ts` starts the same widget by keyboard.
  if (includesNightly) {
    test("a ledger run states its download, and can be rerun", async () => {
      await open("en/runs/ledger/refusals/");
      expect(await page.locator("rerun-here button.go").last().textContent()).toMatch(
        /downloads PostgreSQL, \d+\.\d MB/,
      );
      await tabTo("rerun-here button.go");
      await page.keyboard.press("Enter");
      await page.locator("rerun-here .mark.good").first().waitFor();
    });
  }
});
