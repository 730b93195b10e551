import { execFileSync } from "node:child_process";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { tabThroughElement } from "./support/keyboard-walk.ts";
import { toRaceLink } from "./support/race-link.ts";
import { recordRequests } from "./support/requests.ts";
import { createSharedTab, openIsolatedTab, type TabSettings } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const renderedSite = setUpSite();
const openFreshTab = createSharedTab(site);
const pageErrors: string[] = [];

/** Opens a page with reduced motion, unless the options say otherwise. */
async function open(
  path: string,
  { javaScriptEnabled = true, ...options }: TabSettings & { javaScriptEnabled?: boolean } = {},
): Promise<Page> {
  const settings: TabSettings = { reducedMotion: "reduce", ...options };
  const page = javaScriptEnabled
    ? await openFreshTab(settings)
    : await openIsolatedTab(site, { ...settings, javaScriptEnabled });
  page.on("pageerror", (error) => pageErrors.push(error.message));
  page.on("console", (message) => {
    if (/Content Security Policy/i.test(message.text())) pageErrors.push(message.text());
  });
  await page.goto(site.url(path));
  return page;
}

/**
 * Returns locators for the parts of a race widget. A button is found by its action: `go N` runs the next step of
 * transaction N, `play` ("Your turn") and `again` start over, and `clearest` plays the simplest interleaving with the outcome.
 */
function getRaceWidget(page: Page, run: string) {
  const race = page.locator(`race-here[data-run="race/${run}"]`);
  const button = (action: string): Locator => race.locator(`button[data-does="${action}"]`);
  const status = race.locator("[data-part=says]");
  return { race, button, status, boxes: race.locator(".turn .box:not(.ghost)") };
}

/**
 * Reads a run's results for each isolation level, which the pages must match. In them, `orders` is the number of
 * interleavings and `broken` is the number that fail.
 */
const readLevels = (run: string) =>
  JSON.parse(readSiteFile(`artifacts/race/${run}/race.json`).toString()).levels;
const [readCommittedResult, repeatableReadResult] = readLevels("last-ticket");
const [forUpdateResult] = readLevels("last-ticket-for-update");

