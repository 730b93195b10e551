import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { toRaceLink } from "./support/race-link.ts";
import { createSharedTab, type TabSettings } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Checks what a board shows when it opens, and where its buttons and its verdict are in the window.

const site = setUpSite();
const openFreshTab = createSharedTab(site);
const phone = { width: 390, height: 844 };
const desktop = { width: 1280, height: 800 };

async function open(path: string, run: string, settings: TabSettings = {}) {
  const page = await openFreshTab({ viewport: phone, reducedMotion: "reduce", ...settings });
  await page.goto(site.url(path));
  await page.evaluate(() => document.fonts.ready);
  const board = page.locator(`race-here[data-run="race/${run}"]`);
  const button = (command: string) => board.locator(`button[data-does="${command}"]`);
  const steps = board.locator(".turn:not(.ahead)");
  return { page, board, button, steps, verdict: board.locator(".says") };
}

const getTop = (part: Locator) => part.evaluate((it) => it.getBoundingClientRect().top);

const isInWindow = (part: Locator) =>
  part.evaluate((it) => {
    const { top, bottom } = it.getBoundingClientRect();
    return it.checkVisibility() && top >= 0 && bottom <= innerHeight;
  });

/** Scrolls no further than a reader must, and clicks. Returns the control's position in the window. */
async function click(page: Page, control: Locator, clickCount = 1): Promise<number> {
  const { x, y } = await control.evaluate((it) => {
    it.scrollIntoView({ block: "nearest", behavior: "instant" });
    const { left, top } = it.getBoundingClientRect();
    return { x: left, y: top };
  });
  await page.mouse.move(x + 12, y + 12);
  await page.mouse.down({ clickCount });
  await page.mouse.up({ clickCount });
  return y;
}

test("every board of the race article opens finished, with one button to start a game", async () => {
  const { page } = await open("en/blog/races/", "last-ticket");
  const boards = await page.locator("race-here").evaluateAll((all) =>
    all.map((board) => ({
      buttons: [...board.querySelectorAll(".players button")].map((it) => it.textContent),
      isFailure: board.querySelector(".says .mark")?.classList.contains("bad"),
      canFail: !board.querySelector(".fact")?.textContent.startsWith("None"),
    })),
  );
  expect(boards).toHaveLength(14);
  for (const { buttons, isFailure, canFail } of boards)
    expect([buttons, isFailure]).toEqual([["Your turn"], canFail]);
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("on a phone, a fix replays the opening failure, shows its verdict and stays under the finger", async () => {
  const { page, board, verdict } = await open("en/", "last-ticket");
  const readSteps = () => board.locator(".box:not(.ghost)").allTextContents();
  const failure = await readSteps();
  for (const [fix, text] of [
    ["serializable", "(40001)"],
    ["for update", "Sold once. PostgreSQL reported no error."],
    ["none", "Sold twice."],
  ] as const) {
    const radio = board.getByLabel(fix);
    const top = await click(page, radio);
    await expect.poll(() => verdict.textContent()).toContain(text);
    expect(Math.abs((await getTop(radio)) - top), fix).toBeLessThan(2);
    expect(await isInWindow(board.locator(".mark").first())).toBe(true);
  }
  expect(await readSteps()).toEqual(failure);
});

test.for([
  { path: "en/", run: "last-ticket", turns: "01111000", viewport: phone },
  { path: "en/blog/why-the-watermark/", run: "relay-by-number", turns: "01120", viewport: phone },
  { path: "ja/blog/why-the-watermark/", run: "relay-by-number", turns: "01120", viewport: desktop },
])(
  "on /$path at $viewport.width px, the buttons stay in place during a game, and its verdict ends in the window",
  async ({ path, run, turns, viewport }) => {
    const { page, board, button, steps, verdict } = await open(path, run, { viewport });
    const players = board.locator(".players");
    if (run === "last-ticket") await click(page, button("play"));
    const tops: number[] = [];
    for (const turn of turns) {
      await expect.poll(() => steps.count()).toBe(tops.length);
      tops.push(await getTop(players));
      await click(page, button(`go ${turn}`));
    }
    await verdict.locator(".mark.bad").waitFor();
    expect(Math.max(...tops) - Math.min(...tops)).toBeLessThan(2);
    await expect.poll(() => isInWindow(verdict)).toBe(true);
  },
);

test("on a phone, Undo stays under the finger while the board shrinks", async () => {
  const { page, button, steps } = await open("en/", "last-ticket");
  for (const count of [7, 6]) {
    const top = await click(page, button("undo"));
    await expect.poll(() => steps.count()).toBe(count);
    expect(Math.abs((await getTop(button("undo"))) - top)).toBeLessThan(2);
  }
});

test("on a phone, the playback of a failure ends with its verdict in the window", async () => {
  const path = `en/${toRaceLink("last-ticket", "level=read-committed&turns=")}`;
  const settings = {
    viewport: { width: 390, height: 500 },
    reducedMotion: "no-preference",
  } as const;
  const { button, steps, verdict } = await open(path, "last-ticket", settings);
  await expect.poll(() => steps.count()).toBe(0);
  await button("clearest").click();
  await expect.poll(() => verdict.textContent()).toContain("Sold twice.");
  await expect.poll(() => isInWindow(verdict)).toBe(true);
});

test("one more Enter after the last step keeps the finished board", async () => {
  const path = `en/${toRaceLink("last-ticket", "level=read-committed&turns=0111100")}`;
  const { page, button, steps } = await open(path, "last-ticket", { viewport: desktop });
  await expect.poll(() => steps.count()).toBe(7);
  await button("go 0").press("Enter");
  await button("play").waitFor();
  await page.keyboard.press("Enter");
  expect(await steps.count()).toBe(8);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect.poll(() => steps.count()).toBe(0);
});

test('a double click on the last step does not press "Your turn"', async () => {
  const path = `en/${toRaceLink("last-ticket", "level=read-committed&turns=0111100")}`;
  const { page, board, button, steps } = await open(path, "last-ticket", { viewport: desktop });
  await click(page, button("go 0"));
  await click(page, button("play"), 2);
  await board.getByLabel("for update").check();
  await board.locator(".fact", { hasText: "None of the" }).waitFor();
  expect(await steps.count()).toBeGreaterThan(0);
});

test.for([
  ["#race-lost-update", "load"],
  ["#race-lost-update", "hashchange"],
  [toRaceLink("lost-update", "level=read-committed&turns=01"), "load"],
  [toRaceLink("lost-update", "level=read-committed&turns=01"), "hashchange"],
] as const)("the link %s opens the fold around its board on %s", async ([fragment, event]) => {
  const path = `en/blog/races/${event === "load" ? fragment : ""}`;
  const { page, board, steps } = await open(path, "lost-update");
  if (event === "hashchange") await page.evaluate((hash) => location.assign(hash), fragment);
  await expect.poll(() => isInWindow(board.locator(".players"))).toBe(true);
  if (fragment.startsWith("#r1")) await expect.poll(() => steps.count()).toBe(2);
});
