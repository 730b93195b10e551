import { expect, test } from "vitest";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const viewport = { width: 390, height: 844 };
const article = "en/blog/the-append-only-ledger/";

test("the redelivery figure loads its states on first use, and is solved by keyboard on a phone", async () => {
  const page = await openFreshTab({ viewport });
  await page.goto(site.url(article));
  const listRequests = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType("resource")
        .map(({ name }) => name)
        .join(),
    );
  expect(await listRequests()).not.toContain("redelivery.json");
  const widget = page.locator("redelivery-here");
  const press = (name: string) => widget.getByRole("button", { name }).press("Enter");
  const readBalances = () => widget.locator(".owed b").allTextContents();
  for (const name of ["correction", "Wait", "the bill", "Retry", "the bill"]) await press(name);
  await expect.poll(readBalances).toEqual(["−18,000", "−34,000"]);
  expect(await listRequests()).toContain("redelivery.json");
  expect(await widget.getByRole("status").textContent()).toContain("Asha pays twice");
  expect(await widget.locator(":focus").getAttribute("aria-disabled")).toBe("true");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
  expect(await listViolationsInBothSchemes(page, { within: ["#redelivery"] })).toEqual([]);
  await press("Start over");
  await expect.poll(readBalances).toEqual(["0", "0"]);
});

test("in print, the redelivery figure shows a finished example instead of its buttons", async () => {
  const page = await openFreshTab({ viewport });
  await page.goto(site.url(article));
  await page.emulateMedia({ media: "print" });
  const shown = await page.locator("#redelivery :is(.go, .owed b):visible").allTextContents();
  await page.emulateMedia({ media: null });
  expect(shown).toEqual(["−18,000", "−34,000"]);
});