describe("the last-ticket race widget", () => {
  test("can be played by keyboard alone, and the pressed button keeps the focus", async () => {
    const page = await open("en/blog/races/");
    const { race, button, status, boxes } = getRaceWidget(page, "last-ticket");
    await button("play").press("Enter");
    await button("go 0").waitFor();
    await page.keyboard.press("Enter");
    await expect.poll(() => boxes.allTextContents()).toEqual(["Ana: sees 1"]);
    expect(await button("go 0").locator("code").textContent()).toBe(
      "update products set stock = :stock - 1 where id = 1 and :stock > 0",
    );
    expect(await button("go 0").evaluate((element) => element === document.activeElement)).toBe(
      true,
    );
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await expect
      .poll(() => status.textContent())
      .toMatch(/^Too late\. All \d+ remaining interleavings/);
    await button("undo").press("Enter");
    expect(await boxes.count()).toBe(1);
    await button("again").press("Enter");
    expect(await boxes.count()).toBe(0);
    // The button keeps the focus even though it no longer has an effect.
    expect(await button("again").evaluate((element) => element === document.activeElement)).toBe(
      true,
    );
    await button("clearest").press("Enter");
    expect(await race.locator("[data-part=log]").textContent()).toContain("set stock = :stock - 1");
    const { stops, ...rest } = await tabThroughElement(page, "race-here");
    expect(rest).toEqual({
      unreachedControls: [],
      outOfOrderStops: [],
      stopsWithoutVisibleFocus: [],
      canLeaveAndReturn: true,
    });
    expect(stops.length).toBeGreaterThan(Number(readCommittedResult.orders));
  });

  test("shows the run's count of failing interleavings at each isolation level", async () => {
    const page = await open("en/blog/races/");
    const { race, button, status } = getRaceWidget(page, "last-ticket");
    const summary = race.locator("[data-part=fact]");
    expect(await summary.textContent()).toContain(
      `${readCommittedResult.broken} of the ${readCommittedResult.orders} interleavings`,
    );
    await button("clearest").press("Enter");
    await expect.poll(() => status.textContent()).toBe("Sold twice. PostgreSQL reported no error.");
    await race.locator("input[type=radio]").nth(0).press("ArrowRight");
    await expect
      .poll(() => summary.textContent())
      .toContain(
        `None of the ${repeatableReadResult.orders} interleavings sells the ticket twice.`,
      );
    await button("clearest").press("Enter");
    expect(await status.textContent()).toContain("(40001)");
    expect(await race.locator(".way.good").count()).toBe(Number(repeatableReadResult.orders));
  });

  test("with `for update`, blocks the second buyer, who then sees no stock, and never sells twice", async () => {
    const page = await open("en/blog/races/");
    const { race, button, status, boxes } = getRaceWidget(page, "last-ticket");
    await race.getByLabel("for update").press("Space");
    await expect
      .poll(() => race.locator("[data-part=fact]").textContent())
      .toBe(`None of the ${forUpdateResult.orders} interleavings sells the ticket twice.`);
    for (const action of ["play", "go 0", "go 1"]) await button(action).press("Enter");
    expect(await status.textContent()).toContain("Ben is blocked on a lock.");
    for (const action of ["go 0", "go 0", "go 0"]) await button(action).press("Enter");
    await expect.poll(() => boxes.allTextContents()).toContain("Ben: sees 0");
    await button("link").press("Enter");
    await expect.poll(() => page.url()).toMatch(/run=race\/last-ticket-for-update&.*&turns=01000/);
    const stepCount = await boxes.count();
    // The home page has the same race.
    const restoredPage = await open(`ja/${new URL(page.url()).hash}`);
    const restoredWidget = getRaceWidget(restoredPage, "last-ticket");
    await expect.poll(() => restoredWidget.race.getByLabel("for update").isChecked()).toBe(true);
    expect(await restoredWidget.boxes.count()).toBe(stepCount);
  });

  test.each(["ja", ...nightly("en")])(
    "fits on a phone's screen together with its result summary, in %s",
    async (language) => {
      const page = await open(`${language}/blog/races/#race-last-ticket`, {
        viewport: { width: 390, height: 844 },
      });
      const { race, button, status } = getRaceWidget(page, "last-ticket");
      await button("play").press("Enter");
      const sql = button("go 1").locator("code");
      const parts = [race.locator("legend"), race.locator("[data-part=fact]"), sql, status];
      for (const part of parts) {
        const { y, height } = (await part.boundingBox()) ?? { y: 844, height: 1 };
        expect(y + height).toBeLessThanOrEqual(844);
      }
    },
  );

  test("loads its code and results only on first hover, and takes clicks", async () => {
    const page = await createSharedTab(renderedSite)();
    const code = recordRequests(page, /\/play-race\./);
    const resultRequests = recordRequests(page, /\/race\.json$/);
    await page.goto(site.url("en/blog/races/"), { waitUntil: "networkidle" });
    expect([...code, ...resultRequests]).toEqual([]);
    const { race, button } = getRaceWidget(page, "last-ticket");
    await button("play").hover();
    await expect.poll(() => [code.length, resultRequests.length]).toEqual([1, 2]);
    await race.getByLabel("for update").check();
    await race.locator("[data-part=fact]", { hasText: "None of the" }).waitFor();
  });

  test("shows an error when the results cannot be fetched, and retries on the next press", async () => {
    const page = await open("ja/blog/races/");
    const { button, status, boxes } = getRaceWidget(page, "last-ticket");
    await page.route("**/race.json", (route) => route.abort());
    await button("play").press("Enter");
    await expect.poll(() => status.textContent()).toContain("取得できませんでした");
    await page.unroute("**/race.json");
    await button("play").press("Enter");
    await expect.poll(() => boxes.count()).toBe(0);
  });

  test("plays an interleaving step by step, or all at once with reduced motion", async () => {
    const recordPlayback = async (reducedMotion: "reduce" | "no-preference") => {
      const page = await open("en/blog/races/", { reducedMotion });
      const { race, button, boxes } = getRaceWidget(page, "last-ticket");
      // Load the results first, so that only the playback is observed.
      await button("play").press("Enter");
      await expect.poll(() => boxes.count()).toBe(0);
      // Record each step from inside the page, because a slow test would miss some.
      const steps = await race.evaluateHandle((host) => {
        const boxCounts = new Set<number>();
        const record = () => boxCounts.add(host.querySelectorAll(".turn .box:not(.ghost)").length);
        new MutationObserver(record).observe(host, { childList: true, subtree: true });
        return boxCounts;
      });
      await button("clearest").press("Enter");
      await expect.poll(() => boxes.count()).toBe(8);
      const animation = await boxes
        .last()
        .evaluate((element) => getComputedStyle(element).animationName);
      return { boxCounts: await steps.evaluate((boxCounts) => [...boxCounts]), animation };
    };
    expect(await recordPlayback("reduce")).toEqual({ boxCounts: [8], animation: "none" });
    const animatedPlayback = await recordPlayback("no-preference");
    expect(animatedPlayback.boxCounts).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(animatedPlayback.animation).not.toBe("none");
  });
});

test.for(["en", "ja"])(
  "in %s, the race article shows the buyer's transaction before its first heading",
  async (language) => {
    const page = await open(`${language}/blog/races/`);
    const excerpt = page.locator("article > .excerpt:not(h2 ~ *) pre");
    expect(await excerpt.textContent()).toMatch(
      /begin;.*update products set stock = :stock - 1 where id = 1 and :stock > 0;.*commit;/s,
    );
  },
);

