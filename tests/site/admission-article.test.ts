import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const article = "blog/admission-without-locks/";
const viewport = { width: 390, height: 844 };

const readVisible = (page: Page, selector: string) =>
  page.locator(`${selector}:visible`).allTextContents();
const readSummary = (page: Page) => page.locator("hot-account [role=status]").textContent();
const getHeight = (page: Page) => page.evaluate(() => document.documentElement.scrollHeight);

test.for(["ja", ...nightly("en")])(
  "in %s, the keyboard grows the queue, commits a batch and defers transfers, and the text below does not move",
  async (language) => {
    const page = await openFreshTab({ viewport });
    await page.goto(site.url(`${language}/${article}`));
    const height = await getHeight(page);
    const readPicture = async () => ({
      rounds: Number.parseInt((await readSummary(page)) ?? "", 10),
      waits: await page.locator("hot-account .waits").count(),
      commits: await page.locator("hot-account .commits").count(),
      deferred: await page.locator("hot-account .deferred").count(),
      height: await getHeight(page),
    });
    await page.locator("[name=hotCount]").focus();
    for (const [keys, picture] of [
      [["Home"], { rounds: 1, waits: 0, commits: 8, deferred: 0 }],
      [["End"], { rounds: 8, waits: 28, commits: 8, deferred: 0 }],
      [["Tab", "Tab", "ArrowRight"], { rounds: 1, waits: 0, commits: 8, deferred: 0 }],
      [["Shift+Tab", "ArrowRight"], { rounds: 1, waits: 0, commits: 6, deferred: 2 }],
      [["Tab", "ArrowLeft"], { rounds: 6, waits: 27, commits: 6, deferred: 0 }],
    ] as const) {
      for (const key of keys) await page.keyboard.press(key);
      await expect.poll(readPicture).toEqual({ ...picture, height });
    }
  },
);

test("the opening figure shows no verdict while the solver cannot run, and then tries again", async () => {
  const page = await openFreshTab();
  await page.route("**/payouts.bosatsu", (route) => route.fulfill({ status: 503 }));
  await page.goto(site.url(`en/${article}`));
  await page.getByRole("radio", { name: "One batch" }).press("Space");
  await expect.poll(() => readSummary(page)).toMatch(/^The solver could not run .*503/);
  expect(await page.locator("hot-account .commits").count()).toBe(0);
  await page.unrouteAll();
  await page.getByRole("slider", { name: "Amount of each" }).fill("60");
  await expect
    .poll(() => readVisible(page, "hot-account .deferred"))
    .toEqual(["deferred: A is 40 short"]);
});

const peaksAfterFailure = ["D peaks at 205, over its cap", "D peaks at 180, within its cap"];

test("when t5 fails, arrival order exceeds D's cap, and escrow does not", async () => {
  const page = await openFreshTab({ viewport });
  await page.goto(site.url(`en/${article}`));
  const readPeaks = () => readVisible(page, ".balance-switch:has([data-subject=failure]) .mark");
  const initialPeaks = ["D peaks at 190, within its cap", "D peaks at 180, within its cap"];
  const height = await getHeight(page);
  expect(await readPeaks()).toEqual(initialPeaks);
  await page.getByRole("button", { name: "t5 fails", pressed: false }).press("Enter");
  expect(await readPeaks()).toEqual(peaksAfterFailure);
  expect(await getHeight(page)).toBe(height);
  await page.getByRole("button", { name: "t5 fails", pressed: true }).press("Space");
  expect(await readPeaks()).toEqual(initialPeaks);
});

test("adding t5 leaves D within its bounds, but odd", async () => {
  const page = await openFreshTab({ viewport });
  await page.goto(site.url(`en/${article}`));
  const figure = ".balance-switch:has([data-subject=parity])";
  const height = await getHeight(page);
  const withinBounds = "D stays within its floor and its cap";
  expect(await readVisible(page, `${figure} .mark`)).toEqual([
    withinBounds,
    "D is even after every step",
  ]);
  await page.getByRole("button", { name: "Add t5" }).press("Enter");
  expect(await readVisible(page, `${figure} .mark`)).toEqual([
    withinBounds,
    "D is odd after t5: 165",
  ]);
  expect(await readVisible(page, `${figure} .violation`)).toEqual(["165", "125"]);
  expect(await getHeight(page)).toBe(height);
});

test("the handler that credits twice leaves 210 beside the declared 180, and every verdict is withdrawn", async () => {
  const page = await openFreshTab({ viewport });
  await page.goto(site.url(`en/${article}`));
  const figure = ".balance-switch:has([data-subject=replay])";
  const readFigure = async () => ({
    balances: await readVisible(page, `${figure} :is(.running-total, .violation)`),
    credits: (await readVisible(page, `${figure} pre`)).join().match(/\.add\(amount\)/g)?.length,
    withdrawn: (await readVisible(page, `${figure} .inconclusive`)).length,
  });
  expect(await readFigure()).toEqual({ balances: ["180", "180"], credits: 1, withdrawn: 0 });
  await page.getByRole("button", { name: "Credit twice" }).press("Enter");
  expect(await readFigure()).toEqual({ balances: ["180", "210"], credits: 2, withdrawn: 8 });
  expect(await readVisible(page, `${figure} [role=status] span`)).toEqual([
    expect.stringContaining("credited_twice.bosatsu:20"),
  ]);
});

test("without JavaScript, the admission article shows the queue beside the batch, and the failure of t5", async () => {
  const page = await openIsolatedTab(site, { javaScriptEnabled: false });
  await page.goto(site.url(`en/${article}`));
  expect(await readVisible(page, ".round-count strong")).toEqual(["4 rounds", "1 round"]);
  expect(await readVisible(page, ".balance-switch:has([data-subject=failure]) .mark")).toEqual(
    peaksAfterFailure,
  );
  expect(await page.locator("main :is(button, input):visible").count()).toBe(0);
});
