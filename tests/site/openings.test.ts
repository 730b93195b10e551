import { decodeInterleaving } from "@receipts/formats/solver/interleaving.ts";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { builtBytes } from "../support/built-site.ts";
import { openedSite } from "./support/opened-site.ts";
import { ownTab, type Setting, sharedTab } from "./support/shared-tab.ts";

const site = openedSite({ draws: false });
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

/** Pages that open with something to move: the control, and what says the fact beside the title. */
const openings = [
  ["blog/why-the-watermark/", "orders-here input[type=range]", ".lede"],
  ["blog/the-append-only-ledger/", "forgery-steps button.go", ".lede"],
  ["blog/admission-without-locks/", "no-lock input", "no-lock .says"],
  ["demos/admission/", "no-lock input", "no-lock .says"],
  ["audit/", "forge-file textarea", ".lede"],
] as const;

describe.each(openings)("%s", (path, control, fact) => {
  test.each(["en", "ja"])(
    "has title, fact and control on a phone's first screen, %s",
    async (it) => {
      const page = await open(`${it}/${path}`, { viewport: { width: 390, height: 844 } });
      for (const part of ["h1", fact, control]) {
        const { y, height } = (await page.locator(part).first().boundingBox()) ?? {
          y: 844,
          height: 1,
        };
        expect(y + height, part).toBeLessThanOrEqual(844);
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    },
  );
});

describe("the orders of the relay", () => {
  const model = builtBytes("artifacts/interleaving/overtaking/interleaving.json").toString();
  const { explored, properties } = decodeInterleaving(model);
  const orders = Number(explored?.interleavings);
  const failing = Number(properties[0]?.interleavings);

  test("are gone through by keyboard, as many as the model has", async () => {
    const page = await open("en/blog/why-the-watermark/");
    expect(await page.locator("h1").textContent()).toContain(
      `${failing} of ${orders} interleavings`,
    );
    const slider = page.locator("orders-here input[type=range]");
    const says = page.locator("orders-here [data-part=says]");
    expect(await says.textContent()).toContain("The correction arrives first.");
    await slider.press("Home");
    await expect.poll(() => says.textContent()).toContain("Correct.");
    expect(await slider.getAttribute("aria-valuetext")).toBe(`interleaving 1 of ${orders}: passes`);
    const found: string[] = [];
    for (let at = 1; at < orders; at += 1) {
      await slider.press("ArrowRight");
      found.push((await slider.getAttribute("aria-valuetext")) ?? "");
    }
    expect(found.filter((it) => it.endsWith("fails"))).toHaveLength(failing);
    await page.locator("orders-here input[type=radio]:checked").press("ArrowLeft");
    await expect.poll(() => says.textContent()).toContain("An event is lost.");
    expect(await page.locator("orders-here .wrong").textContent()).toContain("never read");
  });

  test("stand finished without scripts, at the one that fails", async () => {
    const page = await open("ja/blog/why-the-watermark/", { javaScriptEnabled: false });
    expect(await page.locator("orders-here .wrong").isVisible()).toBe(true);
    expect(await page.locator("orders-here input").first().isVisible()).toBe(false);
  });
});

describe("the forgeries", () => {
  test("are tried by keyboard, and each shows what was printed", async () => {
    const page = await open("en/blog/the-append-only-ledger/");
    const go = page.locator("forgery-steps button.go");
    const said = page.locator("forgery-steps .held samp:visible");
    const lines: string[] = [];
    for (let at = 0; at < 6; at += 1) {
      await go.press("Enter");
      lines.push((await said.count()) === 0 ? "" : ((await said.textContent()) ?? ""));
    }
    expect(lines).toEqual([
      expect.stringContaining("permission denied"),
      expect.stringContaining("UPDATE is refused"),
      expect.stringContaining("instead of 0"),
      expect.stringContaining("breaks at journal"),
      "",
      expect.stringContaining("was anchored as"),
    ]);
    await go.press("Enter");
    const price = page.locator("correct-bill input");
    expect(await price.evaluate((it) => it === document.activeElement)).toBe(true);
    const before = await page.locator("correct-bill tfoot").textContent();
    await price.press("ArrowRight");
    await expect.poll(() => page.locator("correct-bill tfoot").textContent()).not.toBe(before);
  });

  test("stand finished without scripts, with everything that was printed", async () => {
    const page = await open("en/blog/the-append-only-ledger/", { javaScriptEnabled: false });
    expect(await page.locator("forgery-steps samp:visible").count()).toBe(5);
    expect(await page.locator("forgery-steps button:visible").count()).toBe(0);
  });
});

test("an amount is moved by keyboard, and a refused transfer is forced in", async () => {
  const page = await open("en/demos/admission/");
  const says = page.locator("no-lock [data-part=says]");
  expect(await says.textContent()).toContain("5 of 8 need no lock.");
  const force = page.locator('no-lock [data-force="t4"]');
  await force.press("Enter");
  await expect.poll(() => says.textContent()).toMatch(/^A is at −\d+\./);
  expect(await force.evaluate((it) => it === document.activeElement)).toBe(true);
  const amount = page.locator('no-lock input[data-id="t4"]');
  await amount.press("ArrowLeft");
  await amount.press("ArrowLeft");
  await expect.poll(() => says.textContent()).toContain("6 of 8 need no lock.");
});

/** Addresses of chapters that pages had before, which others may have linked. */
const before = {
  "en/blog/why-the-watermark/": [
    "a-table-that-others-read",
    "the-event-that-nobody-delivered",
    "below-the-watermark",
    "the-correction-that-came-first",
    "wait-first",
    "what-this-does-not-show",
  ],
  "ja/blog/why-the-watermark/": [
    "ほかの誰かが読む表",
    "誰も届けなかった出来事",
    "ウォーターマークより下",
    "先に着いた訂正",
    "待つなら先に",
    "ここでは示せないこと",
  ],
  "en/blog/the-append-only-ledger/": [
    "a-number-nobody-writes",
    "three-guards-for-zero",
    "corrections-come-in-pairs",
    "a-yen-has-no-cents",
    "letting-go-is-not-paying",
    "first-the-lock-then-everything-else",
    "breaking-it",
    "throwing-the-balances-away",
    "nobody-writes-the-balance",
    "three-guards-keep-the-sum-at-zero",
    "the-lock-comes-before-the-id",
    "what-this-does-not-show",
  ],
  "ja/blog/the-append-only-ledger/": [
    "誰も書かない数字",
    "ゼロを守る三つの番人",
    "訂正は二つ一組",
    "円に銭はない",
    "許すことは払うことではない",
    "まずロックほかはそのあと",
    "壊してみる",
    "残高を捨てる",
    "ここでは示せないこと",
  ],
  "en/blog/admission-without-locks/": [
    "waiting-in-case",
    "the-worst-that-can-happen",
    "a-refusal-is-an-answer-too",
    "when-a-rule-is-no-limit",
    "the-handlers-have-the-last-word",
    "adding-it-up-yourself",
    "what-it-costs",
  ],
  "ja/blog/admission-without-locks/": [
    "念のために待つ",
    "起こりうる最悪",
    "断ることも答えのうち",
    "限度では書けない規則",
    "最後に決めるのはハンドラー",
    "自分で検算する",
    "いくらかかるか",
  ],
  "en/demos/admission/": ["what-is-asked", "run-it-here", "the-batch-and-its-verdicts"],
  "en/demos/races/": ["both-doctors-go-home", "a-deposit-disappears", "what-counts-as-an-order"],
  "en/demos/interleavings/": ["mended-in-one-step", "three-withdrawals-were-not-tried"],
  "en/audit/": ["here", "runs", "since", "elsewhere", "proof"],
};

test.each(Object.entries(before))("%s keeps the places that others link", (path, places) => {
  const html = builtBytes(`${path}index.html`).toString();
  expect(places.filter((it) => !html.includes(` id="${it}"`))).toEqual([]);
});

test("no policy was violated, and no script failed", () => {
  expect(complaints).toEqual([]);
});