describe("the race of the Node application", () => {
  test("fails in as many interleavings as the SQL file, and can be played", async () => {
    const { race, button, status } = getRaceWidget(
      await open("en/runs/race/shop/last-ticket/"),
      "shop/last-ticket",
    );
    expect(await race.locator("[data-part=fact]").textContent()).toContain(
      `${readCommittedResult.broken} of the ${readCommittedResult.orders} interleavings`,
    );
    await button("clearest").press("Enter");
    await expect.poll(() => status.textContent()).toBe("Sold twice. PostgreSQL reported no error.");
  });

  test.for(["en", ...nightly("ja")])(
    "in %s, the scan's page shows its command",
    async (language) => {
      const page = await open(`${language}/runs/race/shop/scan/`);
      const command = await page.locator("pre.receipts-command").first().textContent();
      const args = execFileSync("sh", ["-c", `printf '%s\\n' ${command}`], { encoding: "utf8" });
      const { runs } = decodeManifest(readSiteFile("deploy-manifest.json").toString());
      const run = runs.find(({ id }) => id === "race/shop/scan");
      expect(args.trimEnd().split("\n")).toEqual(run?.command);
    },
  );
});

describe("a share link of a race", () => {
  test("restores the isolation level and the steps in a new page", async () => {
    const page = await open("en/blog/races/");
    const { race, button, boxes } = getRaceWidget(page, "doctors");
    await race.locator("input[type=radio]").nth(2).press("Space");
    // The player draws the board again once it has loaded, which could replace a button between its focus and the key.
    await expect.poll(() => page.url()).toContain("level=serializable");
    for (const action of ["play", "go 1", "go 0", "go 1"]) await button(action).press("Enter");
    await expect.poll(() => boxes.count()).toBe(3);
    await button("link").press("Enter");
    await expect
      .poll(() => page.url())
      .toContain("#r1:run=race/doctors&level=serializable&turns=101");
    const restoredPage = await open(`ja/blog/races/${new URL(page.url()).hash}`);
    const restoredWidget = getRaceWidget(restoredPage, "doctors");
    await expect.poll(() => restoredWidget.boxes.count()).toBe(3);
    expect(await restoredWidget.race.locator("input[type=radio]").nth(2).isChecked()).toBe(true);
  });

  test("that is copied during a replay has the whole interleaving, and leaves the verdict", async () => {
    const page = await open("en/blog/races/", { reducedMotion: "no-preference" });
    const { race, button, status, boxes } = getRaceWidget(page, "doctors");
    const stepCount = await boxes.count();
    await button("clearest").press("Enter");
    await expect.poll(() => boxes.count()).toBeLessThan(stepCount);
    await button("link").press("Enter");
    await race.locator(".widget-notice").waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await race.locator(".your-turn").waitFor({ state: "attached" });
    await expect.poll(() => page.url()).toBe(link);
    expect(await status.textContent()).not.toContain(
      await race.locator(".widget-notice").textContent(),
    );
  });

  test.for(["&turns=", ""])("with no steps (%j) opens an empty board", async (field) => {
    const page = await open(`en/${toRaceLink("last-ticket", `level=read-committed${field}`)}`);
    const { status, boxes } = getRaceWidget(page, "last-ticket");
    await expect.poll(() => boxes.count()).toBe(0);
    expect(await status.textContent()).toContain("Choose Ana or Ben.");
  });

  test.each(["turns=00000000000", ...nightly("turns=!", "level=nothing&turns=0")])(
    "with the invalid fields %s shows an error",
    async (fields) => {
      const level = fields.startsWith("level") ? "" : "level=read-committed&";
      const page = await open(`en/blog/races/${toRaceLink("last-ticket", level + fields)}`);
      const { race, boxes } = getRaceWidget(page, "last-ticket");
      await expect
        .poll(() => race.textContent())
        .toMatch(/^\s*The steps in this link are not valid/);
      expect(await boxes.count()).toBe(0);
    },
  );
});

test("a race with many interleavings has a slider that works by keyboard", async () => {
  const page = await open("en/runs/race/outbox/");
  const { race, status } = getRaceWidget(page, "outbox");
  const slider = race.locator("input[type=range]");
  await slider.press("End");
  await expect
    .poll(() => status.textContent())
    .toBe("No event is skipped. PostgreSQL reported no error.");
  await slider.press("ArrowLeft");
  expect(await slider.inputValue()).toBe(String(Number(await slider.getAttribute("max")) - 1));
});

