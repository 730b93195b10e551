import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { nightly } from "../support/nightly.ts";
import { toRaceLink } from "./support/race-link.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const viewport = { width: 390, height: 844 };
const outboxArticle = "blog/why-the-watermark/";

/**
 * `turns` is a solution, and `values` are the numbers that show its outcome: the watched values, or the outbox panel's
 * consumer. `counts` are without and with the fix.
 */
const puzzles = [
  {
    article: outboxArticle,
    run: "relay-by-number",
    turns: "01120",
    values: ["2"],
    counts: [[2, 30], [30]],
  },
  {
    article: outboxArticle,
    run: "relay-below-watermark",
    turns: "0111200",
    values: ["40", "50", "50"],
    counts: [[28, 98], [72]],
  },
  {
    article: "blog/the-append-only-ledger/",
    run: "total-lost-update",
    turns: "011100",
    values: ["17000", "2000", "16000", "1000"],
    counts: [[12, 14], [4]],
  },
];

const findPlayer = (page: Page, run: string) => page.locator(`race-here[data-run="race/${run}"]`);

const readSteps = (player: Locator) => player.locator(".box:not(.ghost)").allTextContents();

async function readCounts(player: Locator): Promise<readonly number[]> {
  const texts = await player.locator(".fact .receipts-figure").allTextContents();
  return texts.map(Number).sort((a, b) => a - b);
}

const cases = ["ja", ...nightly("en")].flatMap((language) =>
  puzzles.map((puzzle) => ({ language, ...puzzle })),
);

test.for(cases)(
  "the puzzle $run is solved by keyboard on a phone, and passes when replayed with its fix, in $language",
  async ({ language, article, run, turns, values, counts }) => {
    const page = await openFreshTab({ viewport, reducedMotion: "reduce" });
    await page.goto(site.url(`${language}/${article}#race-${run}`));
    const player = findPlayer(page, run);
    expect(await readCounts(player)).toEqual(counts[0]);
    if (article === outboxArticle) {
      expect(await readSteps(player)).toEqual([]);
      expect(await player.locator(".ways").isVisible()).toBe(false);
    } else {
      await player.locator('button[data-does="again"]').press("Enter");
    }
    for (const turn of turns) await player.locator(`button[data-does="go ${turn}"]`).press("Enter");
    await expect.poll(() => player.locator(".turn:not(.ahead)").count()).toBe(turns.length);
    const outcome = player.locator(".turn.now .values:visible, .outbox-rows ~ .outbox-tier b");
    expect((await outcome.allTextContents()).join(" ").match(/\d+/g)).toEqual(values);
    const failedSteps = await readSteps(player);
    expect(await player.locator(".says .mark.bad").count()).toBe(1);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    await player.locator("input[type=radio]:checked").press("ArrowRight");
    await expect.poll(() => readCounts(player)).toEqual(counts[1]);
    expect(await player.locator(".says .mark.good").count()).toBe(1);
    expect(await player.locator('[data-does^="go "]').count()).toBe(0);
    expect(await player.locator(".ways").isVisible()).toBe(true);
    await player.locator("input[type=radio]:checked").press("ArrowLeft");
    await expect.poll(() => readSteps(player)).toEqual(failedSteps);
  },
);

test("on the home page, passing through the fixes during a replay still reaches a verdict", async () => {
  const page = await openFreshTab({ reducedMotion: "no-preference" });
  await page.goto(
    site.url(`en/${toRaceLink("last-ticket", "level=read-committed&turns=10111000")}`),
  );
  const player = findPlayer(page, "last-ticket");
  await expect.poll(async () => (await readSteps(player))[0]).toBe("Ben: sees 1");
  for (const fix of ["repeatable read", "serializable", "for update"])
    await player.getByLabel(fix).press("Space");
  await expect.poll(() => player.locator(".says").textContent()).toContain("reported no error");
  expect((await readSteps(player)).slice(0, 2)).toEqual(["Ben: sees 1", "Ana: blocked"]);
});

test("a fix replays only the turns played so far, including those played after an earlier replay", async () => {
  const page = await openFreshTab({ reducedMotion: "reduce" });
  await page.goto(site.url(`en/${outboxArticle}`));
  const player = findPlayer(page, "relay-below-watermark");
  await player.locator('button[data-does="go 1"]').press("Enter");
  await player.getByRole("radio", { name: "lock first" }).press("Space");
  await expect.poll(() => readSteps(player)).toEqual(["Ben: locks"]);
  await player.locator('button[data-does="go 2"]').press("Enter");
  await player.getByRole("radio", { name: "watermark only" }).press("Space");
  await expect
    .poll(() => readSteps(player))
    .toEqual(["Ben: logs, gets ID\u00a01", "Relay: finds nothing"]);
});

