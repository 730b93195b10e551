import { execFileSync } from "node:child_process";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { objectionsInBothColours } from "../../scripts/pages/axe.ts";
import { builtBytes } from "../support/built-site.ts";
import { walk } from "./support/keyboard-walk.ts";
import { openedSite } from "./support/opened-site.ts";
import { requestsFor } from "./support/requests.ts";
import { ownTab, type Setting, sharedTab } from "./support/shared-tab.ts";

const site = openedSite();
const freshTab = sharedTab(site);
const complaints: string[] = [];

/** A page on which nothing moves, unless the options say otherwise. */
async function open(
  path: string,
  { javaScriptEnabled = true, ...more }: Setting & { javaScriptEnabled?: boolean } = {},
): Promise<Page> {
  const setting: Setting = { reducedMotion: "reduce", ...more };
  const page = javaScriptEnabled
    ? await freshTab(setting)
    : await ownTab(site, { ...setting, javaScriptEnabled });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => {
    if (/Content Security Policy/i.test(message.text())) complaints.push(message.text());
  });
  await page.goto(site.address(path));
  return page;
}

function raceIn(page: Page, run: string) {
  const race = page.locator(`race-here[data-run="race/${run}"]`);
  const does = (what: string): Locator => race.locator(`button[data-does="${what}"]`);
  const says = race.locator("[data-part=says]");
  return { race, does, says, boxes: race.locator(".turn .box:not(.ghost)") };
}

/** What the run wrote: the pages have to say the same. */
const levelsOf = (run: string) =>
  JSON.parse(builtBytes(`artifacts/race/${run}/race.json`).toString()).levels;
const [committed, repeatable] = levelsOf("last-ticket");
const [locked] = levelsOf("last-ticket-for-update");

