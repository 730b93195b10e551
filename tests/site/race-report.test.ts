import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { renderRacePage } from "../../race/result/page/race-page.ts";
import {
  buildDecidedRace,
  ruleName,
  sampleResults,
} from "../../race/result/page/sample-results.testing.ts";
import type { RaceResult } from "../../race/result/race-result.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { nightly } from "../support/nightly.ts";
import { type SiteFixture, setUpSite } from "./support/site-fixture.ts";

const directory = mkdtempSync(path.join(tmpdir(), "race-report-"));
const file = pathToFileURL(path.join(directory, "report.html"));
const site = setUpSite({ rendersFrames: false });
/** For the test that uses the mouse. */
const renderedSite = setUpSite();
const pageErrors: string[] = [];
let page: Page;

beforeAll(async () => {
  page = await openWatchedTab(site);
});

afterEach(() => expect(pageErrors.splice(0)).toEqual([]));

afterAll(() => rmSync(directory, { recursive: true }));

/** Opens a tab whose errors, console messages and further requests are collected in `pageErrors`. */
async function openWatchedTab({ browser }: SiteFixture): Promise<Page> {
  const tab = await browser.newPage({ reducedMotion: "reduce" });
  tab.on("pageerror", (error) => pageErrors.push(error.message));
  tab.on("console", (message) => pageErrors.push(message.text()));
  tab.on("request", (request) => {
    if (request.url() !== file.href) pageErrors.push(request.url());
  });
  return tab;
}

async function open(race: RaceResult, { isStrict = false, tab = page } = {}): Promise<void> {
  writeFileSync(file, renderRacePage(race, isStrict));
  await tab.goto(file.href);
}

const readPart = (name: string) => page.locator(`[data-part=${name}]`).textContent();
const press = (action: string) =>
  page.locator(`button[data-does="${action}"]`).dispatchEvent("click");
/** Returns the names of the transactions that took the displayed steps, in step order. */
const readStepOrder = async () =>
  (await page.locator(".turn .visually-hidden").allTextContents()).join("").replaceAll(": ", " ");

const failureMessage = `This interleaving fails. Violated: ${ruleName}. ben ended with HTTP 500.`;
const incompleteMessage = "This interleaving breaks no rule, but the search is incomplete.";
const overlapLevel = "read committed, with overlapping autocommit writes";

test.for([
  ["passing", "read committed", "This interleaving breaks no rule."],
  ["overlap", overlapLevel, failureMessage],
  ["brokenAtSecondLevel", "repeatable read", failureMessage],
  ["blocked", "read committed", "This interleaving fails. ben is blocked forever."],
  ["stoppedAtFirstViolation", "read committed", failureMessage],
  ["undecided", "read committed", incompleteMessage],
  ["overlapUndecided", overlapLevel, incompleteMessage],
  ["empty", "read committed", "No interleaving was explored."],
] as const)(
  'the report of the fixture "%s" opens at the isolation level %s',
  async ([name, level, message]) => {
    await open(sampleResults[name]);
    expect(await page.locator(".levels label:has(:checked)").textContent()).toBe(level);
    await press("clearest");
    expect((await readPart("says"))?.trim()).toBe(message);
  },
);

test("yichus race --report writes a page that opens at the first conflict and plays the failure, and still exits with code 1", async () => {
  const race = inRoot("content", "demos", "race", "last-ticket.sql");
  const args = [inRoot("solver", "yichus.mjs"), "race", race, "--report", "report.html"];
  rmSync(file, { force: true });
  const result = spawnSync(process.execPath, args, { cwd: directory, encoding: "utf8" });
  expect(result).toMatchObject({ status: 1, stderr: "" });
  await page.goto(file.href);
  expect(await readPart("fact")).toBe("BROKEN in 22 of 24 interleavings");
  expect(await page.getByRole("region", { name: "Diagnosis" }).textContent()).toMatch(
    /^Result: orders has 2 rows\..*\nLost update on products \(id = 1\)\n.*\n.*\(last-ticket\.sql:9\)\n/,
  );
  expect(await page.content()).not.toContain(inRoot("content"));
  expect(await readPart("step")).toMatch(/^Step 1: ana.*select stock/s);
  await press("clearest");
  expect(await readPart("says")).toBe(`This interleaving fails. Violated: ${ruleName}.`);
  for (const action of ["again", "next", "next"]) await press(action);
  expect(await page.locator(".box:not(.ghost)").allTextContents()).toEqual([
    "ana: reads products: 1",
    "ben: reads products: 1",
  ]);
  expect(await readPart("says")).toMatch(/^Too late/);
});

test("with --strict, a database error is the failure that the page shows", async () => {
  await open(sampleResults.deadlock, { isStrict: true });
  await press("clearest");
  expect(await readPart("says")).toMatch(/^This interleaving fails\..* ben ended with 40P01/);
  await press("undo");
  expect(await readPart("says")).toMatch(/^Too late/);
});

