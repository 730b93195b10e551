import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Race } from "@receipts/formats/solver/race.ts";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { objectionsInBothColours } from "../../scripts/pages/axe.ts";
import { inRoot } from "../../scripts/paths.ts";
import { racePage } from "../../solver/race/page/race-page.ts";
import { decided, results, ruleName } from "../../solver/race/page/results.testing.ts";
import { forShortVisits, openBrowser } from "./support/browser.ts";

const folder = mkdtempSync(path.join(tmpdir(), "race-report-"));
const file = pathToFileURL(path.join(folder, "report.html"));
const complaints: string[] = [];
let browser: Browser;
let page: Page;

beforeAll(async () => {
  browser = await openBrowser(forShortVisits());
  page = await browser.newPage({ reducedMotion: "reduce" });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => complaints.push(message.text()));
  page.on("request", (request) => {
    if (request.url() !== file.href) complaints.push(request.url());
  });
});

afterEach(() => expect(complaints.splice(0)).toEqual([]));

afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true });
});

async function open(race: Race, { isStrict = false, tab = page } = {}): Promise<void> {
  writeFileSync(file, racePage(race, isStrict));
  await tab.goto(file.href);
}

const part = (name: string) => page.locator(`[data-part=${name}]`).textContent();
const press = (does: string) => page.locator(`button[data-does="${does}"]`).dispatchEvent("click");
/** Returns who took each step on the board. */
const order = async () =>
  (await page.locator(".turn .visually-hidden").allTextContents()).join("").replaceAll(": ", " ");

const fails = `This interleaving fails. Violated: ${ruleName}. ben ended with HTTP 500.`;
const incomplete = "This interleaving breaks no rule, but the search is incomplete.";
const overlap = "read committed, with overlapping autocommit writes";

test.for([
  ["passing", "read committed", "This interleaving breaks no rule."],
  ["overlap", overlap, fails],
  ["later", "repeatable read", fails],
  ["blocked", "read committed", "This interleaving fails. ben is blocked forever."],
  ["first", "read committed", fails],
  ["undecided", "read committed", incomplete],
  ["overlapUndecided", overlap, incomplete],
  ["empty", "read committed", "No interleaving was recorded."],
] as const)("the %s result opens at %s", async ([name, level, says]) => {
  await open(results[name]);
  expect(await page.locator(".levels label:has(:checked)").textContent()).toBe(level);
  expect((await part("says"))?.trim()).toBe(says);
});

test("yichus race --report writes a page that plays the failure, and still exits with code 1", async () => {
  const race = inRoot("content", "demos", "race", "last-ticket.sql");
  const args = [inRoot("solver", "yichus.mjs"), "race", race, "--report", "report.html"];
  rmSync(file, { force: true });
  const ran = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  expect(ran).toMatchObject({ status: 1, stderr: "" });
  await page.goto(file.href);
  expect(await part("fact")).toBe("BROKEN in 22 of 24 interleavings");
  expect(await part("says")).toBe(`This interleaving fails. Violated: ${ruleName}.`);
  for (const does of ["again", "next", "next"]) await press(does);
  expect(await page.locator(".box:not(.ghost)").allTextContents()).toEqual([
    "ana: reads products: 1",
    "ben: reads products: 1",
  ]);
  expect(await part("says")).toMatch(/^Too late/);
});

test("with --strict, a database error is the failure that the page opens on", async () => {
  await open(results.deadlock, { isStrict: true });
  expect(await part("says")).toMatch(/^This interleaving fails\..* ben ended with 40P01/);
  await press("undo");
  expect(await part("says")).toMatch(/^Too late/);
});