describe("the last ticket", () => {
  test("is played by keyboard alone, and the focus stays where it was", async () => {
    const page = await open("en/");
    const { race, does, says, boxes } = raceIn(page, "last-ticket");
    await does("go 0").focus();
    await page.keyboard.press("Enter");
    await expect.poll(() => boxes.allTextContents()).toEqual(["Ana: sees 1"]);
    expect(await does("go 0").evaluate((it) => it === document.activeElement)).toBe(true);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await expect
      .poll(() => says.textContent())
      .toMatch(/^Too late\. All \d+ remaining interleavings/);
    await does("undo").press("Enter");
    expect(await boxes.count()).toBe(1);
    await does("again").press("Enter");
    expect(await boxes.count()).toBe(0);
    // The button is no use any more, and keeps the focus all the same.
    expect(await does("again").evaluate((it) => it === document.activeElement)).toBe(true);
    const { stops, ...rest } = await walk(page, "race-here");
    expect(rest).toEqual({ missed: [], backward: [], unseen: [], leaves: true });
    expect(stops.length).toBeGreaterThan(Number(committed.orders));
    expect(await race.locator(".way").count()).toBe(Number(committed.orders));
  });

  test("says how many orders sell it twice at each level, as the run counted them", async () => {
    const page = await open("en/");
    const { race, does, says } = raceIn(page, "last-ticket");
    const fact = race.locator("[data-part=fact]");
    expect(await fact.textContent()).toContain(
      `${committed.broken} of the ${committed.orders} interleavings`,
    );
    await does("clearest").press("Enter");
    await expect.poll(() => says.textContent()).toBe("Sold twice. PostgreSQL reported no error.");
    await race.locator("input[type=radio]").nth(0).press("ArrowRight");
    await expect
      .poll(() => fact.textContent())
      .toContain(`None of the ${repeatable.orders} interleavings sells the ticket twice.`);
    await does("clearest").press("Enter");
    expect(await says.textContent()).toContain("(40001)");
    await does("reveal").press("Enter");
    expect(await race.locator(".way.good").count()).toBe(Number(repeatable.orders));
  });

  test("is sold once in every order with `for update`: who comes second waits, and sees none", async () => {
    const page = await open("en/");
    const { race, does, says, boxes } = raceIn(page, "last-ticket");
    await race.getByLabel("for update").check();
    await expect
      .poll(() => race.locator("[data-part=fact]").textContent())
      .toBe(`None of the ${locked.orders} interleavings sells the ticket twice.`);
    for (const go of ["go 0", "go 1"]) await does(go).press("Enter");
    expect(await says.textContent()).toContain("Ben is blocked on a lock.");
    for (const go of ["go 0", "go 0", "go 0"]) await does(go).press("Enter");
    await expect.poll(() => boxes.allTextContents()).toContain("Ben: sees 0");
    await does("link").press("Enter");
    await expect.poll(() => page.url()).toContain("run=race/last-ticket-for-update&");
    const shown = await boxes.count();
    const other = await open(`ja/${new URL(page.url()).hash}`);
    const there = raceIn(other, "last-ticket");
    await expect.poll(() => there.boxes.count()).toBe(shown);
    expect(await there.race.getByLabel("for update").isChecked()).toBe(true);
  });

  test.each(["en", "ja"])(
    "stands on the first screen of a phone with its fact, /%s",
    async (language) => {
      const page = await open(`${language}/`, { viewport: { width: 390, height: 844 } });
      const { race, does, says } = raceIn(page, "last-ticket");
      const sql = does("go 1").locator("code");
      const intro = [page.locator(".intro"), page.locator("h1"), race.locator("legend")];
      const parts = [...intro, race.locator("[data-part=fact]"), sql, says];
      for (const part of parts) {
        const { y, height } = (await part.boundingBox()) ?? { y: 844, height: 1 };
        expect(y + height).toBeLessThanOrEqual(844);
      }
    },
  );

  test("loads its answers when it is first pointed at, and nothing before", async () => {
    const page = await freshTab();
    const code = requestsFor(page, /\/play-race\./);
    const answers = requestsFor(page, /\/race\.json$/);
    await page.goto(site.address("en/"), { waitUntil: "networkidle" });
    expect([...code, ...answers]).toEqual([]);
    await raceIn(page, "last-ticket").does("go 0").hover();
    await expect.poll(() => [code.length, answers.length]).toEqual([1, 2]);
  });

  test("says so when the answers do not come, and tries again at the next press", async () => {
    const page = await open("ja/");
    const { does, says, boxes } = raceIn(page, "last-ticket");
    await page.route("**/race.json", (route) => route.abort());
    await does("go 0").press("Enter");
    await expect.poll(() => says.textContent()).toContain("取得できませんでした");
    await page.unroute("**/race.json");
    await does("go 0").press("Enter");
    await expect.poll(() => boxes.count()).toBe(1);
  });

  test("goes through an order turn by turn, or at once where nothing should move", async () => {
    const counts = async (reducedMotion: "reduce" | "no-preference") => {
      const page = await open("en/", { reducedMotion });
      const { race, does, boxes } = raceIn(page, "last-ticket");
      // With the answers here, what is seen is the order and not the loading.
      await does("go 0").press("Enter");
      await expect.poll(() => boxes.count()).toBe(1);
      // The page records each step itself: a slow test would miss some.
      const steps = await race.evaluateHandle((host) => {
        const seen = new Set<number>();
        const record = () => seen.add(host.querySelectorAll(".turn .box:not(.ghost)").length);
        new MutationObserver(record).observe(host, { childList: true, subtree: true });
        return seen;
      });
      await does("clearest").press("Enter");
      await expect.poll(() => boxes.count()).toBe(8);
      const moves = await boxes.last().evaluate((it) => getComputedStyle(it).animationName);
      return { shown: await steps.evaluate((seen) => [...seen]), moves };
    };
    expect(await counts("reduce")).toEqual({ shown: [8], moves: "none" });
    const moving = await counts("no-preference");
    expect(moving.shown).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(moving.moves).not.toBe("none");
  });
});

describe("the Node application", () => {
  test("fails in as many interleavings as the SQL file, and can be played", async () => {
    const { race, does, says } = raceIn(await open("en/demos/races/"), "shop/last-ticket");
    expect(await race.locator("[data-part=fact]").textContent()).toContain(
      `${committed.broken} of the ${committed.orders} interleavings`,
    );
    await does("clearest").press("Enter");
    await expect.poll(() => says.textContent()).toBe("Sold twice. PostgreSQL reported no error.");
  });

  test.for(["en", "ja"])("ends the page in %s with the command of its run", async (language) => {
    const page = await open(`${language}/demos/races/`);
    const shown = await page.locator("h2:last-of-type ~ :last-child").textContent();
    const words = execFileSync("sh", ["-c", `printf '%s\\n' ${shown}`], { encoding: "utf8" });
    const { runs } = decodeManifest(builtBytes("deploy-manifest.json").toString());
    const run = runs.find(({ id }) => id === "race/shop/last-ticket");
    expect(words.trimEnd().split("\n")).toEqual(run?.command);
  });
});

