import type { CDPSession, Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import type { BuiltPage } from "../../integrations/astro/integration/built-pages.ts";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { base, listContentPages, readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab, resizePage } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// One page of each kind. Every other page uses one of the same templates. `audit-page.test.ts` runs axe on the audit.
const samplePages = [
  ["home", "en/"],
  ["blog", "ja/blog/"],
  ["post with puzzles", "en/blog/why-the-watermark/"],
  ["demos", "en/demos/"],
  ["demo", "en/demos/admission/"],
  ["run", "ja/runs/ledger/rebuild/"],
  ["build record", "en/build-record/"],
  ["bench", "ja/bench/"],
  ["source", "ja/sources/content/demos/admission/ledger.bosatsu/"],
  ["quick start", "ja/docs/race/"],
  ["library", "en/library/"],
  ["package", "ja/library/bosatsu/json/"],
  ["missing", "en/nowhere/"],
  ...nightly<readonly [string, string]>(
    ["root", ""],
    ["post", "ja/blog/the-append-only-ledger/"],
    ["audit", "en/audit/"],
    ["package", "ja/library/bosatsu/predef/"],
    ["home", "ja/"],
    ["blog", "en/blog/"],
    ["post", "en/blog/the-append-only-ledger/"],
    ["post with fields", "en/blog/admission-without-locks/"],
    ["demos", "ja/demos/"],
    ["demo", "ja/demos/admission/"],
    ["run", "en/runs/admission/escrow/"],
    ["audit", "ja/audit/"],
    ["bench", "en/bench/"],
    ["source", "en/sources/content/demos/admission/ledger.bosatsu/"],
    ["untranslated page", "ja/docs/reference/receipts/"],
    ["generated reference", "en/docs/reference/receipts/"],
  ),
] as const;

const site = setUpSite();
const unrenderedSite = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
const openUnrenderedTab = createSharedTab(unrenderedSite);

describe("axe", () => {
  let page: Page;
  beforeAll(async () => {
    page = await openUnrenderedTab({ reducedMotion: "reduce" });
  });

  test.each(samplePages)(
    "finds no violation on the %s page /%s, in either colour scheme",
    async (_, path) => {
      await page.goto(unrenderedSite.url(path));
      expect(await listViolationsInBothSchemes(page)).toEqual([]);
    },
  );

  test("reports deliberately added violations, including one that occurs only in dark mode", async () => {
    await page.goto(unrenderedSite.url("en/nowhere/"));
    await page.locator("h1").evaluate((title) => {
      title.style.color = "#222";
      title.after(document.createElement("button"));
    });
    expect(await listViolationsInBothSchemes(page, { within: ["main"] })).toEqual([
      "button-name: <button></button>",
      expect.stringMatching(/^dark: color-contrast: <h1/),
    ]);
  });

  test("reports invisible text, also after an element whose contrast it cannot decide", async () => {
    await page.goto(unrenderedSite.url("en/nowhere/"));
    await page.locator("h1").evaluate((title) => {
      title.style.backgroundImage = "linear-gradient(red, blue)";
      const button = Object.assign(document.createElement("button"), { textContent: "Start" });
      button.style.color = "var(--paper)";
      title.after(button);
    });
    expect(await listViolationsInBothSchemes(page, { within: ["main"] })).toEqual([
      expect.stringMatching(/^color-contrast: <button/),
      expect.stringMatching(/^dark: color-contrast: <button/),
    ]);
  });
});

/** Returns by how many pixels a page is wider than a window of this width. */
async function measureOverflow(session: CDPSession, width: number): Promise<number> {
  await resizePage(session, { width, height: 800 });
  const { result } = await session.send("Runtime.evaluate", {
    expression: `for (const it of document.querySelectorAll("details")) it.open = true;
      [document.documentElement.scrollWidth, document.documentElement.offsetWidth]`,
    returnByValue: true,
  });
  const [contentWidth, layoutWidth] = result.value;
  expect(layoutWidth).toBe(width);
  return contentWidth - width;
}

/**
 * Returns the pages to check: the samples, and a few with other widgets. The nightly run checks all
 * pages except redirects, and except most source pages and documentation, which each come from one template.
 */
function listPagesToVisit(): readonly BuiltPage[] {
  return listContentPages().filter(({ url }) => {
    const path = url.slice(base.length);
    if (samplePages.some(([, sample]) => sample === path)) return true;
    if (!includesNightly) return /^en\/(?:audit|blog\/races|search|accessibility)\//.test(path);
    if (/^\w+\/docs\//.test(path)) return false;
    return !path.includes("/sources/") || path.startsWith("ja/sources/content/demos/admission/");
  });
}

const widths = [1280, 390, 320];

describe("every page", () => {
  const pageErrors: string[] = [];
  /** The pages that scroll horizontally, by window width. */
  const overflowingPages = new Map(widths.map((width) => [width, [] as string[]]));

  // Each page is loaded once, and the window is then resized.
  beforeAll(async () => {
    const context = await unrenderedSite.browser.newContext({ viewport: null });
    // Nothing is painted, because only the layout matters.
    await context.addInitScript(() => {
      const hidingStyles = new CSSStyleSheet();
      hidingStyles.replaceSync(":root { display: none }");
      document.adoptedStyleSheets = [hidingStyles];
      // Most of the site's content is files that are shown in scrolling boxes. If a box's width does not depend on its
      // contents, the contents cannot widen the page, so their layout is skipped.
      addEventListener("DOMContentLoaded", () => {
        const scrollBoxes = [
          ...document.querySelectorAll<HTMLElement>(".receipts-tree, pre"),
        ].filter((box) => {
          const { contain, overflowX } = getComputedStyle(box);
          return contain === "inline-size" && overflowX === "auto";
        });
        for (const box of scrollBoxes) box.style.contentVisibility = "hidden";
        // Collapsed sections count too, because a reader can open them.
        for (const details of document.querySelectorAll("details")) details.open = true;
        hidingStyles.replaceSync(":root { visibility: hidden }");
      });
    });
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    page.on("console", (message) => {
      if (message.type() === "error") pageErrors.push(`${page.url()}: ${message.text()}`);
    });
    page.on("pageerror", (error) => pageErrors.push(`${page.url()}: ${error.message}`));
    page.on("request", (request) => {
      if (!request.url().startsWith(unrenderedSite.origin))
        pageErrors.push(`requests ${request.url()}`);
    });
    const pages = listPagesToVisit();
    expect(pages.length).toBeGreaterThan(samplePages.length);
    for (const [index, { url: path }] of pages.entries()) {
      await page.goto(unrenderedSite.origin + path);
      // Each page starts at the width at which the previous one ended.
      for (const width of index % 2 === 0 ? widths : widths.toReversed()) {
        const excess = await measureOverflow(session, width);
        if (excess > 0) overflowingPages.get(width)?.push(`${path} by ${excess}`);
      }
    }
    await context.close();
  });

  test("loads without an error, a policy violation or a cross-origin request", () => {
    expect(pageErrors).toEqual([]);
  });

  test.each(widths)("fits %i pixels without sideways scrolling", (width) => {
    expect(overflowingPages.get(width)).toEqual([]);
  });

  test("the overflow check detects wide content in a collapsed section, at each width that it exceeds", async () => {
    const page = await unrenderedSite.browser.newPage({ viewport: null });
    await page.setContent(
      '<!doctype html><body style="margin: 0"><details><p style="width: 400px">wide',
    );
    const session = await page.context().newCDPSession(page);
    const overflows: number[] = [];
    for (const width of widths) overflows.push(await measureOverflow(session, width));
    expect(overflows).toEqual([0, 10, 80]);
    await page.close();
  });

  test("shows its results and no buttons without JavaScript", async () => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false });
    await page.goto(site.url("en/demos/admission/"));
    await page.getByText("The verdicts with the parity invariant").click();
    for (const rule of ["non-negative", "credit-cap", "d-stays-even"]) {
      const reason = page.locator(".verdicts .why b", { hasText: rule });
      expect(await reason.first().isVisible(), rule).toBe(true);
    }
    expect(await page.locator(".workbench svg .holder:visible").count()).toBe(2);
    expect(await page.locator(".workbench .tile .mark.deferred:visible").count()).toBe(3);
    expect(await page.locator(".workbench input:visible").count()).toBe(0);
    expect(await page.locator("rerun-here").first().isVisible()).toBe(false);
    expect(await page.locator("button").count()).toBeGreaterThan(0);
    expect(await page.locator("button:visible").count()).toBe(0);
    await page.goto(site.url("en/runs/admission/escrow/"));
    expect(await page.getByText("yichus.admission/1").first().isVisible()).toBe(true);
  });
});