test("the reader steps through the failure, leaves it, and switches the level", async () => {
  await open(results.later);
  const failure = await order();
  expect(failure).toBe("ana ben ben ana ");
  await page.getByRole("button", { name: "Start over" }).click();
  expect(await order()).toBe("");
  await page.getByRole("button", { name: "Next step" }).focus();
  for (const step of [1, 2, 3, 4]) {
    await page.keyboard.press("Enter");
    expect(await order()).toBe(failure.slice(0, 4 * step));
  }
  expect(await page.locator("[data-part=tables] mark").allTextContents()).toEqual(["2"]);
  await page.locator(".box").nth(1).click();
  expect(await order()).toBe("ana ben ");
  for (const does of ["again", "go 1", "go 1", "next", "next"]) await press(does);
  expect(await order()).toBe("ben ben ana ana ");
  await press("clearest");
  expect(await order()).toBe(failure);
  await page.getByLabel("read committed").check();
  expect(await part("fact")).toBe("good in all 6 interleavings");
});

test.for(["first", "undecided"] as const)(
  "the %s result shows no count and no forecast at any step",
  async (name) => {
    await open(results[name]);
    await press("again");
    for (const _ of [1, 2, 3, 4]) {
      const text = await page.locator("#player").textContent();
      expect(text).toContain("The search is incomplete");
      expect(text).not.toMatch(/\d+ (remaining )?interleavings|remaining|Safe|too late|is done/i);
      await press("next");
    }
  },
);

test("a long race of ORM statements fits a desktop and a phone, and passes axe", async () => {
  const race = decided({
    names: ["ana", "ben"],
    steps: 26,
    overlapped: { broken: [0], ends: ["ok", "ok"] },
  });
  await open(race);
  expect(await part("fact")).toBe("BROKEN in 495918532948102 of 495918532948104 interleavings");
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await press("undo");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    const isLastTurnShown = await page.locator(".turn.now").evaluate((turn) => {
      const [box, board] = [turn, turn.parentElement].map((it) => it?.getBoundingClientRect());
      return (
        box &&
        board &&
        box.width > 80 &&
        box.right <= board.right + 1 &&
        box.bottom <= board.bottom + 1
      );
    });
    expect(isLastTurnShown).toBe(true);
  }
  expect(await part("step")).toContain(race.statements[0]?.text);
  expect(await part("step")).toMatch(/\$2 \(varies\)/);
  await open(results.broken);
  expect(await objectionsInBothColours(page)).toEqual([]);
});

test("five calls each have a lane", async () => {
  await open(decided({ names: ["a", "b", "c", "d", "e"], steps: 1 }));
  const tops = (selector: string) =>
    page.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  expect(await tops(".turn:first-child .lane")).toHaveLength(5);
  expect(await tops(".turn:first-child .lane")).toEqual(await tops(".go"));
});

test("hostile text in titles, names, SQL and values stays text", async () => {
  const text = `</script></title></pre><!--<script>\u2028<img src=x onerror=alert(1)>&lt;"$&'`;
  const overlapped = { broken: [0], ends: ["ok", text] };
  await open(decided({ names: [text, "ben"], steps: 2, overlapped, text }));
  expect(await page.locator("img").count()).toBe(0);
  expect(await page.locator("script").count()).toBe(2);
  const places = [
    "title",
    "h1",
    ".summary",
    ".go b",
    ".box",
    ".says",
    ".step pre",
    ".tables",
    ".log",
  ];
  for (const place of places) {
    expect(await page.locator(place).first().textContent(), place).toContain(text);
  }
});

test("the content security policy refuses a script that the page did not come with", async () => {
  await open(results.passing);
  await expect(page.addScriptTag({ content: "document.title = 'ran'" })).rejects.toThrow();
  await expect.poll(() => complaints.join()).toMatch(/Content Security Policy/);
  complaints.length = 0;
});

test("without JavaScript, the page has the verdict, rules, notes and failing trace", async () => {
  const tab = await browser.newPage({ javaScriptEnabled: false });
  await open(results.first, { tab });
  const summary = await tab.locator(".summary").textContent();
  expect(summary).toContain("BROKEN, not counted: stopped at the first violation");
  expect(summary).toContain("select sold <= 1 from shop_ticket");
  expect(summary).toContain("A poller was not raced.");
  expect(await tab.locator("pre").textContent()).toMatch(/The simplest interleaving.*UPDATE 1/s);
});
