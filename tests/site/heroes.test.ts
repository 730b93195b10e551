import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { readSiteFile } from "../support/built-site.ts";
import { nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab, type TabSettings } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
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
 * The pages that open with a hero, an interactive widget at the top. Each entry has the page's path, the selector of
 * the hero's control, and the selector of the element that states the page's main conclusion.
 */
const heroes = [
  ["demos/admission/", ".workbench [name=hotShare]", ".workbench .counts"],
  ["audit/", "forge-file textarea", ".lede"],
] as const;

describe.each(heroes)(
  "the interactive widget at the top of %s",
  (path, controlSelector, conclusionSelector) => {
    test.each(["ja", ...nightly("en")])(
      "shows its title, main conclusion and control on a phone's first screen in %s",
      async (language) => {
        const page = await open(`${language}/${path}`, { viewport: { width: 390, height: 844 } });
        for (const selector of ["h1", conclusionSelector, controlSelector]) {
          const { y, height } = (await page.locator(selector).first().boundingBox()) ?? {
            y: 844,
            height: 1,
          };
          expect(y + height, selector).toBeLessThanOrEqual(844);
        }
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      },
    );
  },
);

test.each(
  ["en", "ja"].flatMap((language) =>
    ["why-the-watermark", "the-append-only-ledger"].map((slug) => `${language}/blog/${slug}/`),
  ),
)("%s has the buttons of its opening figure on a phone's first screen", async (path) => {
  // The browser's own bars take the rest of an 844 px screen.
  const viewport = { width: 390, height: 700 };
  const page = await open(path, { viewport });
  const buttons = page
    .locator("race-here, rebuild-balances")
    .first()
    .locator("button:is(.go, [name]):visible");
  const bottoms = await buttons.evaluateAll((all) =>
    all.map((it) => it.getBoundingClientRect().bottom),
  );
  expect(bottoms).not.toEqual([]);
  expect(Math.max(...bottoms)).toBeLessThanOrEqual(viewport.height);
});