/** Returns the HTML of the definition of this term on a run's page. */
function readRunDetail(language: string, id: string, term: string): string | undefined {
  const html = readSiteFile(`${language}/runs/${id}/index.html`).toString();
  return new RegExp(`<dt[^>]*>${term}</dt>\\s*<dd[^>]*>(.*?)</dd>`, "s").exec(html)?.[1];
}

test.for([
  ["en", "Permission"],
  ["ja", "権限"],
] as const)("a run's page in %s names the permission to start processes", ([language, term]) => {
  const listPermissions = (id: string) =>
    readRunDetail(language, id, term)?.match(/(?<=<code>).*?(?=<\/code>)/g) ?? [];
  expect(listPermissions("race/shop/last-ticket")).toEqual(["child-processes"]);
  expect(listPermissions("race/last-ticket")).toEqual([]);
});

test("the root is the English home page, with a link preview and a link to Japanese", async () => {
  const page = await openFreshTab();
  await page.goto(site.url("en/"));
  const text = await page.locator("main").textContent();
  await page.goto(site.url(""));
  expect(await page.locator("main").textContent()).toBe(text);
  const image = await page.locator("meta[property='og:image']").getAttribute("content");
  expect(image).toMatch(/cards\/en\/home\.png$/);
  await page.getByRole("link", { name: "日本語" }).click();
  await page.waitForURL(site.url("ja/"));
});

