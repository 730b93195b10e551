import type { Page } from "playwright-core";
import { expect } from "vitest";
import { listViolationsInBothSchemes } from "../../../scripts/pages/axe.ts";
import { resizePage } from "./shared-tab.ts";
import type { SiteFixture } from "./site-fixture.ts";

const phone = { width: 390, height: 844 };

/**
 * Checks the shared tab's page in the state that a test has reached: it must not scroll sideways on a phone, and
 * the elements `within` must pass axe in both themes. Call it last, because it opens every fold and resizes the page.
 */
export async function expectLegibleInUse(
  site: SiteFixture,
  within: readonly string[],
): Promise<void> {
  const { page, session } = site.sharedTab;
  expect(await listViolationsInBothSchemes(page, { within })).toEqual([]);
  await resizePage(session, phone);
  expect(await measureWidth(page), "the width of the page on a phone").toBe(phone.width);
}

function measureWidth(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth);
}