test("the report can step through the failure, try another interleaving, and switch the isolation level", async () => {
  const unrenderedPage = page;
  onTestFinished(() => {
    page = unrenderedPage;
  });
  page = await openWatchedTab(renderedSite);
  await open(sampleResults.brokenAtSecondLevel);
  await press("clearest");
  const failure = await readStepOrder();
  expect(failure).toBe("ana ben ben ana ");
  await page.getByRole("button", { name: "Start over" }).click();
  expect(await readStepOrder()).toBe("");
  await page.getByRole("button", { name: "Next step" }).focus();
  for (const step of [1, 2, 3, 4]) {
    await page.keyboard.press("Enter");
    expect(await readStepOrder()).toBe(failure.slice(0, 4 * step));
  }
  expect(await page.locator("[data-part=tables] mark").allTextContents()).toEqual(["2"]);
  await page.locator(".box").nth(1).click();
  expect(await readStepOrder()).toBe("ana ben ");
  for (const action of ["again", "go 1", "go 1", "next", "next"]) await press(action);
  expect(await readStepOrder()).toBe("ben ben ana ana ");
  await press("clearest");
  expect(await readStepOrder()).toBe(failure);
  await page.getByLabel("read committed").check();
  expect(await readPart("fact")).toBe("good in all 6 interleavings");
});

// The report's buttons are addressed by their `data-does` value: `again` starts over, `next` runs the next step, and
// `clearest` shows the simplest failing interleaving.
test.for(["stoppedAtFirstViolation", ...nightly("undecided")] as const)(
  'the report of the incomplete search "%s" shows no interleaving count or prediction at any step',
  async (name) => {
    await open(sampleResults[name]);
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
  const race = buildDecidedRace({
    names: ["ana", "ben"],
    steps: 26,
    overlapOutcome: { broken: [0], ends: ["ok", "ok"] },
  });
  await open(race);
  await press("clearest");
  expect(await readPart("fact")).toBe("BROKEN in 495918532948102 of 495918532948104 interleavings");
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await press("undo");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    const isLastStepVisible = await page.locator(".turn.now").evaluate((step) => {
      const [box, board] = [step, step.parentElement].map((element) =>
        element?.getBoundingClientRect(),
      );
      return (
        box &&
        board &&
        box.width > 80 &&
        box.right <= board.right + 1 &&
        box.bottom <= board.bottom + 1
      );
    });
    expect(isLastStepVisible).toBe(true);
  }
  expect(await readPart("step")).toContain(race.statements[0]?.text);
  expect(await readPart("step")).toMatch(/\$2 \(varies\)/);
  await open(sampleResults.broken);
  expect(await listViolationsInBothSchemes(page)).toEqual([]);
});

test("the report of a race of five calls has a lane for each", async () => {
  await open(buildDecidedRace({ names: ["a", "b", "c", "d", "e"], steps: 1 }));
  const getTops = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) => all.map((element) => element.getBoundingClientRect().top));
  expect(await getTops(".turn:first-child .lane")).toHaveLength(5);
  expect(await getTops(".turn:first-child .lane")).toEqual(await getTops(".go"));
});

test("hostile text in titles, names, SQL and values stays text", async () => {
  const injectedText = `</script></title></pre><!--<script>\u2028<img src=x onerror=alert(1)>&lt;"$&'`;
  const overlapOutcome = { broken: [0], ends: ["ok", injectedText] };
  await open(
    buildDecidedRace({ names: [injectedText, "ben"], steps: 2, overlapOutcome, injectedText }),
  );
  await press("clearest");
  expect(await page.locator("img").count()).toBe(0);
  expect(await page.locator("script").count()).toBe(2);
  const selectors = [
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
  for (const selector of selectors) {
    expect(await page.locator(selector).first().textContent(), selector).toContain(injectedText);
  }
});

test("the report's content security policy blocks an injected script", async () => {
  await open(sampleResults.passing);
  await expect(page.addScriptTag({ content: "document.title = 'ran'" })).rejects.toThrow();
  await expect.poll(() => pageErrors.join()).toMatch(/Content Security Policy/);
  pageErrors.length = 0;
});

test("without JavaScript, the page has the verdict, rules, notes and failing trace", async () => {
  const tab = await site.browser.newPage({ javaScriptEnabled: false });
  await open(sampleResults.stoppedAtFirstViolation, { tab });
  const summary = await tab.locator(".summary").textContent();
  expect(summary).toContain("BROKEN, not counted: stopped at the first violation");
  expect(summary).toContain("select sold <= 1 from shop_ticket");
  expect(summary).toContain("A poller was not raced.");
  expect(await tab.locator("pre").last().textContent()).toMatch(
    /The simplest interleaving.*UPDATE 1/s,
  );
});