describe("the theme", () => {
  test.for(["light", ...nightly("dark")] as const)(
    "changes on the first click on a %s system",
    async (colorScheme) => {
      const page = await openFreshTab({ colorScheme });
      const getBackground = () =>
        page.evaluate(() => getComputedStyle(document.body).backgroundColor);
      await page.goto(site.url("en/blog/"));
      const before = await getBackground();
      await page.locator("button.theme").click();
      expect(await getBackground()).not.toBe(before);
    },
  );

  test("follows the system until a reader chooses, and keeps the choice", async () => {
    const page = await openFreshTab({ colorScheme: "dark" });
    const getBackground = () =>
      page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await page.goto(site.url("en/"));
    const dark = await getBackground();
    await page.locator("button.theme").click();
    const light = await getBackground();
    expect(light).not.toBe(dark);
    await page.goto(site.url("ja/"));
    expect(await getBackground()).toBe(light);
    await page.locator("button.theme").click();
    expect(await getBackground()).toBe(dark);
  });
});

test.for(["en", "ja"])("in %s, the header's links fit on one line of a phone", async (language) => {
  const page = await openFreshTab({ viewport: { width: 390, height: 844 } });
  await page.goto(site.url(`${language}/blog/`));
  const nav = page.locator(".site-header nav");
  const [row, link] = [await nav.boundingBox(), await nav.locator("a").first().boundingBox()];
  expect(row?.height).toBeLessThan(1.5 * Number(link?.height));
});

