import type { CDPSession, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { objectionsInBothColours } from "../../scripts/pages/axe.ts";
import type { MadePage } from "../../scripts/pages/made-pages.ts";
import { base, lastingPages } from "../support/built-site.ts";
import { openedSite } from "./support/opened-site.ts";
import { ownTab, resizePage, sharedTab } from "./support/shared-tab.ts";

// One page of each kind in each language; every other page is made by the same template.
const kinds = [
  ["both languages", ""],
  ["home", "en/"],
  ["home", "ja/"],
  ["blog", "en/blog/"],
  ["blog", "ja/blog/"],
  ["post", "en/blog/the-append-only-ledger/"],
  ["post", "ja/blog/the-append-only-ledger/"],
  ["post with a slider", "en/blog/why-the-watermark/"],
  ["post with fields", "en/blog/admission-without-locks/"],
  ["demos", "en/demos/"],
  ["demos", "ja/demos/"],
  ["demo", "en/demos/admission/"],
  ["demo", "ja/demos/admission/"],
  ["run", "en/runs/admission/escrow/"],
  ["run", "ja/runs/ledger/rebuild/"],
  ["audit", "en/audit/"],
  ["audit", "ja/audit/"],
  ["bench", "en/bench/"],
  ["bench", "ja/bench/"],
  ["source", "en/sources/content/demos/admission/ledger.bosatsu/"],
  ["source", "ja/sources/content/demos/admission/ledger.bosatsu/"],
  ["quick start", "ja/docs/race/"],
  ["untranslated guide", "ja/docs/evenly/commands/"],
  ["generated reference", "en/docs/reference/receipts/"],
  ["library", "en/library/"],
  ["package", "ja/library/bosatsu/predef/"],
  ["missing", "en/nowhere/"],
] as const;

const site = openedSite();
const undrawn = openedSite({ draws: false });
const freshTab = sharedTab(site);

describe("axe", () => {
  let page: Page;
  beforeAll(async () => {
    const context = await undrawn.browser.newContext({ reducedMotion: "reduce" });
    page = await context.newPage();
  });
  afterAll(() => page.context().close());

  test.each(kinds)("objects to nothing on %s /%s, in either colours", async (_, path) => {
    await page.goto(undrawn.address(path));
    expect(await objectionsInBothColours(page)).toEqual([]);
  });

  test("objects to planted faults, also to one in dark colours alone", async () => {
    await page.goto(undrawn.address("en/nowhere/"));
    await page.locator("h1").evaluate((title) => {
      title.style.color = "#222";
      title.after(document.createElement("button"));
    });
    expect(await objectionsInBothColours(page, { within: ["main"] })).toEqual([
      "button-name: <button></button>",
      expect.stringMatching(/^dark: color-contrast: <h1/),
    ]);
  });

  test("objects to each text that is hard to read, among others like it that are not", async () => {
    await page.goto(undrawn.address("en/nowhere/"));
    await page.locator("main").evaluate((main) => {
      const add = (id: string, style: string, to: Element = main) => {
        const part = to.appendChild(document.createElement("div"));
        part.id = id;
        part.textContent = "some words";
        part.style.cssText = style;
        return part;
      };
      const grey = "background: light-dark(#333, #ccc);";
      add("large", "color: light-dark(#888, #777); font-size: 2rem");
      add("small", "color: light-dark(#888, #777)");
      add("fine", "");
      add("faded", "opacity: 0.3");
      add("inside", "", add("ground", `${grey} color: var(--paper)`)).style.color = "var(--ink)";
      add("below", `${grey} color: var(--paper); height: 4rem`);
      add("above", "position: relative; top: -2rem");
      const box = `${grey} color: light-dark(#eee, #222); height: 2rem; margin-bottom: 3rem;`;
      add("outside", "position: relative; top: 2.5rem", add("box", box));
      add("left", "visibility: visible", add("hidden", `${box} visibility: hidden`));
      add("veiled", "background: light-dark(rgb(0 0 0 / 0.7), rgb(255 255 255 / 0.7))");
      add("under", `${grey} color: var(--paper); display: inline; padding: 0 60% 4rem 0`);
      const scrolling = add("scrolling", "position: relative; height: 4rem; overflow: auto");
      scrolling.tabIndex = 0;
      scrolling.textContent = "";
      add("scrolled", "margin-top: 6rem", scrolling);
      const sentence = add("sentence", "");
      sentence.insertAdjacentHTML(
        "beforeend",
        ' and <a href="/">a</a> or <a id="bare" href="/">b</a>',
      );
      sentence.querySelector<HTMLElement>("#bare")?.style.setProperty("text-decoration", "none");
    });
    const found = await objectionsInBothColours(page, { within: ["main"] });
    const texts = ["small", "faded", "inside", "above", "outside", "left", "veiled", "scrolled"];
    const ids = [texts, ["bare"]];
    expect(found.map((it) => it.match(/(?<=id=")\w+/g))).toEqual([...ids, ...ids]);
  });
});

/** Returns by how many pixels a page is wider than a window of this width. */
async function excessAt(session: CDPSession, width: number): Promise<number> {
  await resizePage(session, { width, height: 800 });
  const { result } = await session.send("Runtime.evaluate", {
    expression: `for (const it of document.querySelectorAll("details")) it.open = true;
      [document.documentElement.scrollWidth, document.documentElement.offsetWidth]`,
    returnByValue: true,
  });
  const [needed, laidOut] = result.value;
  expect(laidOut).toBe(width);
  return needed - width;
}

/**
 * Every page except redirects. Source pages and documentation each come from one template, so only a few of them
 * are visited. So do run pages: every seventh is visited, and all of them nightly.
 */
function visited(): readonly MadePage[] {
  const isSample = process.env["TEST_WITHOUT_NIGHTLY"] === "1";
  return lastingPages().filter(({ address }, at) => {
    const path = address.slice(base.length);
    if (isSample && /^\w+\/runs\/./.test(path)) return at % 7 === 0;
    if (/^\w+\/docs\//.test(path)) return kinds.some(([, kind]) => kind === path);
    return !path.includes("/sources/") || path.startsWith("ja/sources/content/demos/admission/");
  });
}

const widths = [1280, 390, 320];

describe("every page", () => {
  const complaints: string[] = [];
  /** Pages that a reader has to scroll sideways, by the width of the window. */
  const wide = new Map(widths.map((width) => [width, [] as string[]]));

  // Each page is loaded once; the window is narrowed and widened on it.
  beforeAll(async () => {
    const context = await undrawn.browser.newContext({ viewport: null });
    // Nothing is drawn: where everything lies is asked, not how it looks.
    await context.addInitScript(() => {
      const unseen = new CSSStyleSheet();
      unseen.replaceSync(":root { display: none }");
      document.adoptedStyleSheets = [unseen];
      // Most of the site is files in boxes. The inside of one that scrolls, and whose width does not depend on
      // what it holds, cannot widen the page, and is not laid out.
      addEventListener("DOMContentLoaded", () => {
        const closed = [...document.querySelectorAll<HTMLElement>(".tree, pre")].filter((box) => {
          const { contain, overflowX } = getComputedStyle(box);
          return contain === "inline-size" && overflowX === "auto";
        });
        for (const box of closed) box.style.contentVisibility = "hidden";
        // Folded parts count too: a reader opens them.
        for (const it of document.querySelectorAll("details")) it.open = true;
        unseen.replaceSync(":root { visibility: hidden }");
      });
    });
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(`${page.url()}: ${message.text()}`);
    });
    page.on("pageerror", (error) => complaints.push(`${page.url()}: ${error.message}`));
    page.on("request", (request) => {
      if (!request.url().startsWith(undrawn.origin)) complaints.push(`asks for ${request.url()}`);
    });
    for (const [at, { address: path }] of visited().entries()) {
      await page.goto(undrawn.origin + path);
      // Each page begins at the width at which the one before ended.
      for (const width of at % 2 === 0 ? widths : widths.toReversed()) {
        const excess = await excessAt(session, width);
        if (excess > 0) wide.get(width)?.push(`${path} by ${excess}`);
      }
    }
    await context.close();
  });

  test("loads without an error, a refusal by its policy, or a request elsewhere", () => {
    expect(complaints).toEqual([]);
  });

  test.each(widths)("fits %i pixels without sideways scrolling", (width) => {
    expect(wide.get(width)).toEqual([]);
  });

  test("a page that is too wide in a folded part is found, at the widths that it does not fit", async () => {
    const page = await undrawn.browser.newPage({ viewport: null });
    await page.setContent(
      '<!doctype html><body style="margin: 0"><details><p style="width: 400px">wide',
    );
    const session = await page.context().newCDPSession(page);
    const found: number[] = [];
    for (const width of widths) found.push(await excessAt(session, width));
    expect(found).toEqual([0, 10, 80]);
    await page.close();
  });

  test("reads whole without JavaScript", async () => {
    const page = await ownTab(site, { javaScriptEnabled: false });
    await page.goto(site.address("en/demos/admission/"));
    for (const rule of ["non-negative", "credit-cap", "d-stays-even"]) {
      const reason = page.locator(".verdicts .why b", { hasText: rule });
      expect(await reason.first().isVisible(), rule).toBe(true);
    }
    expect(await page.locator("svg.band-picture").first().isVisible()).toBe(true);
    expect(await page.locator("rerun-here").first().isVisible()).toBe(false);
    expect(await page.locator("button").count()).toBeGreaterThan(0);
    expect(await page.locator("button:visible").count()).toBe(0);
    await page.goto(site.address("en/runs/admission/escrow/"));
    expect(await page.getByText("yichus.admission/1").first().isVisible()).toBe(true);
  });
});

test.for([
  ["en", "Sandbox", /Node’s permission model/],
  ["ja", "サンドボックス", /Nodeのパーミッションモデル/],
] as const)("a run's page in %s names its sandbox", async ([language, term, sandbox]) => {
  const page = await freshTab();
  await page.goto(site.address(`${language}/runs/admission/escrow/`));
  expect(await page.locator(`dt:text-is("${term}") + dd`).textContent()).toMatch(sandbox);
});

test.for([
  ["en", "Permission"],
  ["ja", "権限"],
] as const)(
  "a run's page in %s names the permission to start processes",
  async ([language, term]) => {
    const page = await freshTab();
    const permission = page.locator(`dt:text-is("${term}") + dd code`);
    await page.goto(site.address(`${language}/runs/race/shop/last-ticket/`));
    expect(await permission.allTextContents()).toEqual(["child-processes"]);
    await page.goto(site.address(`${language}/runs/race/last-ticket/`));
    expect(await permission.count()).toBe(0);
  },
);

describe("the theme", () => {
  test("follows the system until a reader chooses, and keeps the choice", async () => {
    const page = await freshTab({ colorScheme: "dark" });
    const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await page.goto(site.address("en/"));
    const dark = await paper();
    await page.locator("button.theme").click();
    const light = await paper();
    expect(light).not.toBe(dark);
    await page.goto(site.address("ja/"));
    expect(await paper()).toBe(light);
    await page.locator("button.theme").click();
    expect(await paper()).toBe(dark);
  });
});

describe("a figure", () => {
  test("shows the line that says it, by keyboard, and gives the focus back", async () => {
    const page = await freshTab();
    await page.goto(site.address("en/blog/why-the-watermark/"));
    const figure = page.locator("article > p a.figure").first();
    const shown = await figure.textContent();
    await figure.press("Enter");
    const line = page.getByRole("dialog");
    await line.waitFor({ state: "visible" });
    expect(await line.locator("mark").textContent()).toBe(shown);
    expect(await line.locator("samp").textContent()).toMatch(/^VIOLATED .* of \d+\)$/);
    await page.keyboard.press("Escape");
    await line.waitFor({ state: "detached" });
    expect(await figure.evaluate((it) => it === document.activeElement)).toBe(true);
    await figure.click();
    await line.getByRole("link").click();
    const place = page.locator(":target").first();
    await place.waitFor({ state: "visible" });
    expect(await place.textContent()).toContain(shown);
  });

  test("leads to that line without scripts", async () => {
    const page = await ownTab(site, { javaScriptEnabled: false });
    await page.goto(site.address("en/blog/why-the-watermark/"));
    const figure = page.locator("article > p a.figure").first();
    const shown = await figure.textContent();
    await figure.click();
    const line = page.locator("li:target mark");
    await line.waitFor({ state: "visible" });
    expect(await line.textContent()).toBe(shown);
  });
});

describe("a place in a file", () => {
  test("that a program printed leads to its line, and the file can be copied as it is", async () => {
    const page = await freshTab();
    await page.goto(site.address("en/runs/admission/drift/"));
    const place = page.locator("pre.typed a[href*='/sources/']").first();
    const [, name = "", line = ""] =
      /([\w./-]+):(\d+):\d+/.exec((await place.textContent()) ?? "") ?? [];
    await place.click();
    const target = page.locator(":target");
    await target.waitFor({ state: "visible" });
    expect(await target.getAttribute("id")).toBe(`L${line}`);

    // The line is visible before the page's scripts have run.
    await page.waitForLoadState();
    await page.locator("copy-file button").press("Enter");
    await page.getByText("Copied.").waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    const raw = page.locator("a[href*='/sources/'][aria-label^='raw']");
    expect(await raw.getAttribute("href")).toContain(name);
    const served = await page.request.get(
      new URL((await raw.getAttribute("href")) ?? "", page.url()).href,
    );
    expect(copied).toBe(await served.text());
  });
});