test("the second outbox puzzle is replayed by position with the same turns, and shows the deciding numbers", async () => {
  const page = await openFreshTab({ viewport, reducedMotion: "reduce" });
  await page.goto(site.url(`en/${outboxArticle}`));
  const player = findPlayer(page, "relay-below-watermark");
  await player.locator('[data-does="clearest"]').press("Enter");
  await player.locator(".says .mark.bad").waitFor();
  const failedSteps = await readSteps(player);
  for (const key of ["ArrowRight", "ArrowRight"])
    await player.locator("input[type=radio]:checked").press(key);
  await expect.poll(() => readCounts(player)).toEqual([98]);
  expect(await readSteps(player)).toEqual(
    failedSteps.with(-1, "Relay: delivers 50, 40, gets ID\u00a03"),
  );
  const places = await player.locator(".outbox-place").allTextContents();
  expect(places.map((text) => text.replaceAll("\u00a0", " "))).toEqual([
    ...["position max(own 2, ended 0) = 2", "seq 1"],
    ...["position max(own 1, ended 2) = 2", "seq 2"],
  ]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
});

test("the table of the outbox article's load test fits its column", async () => {
  const page = await openFreshTab({ viewport: { width: 1280, height: 900 } });
  await page.goto(site.url(`en/${outboxArticle}`));
  const overflow = await page
    .locator("table", { hasText: "By position, eight clients" })
    .evaluate((table) => table.clientWidth - Number(table.parentElement?.clientWidth));
  expect(overflow).toBeLessThanOrEqual(0);
});

test("the example of the fix by position fails without it, from a step that a phone labels", async () => {
  const page = await openFreshTab({ viewport, reducedMotion: "reduce" });
  await page.goto(site.url(`en/${outboxArticle}`));
  const player = findPlayer(page, "relay-below-watermark");
  await player.getByRole("radio", { name: "position" }).press("Space");
  await player.getByRole("button", { name: "Show an example" }).press("Enter");
  await player.locator(".says .mark.good").waitFor();
  await player.getByRole("radio", { name: "watermark only" }).press("Space");
  await expect.poll(() => player.locator(".says").textContent()).toContain("are reordered");
  expect(await player.getByText("too late from here").isVisible()).toBe(true);
});

test.for(["light", "dark"] as const)(
  "each transaction has its own colour in its button, its lane and the panel, in the %s scheme",
  async (colorScheme) => {
    const page = await openFreshTab({ colorScheme, reducedMotion: "reduce" });
    await page.goto(site.url(`en/${outboxArticle}`));
    const player = findPlayer(page, "relay-below-watermark");
    for (const turn of "01") await player.locator(`button[data-does="go ${turn}"]`).press("Enter");
    await expect.poll(() => player.locator(".outbox-owner").count()).toBe(2);
    const readColours = (selector: string, property: "backgroundColor" | "borderTopColor") =>
      player
        .locator(selector)
        .evaluateAll((all, name) => all.map((it) => getComputedStyle(it)[name]), property);
    const buttons = await readColours("button.go", "backgroundColor");
    expect(new Set(buttons).size).toBe(3);
    expect(await readColours(".box.ghost", "borderTopColor")).toEqual(buttons);
    expect(await readColours(".outbox-owner, .outbox-cursor", "backgroundColor")).toEqual(buttons);
  },
);

test.for([390, 1280])(
  "at %i px, a read's line turns dashed where it turns stale",
  async (width) => {
    const page = await openFreshTab({ viewport: { width, height: 844 }, reducedMotion: "reduce" });
    await page.goto(
      site.url(`en/${toRaceLink("last-ticket", "level=read-committed&turns=011110")}`),
    );
    const segments = findPlayer(page, "last-ticket").locator(".actor-0 .carry");
    await expect.poll(() => segments.count()).toBe(6);
    const areDashed = await segments.evaluateAll((all) =>
      all.map((it) => getComputedStyle(it, "::before").borderStyle.includes("dashed")),
    );
    expect(areDashed).toEqual([false, false, false, false, true, true]);
    expect(await listViolationsInBothSchemes(page, { within: ["race-here .board"] })).toEqual([]);
  },
);

test("the panels of the failed outbox puzzles have no axe violations in either colour scheme", async () => {
  const page = await openFreshTab({ reducedMotion: "reduce" });
  await page.goto(site.url(`en/${outboxArticle}`));
  for (const button of await page.locator('[data-does="clearest"]').all())
    await button.press("Enter");
  await expect.poll(() => page.locator("race-here .outbox:has(.is-faulty)").count()).toBe(2);
  expect(await listViolationsInBothSchemes(page, { within: ["race-here .outbox"] })).toEqual([]);
});

test.for(puzzles)(
  "without JavaScript, the puzzle $run shows a failing interleaving",
  async ({ article, run }) => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false });
    await page.goto(site.url(`en/${article}#race-${run}`));
    expect(await page.locator(`#race-${run} .says .mark.bad:visible`).count()).toBe(1);
    expect(await page.locator(`#race-${run} button:visible`).count()).toBe(0);
    const panels = page.locator(`#race-${run} .outbox:has(.is-faulty):visible`);
    expect(await panels.count()).toBe(article === outboxArticle ? 1 : 0);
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
  await expect
    .poll(() => player.getByRole("alert").textContent())
    .toContain("steps no longer apply");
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
