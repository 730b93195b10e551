import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const viewport = { width: 390, height: 844 };
const outboxArticle = "blog/why-the-watermark/";

/** `turns` is a solution, and `values` are the watched values after it. `counts` are without and with the fix. */
const puzzles = [
  {
    article: outboxArticle,
    run: "relay-by-number",
    turns: "01120",
    values: ["lunch"],
    counts: [[2, 30], [30]],
  },
  {
    article: outboxArticle,
    run: "relay-below-watermark",
    turns: "0111002",
    values: ["40", "40, 50"],
    counts: [[28, 98], [72]],
  },
  {
    article: "blog/the-append-only-ledger/",
    run: "total-lost-update",
    turns: "011100",
    values: ["17000", "2000, 16000, 1000"],
    counts: [[12, 14], [4]],
  },
];

const findPlayer = (page: Page, run: string) => page.locator(`race-here[data-run="race/${run}"]`);

async function readCounts(player: Locator): Promise<readonly number[]> {
  const texts = await player.locator(".fact .receipts-figure").allTextContents();
  return texts.map(Number).sort((a, b) => a - b);
}

const cases = ["ja", ...nightly("en")].flatMap((language) =>
  puzzles.map((puzzle) => ({ language, ...puzzle })),
);

test.for(cases)(
  "the puzzle $run is solved by keyboard on a phone, and its fix has no failure, in $language",
  async ({ language, article, run, turns, values, counts }) => {
    const page = await openFreshTab({ viewport });
    await page.goto(site.url(`${language}/${article}`));
    const player = findPlayer(page, run);
    expect(await readCounts(player)).toEqual(counts[0]);
    for (const turn of turns) await player.locator(`button[data-does="go ${turn}"]`).press("Enter");
    await expect.poll(() => player.locator(".turn:not(.ahead)").count()).toBe(turns.length);
    expect(await player.locator(".turn.now .values span").allTextContents()).toEqual(values);
    expect(await player.locator(".says .mark.bad").count()).toBe(1);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    await player.locator("input[type=radio]:checked").press("ArrowRight");
    await expect.poll(() => readCounts(player)).toEqual(counts[1]);
  },
);

test.for(puzzles)(
  "without JavaScript, the puzzle $run shows a failing interleaving",
  async ({ article, run }) => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false });
    await page.goto(site.url(`en/${article}`));
    expect(await page.locator(`#race-${run} .says .mark.bad:visible`).count()).toBe(1);
    expect(await page.locator(`#race-${run} button:visible`).count()).toBe(0);
  },
);

test.for([
  ["no revision", ""],
  ["an earlier revision", "&revision=00000000"],
])("a link with %s into a changed race opens that race without its steps", async ([, field]) => {
  const page = await openFreshTab();
  const fragment = `#r1:run=race/relay-by-xid&level=read-committed&turns=01${field}`;
  await page.goto(site.url(`en/${outboxArticle}${fragment}`));
  const player = findPlayer(page, "relay-by-number");
  await expect.poll(() => player.locator(".says").textContent()).toContain("steps no longer apply");
  expect(await player.getByRole("radio", { name: "watermark" }).isChecked()).toBe(true);
  expect(await player.locator(".turn:not(.ahead)").count()).toBe(0);
});

test("a link that is copied from a changed race restores its steps", async () => {
  const page = await openFreshTab();
  await page.goto(site.url(`en/${outboxArticle}`));
  const player = findPlayer(page, "relay-by-number");
  for (const command of ["go 1", "go 0", "link"])
    await player.locator(`button[data-does="${command}"]`).press("Enter");
  await expect.poll(() => page.url()).toMatch(/&turns=10&revision=\w{8}$/);
  await page.reload();
  await expect.poll(() => player.locator(".turn:not(.ahead)").count()).toBe(2);
});

test("a link to a step of a model that the outbox article showed continues on the model's page", async () => {
  const page = await openFreshTab();
  const fragment = "#schedule-interleaving-overtaking:4";
  await page.goto(site.url(`en/${outboxArticle}${fragment}`));
  await page.waitForURL(site.url(`en/runs/interleaving/overtaking/${fragment}`));
  await expect
    .poll(() => page.locator("tr[aria-current=step]").getAttribute("data-step"))
    .toBe("4");
});