// The site's name is wider in the fallback font, which a page shows until its own has loaded.
test.for([
  ["en", "with"],
  ["en", "without"],
  ["ja", "with"],
  ["ja", "without"],
])(
  "in %s, the whole header fits on one line of a desktop, %s the site's fonts",
  async ([language, fonts]) => {
    const page = await openIsolatedTab(site, { viewport: { width: 1280, height: 800 } });
    if (fonts === "without") await page.route("**/*.woff2", (route) => route.abort());
    await page.goto(site.url(`${language}/blog/`));
    await page.evaluate(() => Promise.allSettled([...document.fonts].map((font) => font.load())));
    const tally = await page.locator(".site-header .tally").boundingBox();
    const nav = await page.locator(".site-header nav").boundingBox();
    expect(nav?.y).toBeLessThan(Number(tally?.y) + Number(tally?.height) / 2);
  },
);

describe("a figure in a post", () => {
  test("opens a dialog with its output line by keyboard, and gets the focus back on Escape", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/blog/why-the-watermark/"));
    const figure = page.locator("article > p a.receipts-figure").first();
    const figureText = await figure.textContent();
    await figure.press("Enter");
    const line = page.getByRole("dialog");
    await line.waitFor({ state: "visible" });
    expect(await line.locator("mark").textContent()).toBe(figureText);
    expect(await line.locator("samp").textContent()).toMatch(/BROKEN in \d+ of \d+ interleavings$/);
    await page.keyboard.press("Escape");
    await line.waitFor({ state: "detached" });
    expect(await figure.evaluate((element) => element === document.activeElement)).toBe(true);
    await figure.click();
    const rawUrl = await line.getByRole("link", { name: "Raw stdout.txt" }).getAttribute("href");
    const raw = await page.request.get(new URL(rawUrl ?? "", page.url()).href);
    expect(await raw.text()).toContain(await line.locator("samp").textContent());
    await line.getByRole("link", { name: "Run details" }).click();
    const link = page.locator(":target").first();
    await link.waitFor({ state: "visible" });
    expect(await link.textContent()).toContain(figureText);
  });

  test("says when its recording was made, and links to the measurement and the raw files", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/blog/admission-without-locks/"));
    await page.locator("a[data-recorded='from a recorded result']").first().click();
    const panel = page.getByRole("dialog");
    const note = (await panel.locator(".recording").textContent()) ?? "";
    const getHref = (name: string) => panel.getByRole("link", { name }).getAttribute("href");
    expect(await getHref("Measurement details")).toBe(`${base}en/runs/admission/throughput/`);
    expect(await getHref("Raw admission.json")).toBe(
      `${base}artifacts/admission/throughput/bench/results/admission.json`,
    );
    expect(await panel.getByRole("link", { name: "Raw" }).count()).toBe(2);

    // The recording may be current or outdated, and the run's page must agree.
    const runPage = readSiteFile("en/runs/admission/throughput/index.html").toString();
    const [, date] = /Recorded on ([\d-]+)\./.exec(runPage) ?? [];
    const [, count] = /<summary>Inputs that have changed since: (\d+)\./.exec(runPage) ?? [];
    expect(note).toContain(`measured once, on ${date}`);
    expect(note).toContain(count ? `has changed since: ${count} input` : "have not changed since");
  });

  test("links to its output line without JavaScript", async () => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false });
    await page.goto(site.url("en/blog/why-the-watermark/"));
    const figure = page.locator("article > p a.receipts-figure").first();
    const figureText = await figure.textContent();
    await figure.click();
    const line = page.locator("li:target mark");
    await line.waitFor({ state: "visible" });
    expect(await line.textContent()).toBe(figureText);
  });
});

describe("a source location in a program's output", () => {
  test("links to that line of the source page, where the file can be copied verbatim", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/runs/admission/drift/"));
    const link = page.locator("pre.typed a[href*='/sources/']").first();
    const [, name = "", line = ""] =
      /([\w./-]+):(\d+):\d+/.exec((await link.textContent()) ?? "") ?? [];
    await link.click();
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