test("a cell of the anomaly table replays that anomaly at that isolation level, whatever its board showed", async () => {
  const page = await open(`en/blog/races/${toRaceLink("g2", "level=read-committed&turns=")}`);
  const cells = page.locator(".race-table td a");
  expect(await cells.count()).toBe(33);
  const { race, status, boxes } = getRaceWidget(page, "g2");
  await expect.poll(() => boxes.count()).toBe(0);
  await page.locator('.race-table a[data-race="race/g2"][data-level="2"]').press("Enter");
  await expect.poll(() => status.textContent()).toMatch(/matches a serial order.*\(40001\)/);
  await page.locator('.race-table a[data-race="race/p4"][data-level="0"]').press("Enter");
  await getRaceWidget(page, "p4").status.locator(".mark.bad").waitFor();
  const cell = page.locator('.race-table a[data-race="race/g2"][data-level="1"]');
  await cell.press("Enter");
  await expect.poll(() => race.locator("input[type=radio]").nth(1).isChecked()).toBe(true);
  expect(await status.locator(".mark.bad").count()).toBe(1);
  const cellText = (await cell.textContent()) ?? "";
  expect(await race.locator("[data-part=fact]").textContent()).toContain(cellText.split(" of ")[0]);
  expect(await race.evaluate((element) => element.getBoundingClientRect().top)).toBeLessThan(900);
  expect(await page.locator(".race-case race-here:visible").count()).toBe(1);
});

test.for([
  ["the same row", "g2"],
  ["another row", "p4"],
])(
  "after a second cell in %s of the table of anomalies, Back shows the first",
  async ([, second]) => {
    const page = await open("en/blog/races/");
    const shown = page.locator(".race-case race-here:visible");
    const readBoard = () =>
      shown.evaluate((it) => {
        const level = [...it.querySelectorAll("input")].findIndex(({ checked }) => checked);
        return `${it.dataset["run"]} ${level}`;
      });
    const select = async (run: string, level: number) => {
      await page.locator(`.race-table a[data-race="${run}"][data-level="${level}"]`).press("Enter");
      await expect.poll(readBoard).toBe(`${run} ${level}`);
    };
    // A board that has loaded changes before the browser follows the cell's link.
    await select("race/g2", 1);
    await expect.poll(() => page.url()).toContain("level=repeatable-read");
    await select("race/g2", 2);
    await select(`race/${second}`, 0);
    await page.goBack();
    await expect.poll(readBoard).toBe("race/g2 2");
  },
);

test("three transactions show their whole statements on a phone", async () => {
  const page = await openFreshTab({ viewport: { width: 390, height: 844 } });
  await page.goto(site.url("en/runs/race/otv/"));
  await getRaceWidget(page, "otv").button("play").press("Enter");
  const statements = page.locator("race-here .go code");
  await statements.first().waitFor();
  expect(
    await statements.evaluateAll((all) => all.map((it) => it.scrollHeight > it.clientHeight + 1)),
  ).toEqual([false, false, false]);
});

test.for(["#otv-observed-transaction-vanishes", toRaceLink("otv", "level=serializable&turns=0")])(
  "the link %s into the table of anomalies shows only that anomaly, and says that no interleaving fails",
  async (fragment) => {
    const page = await open(`en/blog/races/${fragment}`);
    const visibleRace = page.locator(".race-case race-here:visible");
    await expect.poll(() => visibleRace.getAttribute("data-run")).toBe("race/otv");
    expect(await visibleRace.locator("[data-part=ways] p").textContent()).toContain("None fails.");
  },
);

test("without JavaScript, the simplest failing interleaving is shown complete and the widget is hidden", async () => {
  const page = await open("en/blog/races/", { javaScriptEnabled: false });
  const staticView = page.locator("#race-last-ticket .read");
  expect(await staticView.locator(".says").textContent()).toBe(
    "Sold twice. PostgreSQL reported no error.",
  );
  expect(await staticView.locator(".too-late").isVisible()).toBe(true);
  expect(await staticView.locator(".way.bad").count()).toBe(Number(readCommittedResult.broken));
  expect(await page.locator("race-here").first().isVisible()).toBe(false);
});

// `race-report.test.ts` runs axe on the player.
if (includesNightly) {
  test("a played race has no axe violations in either colour scheme", async () => {
    const page = await open("en/runs/race/transfer/");
    const { button, boxes } = getRaceWidget(page, "transfer");
    await button("clearest").press("Enter");
    await expect.poll(() => boxes.count()).toBeGreaterThan(0);
    expect(await listViolationsInBothSchemes(page, { within: [".race"] })).toEqual([]);
    await page.goto(site.url("en/blog/races/"));
    for (const action of ["play", "go 0"])
      await getRaceWidget(page, "last-ticket").button(action).press("Enter");
    await expect.poll(() => getRaceWidget(page, "last-ticket").boxes.count()).toBe(1);
    expect(await listViolationsInBothSchemes(page, { within: [".race"] })).toEqual([]);
  });
}

test("the race pages had no content security policy violation or script error", () => {
  expect(pageErrors).toEqual([]);
});