describe("a link", () => {
  test("carries level and turns to somebody else", async () => {
    const page = await open("en/demos/races/");
    const { race, does, boxes } = raceIn(page, "doctors");
    await race.locator("input[type=radio]").nth(2).check();
    for (const go of ["go 1", "go 0", "go 1"]) await does(go).press("Enter");
    await expect.poll(() => boxes.count()).toBe(3);
    await does("link").press("Enter");
    await expect
      .poll(() => page.url())
      .toContain("#r1:run=race/doctors&level=serializable&turns=101");
    const other = await open(`ja/demos/races/${new URL(page.url()).hash}`);
    const there = raceIn(other, "doctors");
    await expect.poll(() => there.boxes.count()).toBe(3);
    expect(await there.race.locator("input[type=radio]").nth(2).isChecked()).toBe(true);
  });

  test.each(["turns=00000000000", "turns=!", "level=nothing&turns=0"])(
    "to %s is told of",
    async (fields) => {
      const level = fields.startsWith("level") ? "" : "level=read-committed&";
      const page = await open(`en/demos/races/#r1:run=race/last-ticket&${level}${fields}`);
      const { says, boxes } = raceIn(page, "last-ticket");
      await expect.poll(() => says.textContent()).toContain("not valid for this race");
      expect(await boxes.count()).toBe(0);
    },
  );
});

test("many orders are a strip to go through by keyboard", async () => {
  const page = await open("en/demos/races/");
  const { race, says } = raceIn(page, "outbox");
  const slider = race.locator("input[type=range]");
  await slider.press("End");
  await expect
    .poll(() => says.textContent())
    .toBe("No event is skipped. PostgreSQL reported no error.");
  await slider.press("ArrowLeft");
  expect(await slider.inputValue()).toBe(String(Number(await slider.getAttribute("max")) - 1));
});

test("a cell of the table of anomalies plays that anomaly at that level", async () => {
  const page = await open("en/demos/anomalies/");
  const cells = page.locator(".race-table td a");
  expect(await cells.count()).toBe(30);
  const cell = page.locator('.race-table a[data-race="race/g2"][data-level="1"]');
  await cell.press("Enter");
  const { race } = raceIn(page, "g2");
  await expect.poll(() => race.locator("input[type=radio]").nth(1).isChecked()).toBe(true);
  const said = (await cell.textContent()) ?? "";
  expect(await race.locator("[data-part=fact]").textContent()).toContain(said.split(" of ")[0]);
  expect(await race.evaluate((it) => it.getBoundingClientRect().top)).toBeLessThan(900);
  expect(await page.locator("race-here:visible").count()).toBe(1);
});

test.for(["#otv-observed-transaction-vanishes", "#r1:run=race/otv&level=serializable&turns=0"])(
  "the link %s shows only that anomaly, and does not promise failures where there are none",
  async (fragment) => {
    const page = await open(`en/demos/anomalies/${fragment}`);
    const shown = page.locator("race-here:visible");
    await expect.poll(() => shown.getAttribute("data-run")).toBe("race/otv");
    expect(await shown.locator("[data-part=ways] p").textContent()).toContain("None fails.");
  },
);

test("without scripts the clearest order stands there, finished, and nothing can be pressed", async () => {
  const page = await open("en/", { javaScriptEnabled: false });
  const picture = page.locator(".race .read");
  expect(await picture.locator(".says").textContent()).toBe(
    "Sold twice. PostgreSQL reported no error.",
  );
  expect(await picture.locator(".too-late").isVisible()).toBe(true);
  expect(await picture.locator(".way.bad").count()).toBe(Number(committed.broken));
  expect(await page.locator("race-here").isVisible()).toBe(false);
});

test("nothing for axe to say of a played race, in either colours", async () => {
  const page = await open("en/demos/races/");
  const { does, boxes } = raceIn(page, "transfer");
  await does("clearest").press("Enter");
  await expect.poll(() => boxes.count()).toBeGreaterThan(0);
  await raceIn(page, "last-ticket").does("go 0").press("Enter");
  await expect.poll(() => raceIn(page, "last-ticket").boxes.count()).toBe(1);
  expect(await objectionsInBothColours(page, { within: [".race"] })).toEqual([]);
});

test("no policy was violated, and no script failed", () => {
  expect(complaints).toEqual([]);
});