test.each(["ja", "en"])(
  "the outbox article shows the writer's statements and both fixes outside its folds, in %s",
  async (language) => {
    const page = await open(`${language}/blog/why-the-watermark/`);
    expect(await page.locator("article > .excerpt pre").allTextContents()).toEqual([
      expect.stringMatching(/begin;\s*insert into requests .*select edit\(.*commit;/s),
      expect.stringMatching(
        /begin;\s*select pg_advisory_xact_lock\(.*insert into requests .*commit;/s,
      ),
      expect.stringMatching(/plpgsql volatile.*default greatest\(pg_current_xact_id\(\), last_/s),
    ]);
  },
);

test("the recorded load test reorders events only by ID, and only with the locks that the outbox article advises against", () => {
  const load = JSON.parse(readSiteFile("artifacts/race/outbox-load/load.json").toString());
  const reorders = { eightClients: expect.toSatisfy((count: number) => count > 0) };
  expect(load.reordered).toMatchObject([
    { lock: "advisory", twoClients: 0, eightClients: 0 },
    { lock: "for update", twoClients: 0, eightClients: 0 },
    { lock: "update", ...reorders },
    { lock: "for update; update", ...reorders },
  ]);
  for (const row of load.reordered)
    expect(row).toMatchObject({ twoClientsByPosition: 0, eightClientsByPosition: 0 });
});

describe("the ledger article's balances", () => {
  const stored = ["−15,867", "−13,867", "+29,734"];

  test.each(["ja", "en"])(
    "are deleted and rebuilt by keyboard on a phone, in %s",
    async (language) => {
      const viewport = { width: 390, height: 844 };
      const page = await open(`${language}/blog/the-append-only-ledger/`, { viewport });
      const balances = page.locator("rebuild-balances dd");
      const status = page.locator("rebuild-balances [role=status]");
      expect(await balances.allTextContents()).toEqual(stored);
      await page.locator("rebuild-balances [name=delete]").press("Enter");
      expect((await balances.allTextContents()).join()).not.toMatch(/\d/);
      await page.locator("rebuild-balances [name=rebuild]").press("Enter");
      expect(await balances.allTextContents()).toEqual(stored);
      expect(await status.textContent()).toContain("−16,000 + 1,200 − 1,067 = −15,867");
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    },
  );

  test("are computed from the postings", async () => {
    const page = await open("en/blog/the-append-only-ledger/");
    await page
      .locator('rebuild-balances [data-minor="48000"]')
      .evaluate((cell) => cell.setAttribute("data-minor", "48001"));
    await page.locator("rebuild-balances [name=rebuild]").press("Enter");
    expect(await page.locator("rebuild-balances dd").allTextContents()).toEqual(
      stored.with(2, "+29,735"),
    );
  });
});

test("the ledger article's findings show no raw UUID and no problem code", async () => {
  const page = await open("en/blog/the-append-only-ledger/");
  const values = await page.locator(".verification dd").allTextContents();
  expect(values).toContain("its contents do not match its digest");
  expect(values.filter((text) => /[\da-f]{8}-|^payload$/.test(text))).toEqual([]);
});

describe("the widget that demonstrates ledger tampering", () => {
  test("steps through the tampering attempts by keyboard, and shows the output of each", async () => {
    const page = await open("en/blog/the-append-only-ledger/");
    const nextButton = page.locator("forgery-steps button.go");
    const output = page.locator("forgery-steps .held samp:visible");
    const lines: string[] = [];
    for (let index = 0; index < 6; index += 1) {
      await nextButton.press("Enter");
      lines.push((await output.count()) === 0 ? "" : ((await output.textContent()) ?? ""));
    }
    expect(lines).toEqual([
      expect.stringContaining("permission denied"),
      expect.stringContaining("UPDATE is refused"),
      expect.stringContaining("instead of 0"),
      expect.stringContaining("breaks at journal"),
      "",
      expect.stringContaining("was anchored as"),
    ]);
    await nextButton.press("Enter");
    expect(await page.locator("h3:focus").textContent()).toContain("Privileges, a trigger");
    const price = page.locator("correct-bill input");
    const balances = page.locator("correct-bill tfoot text");
    const getLastHeight = async () =>
      Number(await page.locator("correct-bill rect").last().getAttribute("height"));
    const heightBefore = await getLastHeight();
    await price.press("ArrowRight");
    await expect.poll(() => balances.allTextContents()).toEqual(["−15,867", "+133", "−18,867"]);
    expect(await getLastHeight()).toBeGreaterThan(heightBefore);
  });

  test("shows every output and the article's pictures without JavaScript", async () => {
    const page = await open("en/blog/the-append-only-ledger/", { javaScriptEnabled: false });
    expect(await page.locator("forgery-steps samp:visible").count()).toBe(5);
    expect(await page.locator("forgery-steps button:visible").count()).toBe(0);
    const readVisible = (selector: string) => page.locator(`${selector}:visible`).allTextContents();
    // Asha's balance continues from the rebuilt balances through a correction, and then through a payment and a
    // write-off. The last two amounts are the total repaid.
    expect((await readVisible("rebuild-balances dd"))[0]).toBe("−15,867");
    expect((await readVisible(".journal-picture text")).join(" ")).toBe(
      "−15,867 +133 −17,867 −17,867 −867 0 +17,000 +17,000",
    );
    // The evidence for the safeguards, the idempotency keys and parking is folded.
    expect(await readVisible(".attempt .mark")).toEqual([]);
    expect(await page.locator(".fold .attempt .mark").allTextContents()).toEqual([
      ...["rejected", "rejected", "rejected", "rejected", "rejected at COMMIT"],
      ...["done", "done"],
      ...["done", "done", "rejected", "waiting", "parked"],
    ]);
    expect(await readVisible(".verification .has-reason")).toHaveLength(5);
  });
});

test.each(["ja", "en"])(
  "the admission article shows the problem on a phone's first screen, and two withdrawals on the second, in %s",
  async (language) => {
    const viewport = { width: 390, height: 844 };
    const page = await open(`${language}/blog/admission-without-locks/`, { viewport });
    const getBottom = (selector: string) =>
      page
        .locator(selector)
        .first()
        .evaluate((it) => it.getBoundingClientRect().bottom);
    expect(await getBottom("hot-account")).toBeLessThanOrEqual(viewport.height);
    expect(await getBottom("no-lock")).toBeLessThanOrEqual(2 * viewport.height);
    const sizes = await page.locator("no-lock").evaluateAll((figures) =>
      figures.map((figure) => ({
        accounts: figure.querySelectorAll(".only-narrow .name").length,
        transfers: figure.querySelectorAll("input").length,
      })),
    );
    expect(sizes).toEqual([
      { accounts: 1, transfers: 2 },
      { accounts: 1, transfers: 3 },
      { accounts: 4, transfers: 8 },
    ]);
    expect(await page.locator(".contents").count()).toBe(1);
  },
);

test("in the admission article, each figure of one account decides its own amounts", async () => {
  const page = await open("en/blog/admission-without-locks/");
  const [two, three] = [page.locator("no-lock").nth(0), page.locator("no-lock").nth(1)];
  await two.locator('[data-id="w1"]').press("End");
  expect(await two.locator(".says").textContent()).toContain("A could fall 20 below zero");
  expect(await two.locator(".name:visible").allTextContents()).toEqual(["A"]);
  expect(await three.locator(".says").textContent()).toContain("A could fall 10 below zero");
  await three.locator('[data-id="w3"]').fill("70");
  expect(await three.locator(".says").textContent()).toContain("All 3 can commit together.");
});

test.for([0, 1, 2])(
  "in the admission article, Reset undoes every change to escrow figure %d",
  async (index) => {
    const page = await open("en/blog/admission-without-locks/");
    const figure = page.locator("figure:has(no-lock)").nth(index);
    const slider = figure.getByRole("slider").first();
    const readState = async () => [await slider.inputValue(), await figure.ariaSnapshot()];
    const published = await readState();
    await slider.press("End");
    await figure.locator("[data-force]").first().press("Enter");
    expect(await readState()).not.toEqual(published);
    await figure.getByRole("button", { name: "Reset" }).press("Enter");
    expect(await readState()).toEqual(published);
  },
);

test("in the admission article, a deferred transfer can be forced and its amount changed by keyboard", async () => {
  const page = await open("en/blog/admission-without-locks/");
  const status = page.locator(".wide > no-lock [data-part=says]");
  expect(await status.textContent()).toContain("5 of 8 can commit together.");
  const force = page.locator('no-lock [data-force="t4"]');
  await force.press("Enter");
  await expect.poll(() => status.textContent()).toMatch(/^A is at −\d+\./);
  expect(await force.evaluate((element) => element === document.activeElement)).toBe(true);
  const amount = page.locator('no-lock input[data-id="t4"]');
  await amount.press("ArrowLeft");
  await amount.press("ArrowLeft");
  await expect.poll(() => status.textContent()).toContain("6 of 8 can commit together.");
});

test("the pages that open with a widget had no content security policy violation or script error", () => {
  expect(pageErrors).toEqual([]);
});
