import { describe, expect, test } from "vitest";
import { createSearch, type SearchSection } from "../../site/search/search.ts";
import { readSiteFile } from "../support/built-site.ts";
import { nightly } from "../support/nightly.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const ledgerPost = "blog/the-append-only-ledger/";
const admissionPost = "blog/admission-without-locks/";
const watermarkPost = "blog/why-the-watermark/";

/** A query, and the pages that are acceptable as its first result. An anchor is compared only where one is given. */
type SearchCase = readonly [query: string, ...pages: string[]];

const sharedCases: readonly SearchCase[] = [
  ["receipts", "docs/receipts/"],
  ["evenly", "docs/evenly/"],
  ["yichus admit", "docs/admit/"],
  ["Yichus race", "docs/race/"],
  ["yichus interleave", "docs/interleave/"],
  ["evenly limitations", "docs/evenly/limitations/"],
  ["expectNoRace", "docs/race/expect-no-race/"],
  ["csv import", "docs/evenly/import-export/"],
  ["deploy", "docs/deploying/", "docs/receipts/site/"],
  ["pg_snapshot_xmin", watermarkPost, ledgerPost],
  ["複式簿記", ledgerPost],
  ["vitest", "docs/race/expect-no-race/"],
  ["license", "docs/license/"],
  ["outbox", watermarkPost, "notes/outbox-positions/"],
  ["transactional outbox", watermarkPost],
];

const englishCases: readonly SearchCase[] = [
  ...sharedCases,
  ["how to use yichus race", "docs/race/"],
  ["what is evenly?", "docs/evenly/"],
  ["evenly installation", "docs/evenly/#install"],
  ["how do I install evenly", "docs/evenly/#install"],
  ["yichus race with Django", "docs/race/frameworks/"],
  ["yichus admit performance", "docs/admit/performance/"],
  ["evenly why", "docs/reference/evenly/#evenly-why"],
  ["getting started", "docs/#getting-started"],
  [
    "deadlock",
    "docs/race/search/#deadlocks-inside-statements",
    "docs/race/limitations/#missed-deadlocks",
  ],
  ["double-entry", ledgerPost],
  ["settle-up", "docs/evenly/#settle-up"],
  ["install", "docs/install/"],
  ["installation", "docs/install/"],
  ["advisory lock", `${watermarkPost}#take-an-advisory-lock-before-the-id`],
  ["need no lock", admissionPost],
  ["soundness rules", "notes/how-admission-decides/#soundness-rules"],
  ["deferred constraint trigger", `${ledgerPost}#try-to-forge-the-history`],
  ["kuwaiti dinar", `${ledgerPost}#amounts-are-integers-of-minor-units`],
  ["lost update", "blog/races/", "docs/race/limitations/"],
  ["changelog", "docs/changelog/"],
  ["wattermark", watermarkPost],
  ["why the watermark", watermarkPost],
  ["add a post", "docs/adding-content/#adding-a-post"],
  ["add a demo", "docs/adding-content/#adding-a-demo"],
  ["model drift", "notes/how-admission-decides/", "docs/glossary/"],
];

const japaneseCases: readonly SearchCase[] = [
  ...sharedCases,
  ["evenlyのインストール", "docs/evenly/#インストール"],
  ["yichus raceの使い方", "docs/race/"],
  ["evenlyを使うには", "docs/evenly/"],
  ["evenlyのバックアップ", "docs/evenly/backup/"],
  ["はじめに", "docs/#はじめに"],
  ["インストール", "docs/install/"],
  ["デッドロック", "docs/race/search/", "docs/race/limitations/"],
  ["デプロイ", "docs/deploying/"],
  ["競合状態", "docs/race/", "blog/races/"],
  ["ウォーターマークより下", watermarkPost],
  ["チェックサム", "audit/", "docs/receipts/audit/"],
  ["円", ledgerPost],
  ["モデルのずれ", "notes/how-admission-decides/", "docs/glossary/"],
  ["勧告的ロック", watermarkPost, "docs/admit/performance/"],
  [
    "端数",
    `${ledgerPost}#金額は最小通貨単位の整数です`,
    "docs/evenly/everyday-use/#グループと支出",
    "docs/evenly/command-files/#ファイルの変更",
  ],
  ["遅延制約トリガー", `${ledgerPost}#履歴を改ざんしてみます`],
  ["べきとう", "docs/evenly/how-it-works/", ledgerPost],
  ["飛ばされる出来事", watermarkPost, ledgerPost, "docs/evenly/library/", "docs/evenly/events/"],
];

/** A question in English and in Japanese, and a pattern for the addresses of the pages that answer it. */
const questions: readonly (readonly [en: string, ja: string, answer: RegExp])[] = [
  ["how do I record a benchmark", "ベンチマークを記録するには", /receipts\/recorded|a-benchmark/],
  ["how do I add a post", "記事を追加する方法", /adding-content|receipts\/site/],
  [
    "how can I deploy to GitHub Pages",
    "GitHub Pagesにデプロイするにはどうすればいいですか",
    /docs\/deploying|receipts\/site/,
  ],
  ["what is a watermark", "ウォーターマークとは", /why-the-watermark|glossary/],
  ["how do I import from Splitwise", "Splitwiseからインポートしたい", /evenly\/import/],
  ["how do I audit a site", "サイトを監査するには？", /receipts\/audit|^audit\//],
  ["how do I show a chart", "グラフを表示する方法", /receipts\/(markdown|components)|gallery/],
  [
    "why is my transfer deferred",
    "なぜ振替が見送られるのですか",
    /admission-without-locks|how-admission-decides|admit\/limitations|troubleshooting/,
  ],
  ["can I use it with Django", "Djangoで使えますか", /race\/(frameworks|applications)/],
  ["how do I keep my data private", "データを非公開にするには", /receipts\/(publishing|recorded)/],
  ["how do I install it", "インストール方法", /docs\/install/],
  ["what is a lost update", "ロストアップデートとは何ですか", /glossary|race\/results|blog\/races/],
];

test("the index has a race's count, but not the labels of its player", () => {
  const sections: SearchSection[] = JSON.parse(readSiteFile("en/search.json").toString());
  const text = sections.find(({ address }) => address === watermarkPost)?.text;
  expect(text).toContain("interleavings lose an event");
  expect(text).not.toMatch(/adds an event\?|nothing yet|Each click|Select one/);
});

describe.each([
  ["en", englishCases],
  ["ja", japaneseCases],
] as const)("in %s, the first search result", (language, cases) => {
  const find = createSearch(JSON.parse(readSiteFile(`${language}/search.json`).toString()));

  test.for(cases)("for %s is %s", ([query, ...pages]) => {
    const urls = find(query).sections.map(({ address: url }) => url);
    const first = pages[0]?.includes("#") ? urls[0] : urls[0]?.replace(/#.*/, "");
    expect(pages, urls.join("\n")).toContain(first);
  });

  test.for([
    ["evenly setup", "docs/evenly/"],
    ["how to install and use evenly", "docs/evenly/"],
    ["evenly 使用方法", "docs/evenly/"],
    ["evenly why", "docs/evenly/"],
    ["getting started with receipts", "docs/receipts/"],
    ["receiptsの始め方", "docs/receipts/"],
    ["yichus race tutorial", "docs/race/"],
    ["yichus Django", "docs/race/"],
  ] as const)("for %s, or one of the next two, is the quick start %s", ([query, quickStart]) => {
    const addresses = find(query).sections.map(({ address }) => address);
    expect(addresses.slice(0, 3)).toContain(quickStart);
  });

  // An edit to any page moves the ranks a little, so no single question must have its answer first.
  test("answers at least nine of twelve questions, and each answer is among the first five", () => {
    const ranks = questions.map(([en, ja, answer]) => {
      const query = { en, ja }[language];
      return { query, rank: find(query).sections.findIndex(({ address }) => answer.test(address)) };
    });
    const misses = ranks.filter(({ rank }) => rank !== 0);
    expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(3);
    expect(misses.filter(({ rank }) => rank < 0 || rank >= 5)).toEqual([]);
  });
});

test("search omits transcripts, and ranks changelog entries below every manual and article", () => {
  const sections: SearchSection[] = JSON.parse(readSiteFile("en/search.json").toString());
  expect(sections.filter(({ text }) => text.includes("How to get evenly"))).toEqual([]);
  const pages = createSearch(sections)("encoding").sections.map(({ address }) => address);
  const first = pages.findIndex((address) => /^docs\/changelog\/.*#/.test(address));
  expect(first).toBeGreaterThan(0);
  const rest = pages.slice(first);
  expect(rest.filter((address) => !/^(docs\/changelog|runs|sources)\//.test(address))).toEqual([]);
});

describe("the search form", () => {
  const site = setUpSite({ rendersFrames: false });
  const openFreshTab = createSharedTab(site);

  test.for(["/", ...nightly("Control+k", "Meta+k")])(
    "opens in a dialog with %s, names each result's section, and works by keyboard",
    async (key) => {
      const page = await openFreshTab();
      await page.goto(site.url("en/docs/install/"));
      const dialog = page.getByRole("dialog");
      // A slash is text in a field, even if the field is in a shadow tree, as the code editor is.
      await page
        .locator("article p")
        .first()
        .evaluate((host) => {
          host.attachShadow({ mode: "open" }).append(document.createElement("textarea"));
        });
      await page.locator("textarea").press("/");
      expect(await page.locator("textarea").inputValue()).toBe("/");
      await page.locator("textarea").blur();
      await page.keyboard.press(key);
      await page.keyboard.type("when you/upgrade");
      expect(await page.locator("#query").inputValue()).toBe("when you/upgrade");
      const name = /^The project Changelog › [\d.]+ › \w/;
      await dialog.getByRole("link", { name }).first().waitFor();
      await page.keyboard.press("Escape");
      expect(await dialog.count()).toBe(0);
      await page.keyboard.press(key);
      for (const arrow of ["ArrowDown", "ArrowDown", "ArrowUp"]) await page.keyboard.press(arrow);
      expect(await dialog.locator("li:first-child a:focus").count()).toBe(1);
      // Typing returns to the field, where the old query is selected. Enter follows the first result.
      await page.keyboard.type("expectNoRace");
      await page.keyboard.press("Enter");
      await page.waitForURL(/docs\/race\/expect-no-race\/$/);
    },
  );

  test("has the focus after the header's link", async () => {
    const page = await openFreshTab();
    await page.goto(site.url("en/docs/install/"));
    await page.locator("header").getByRole("link", { name: "Search" }).press("Enter");
    await page.locator("main #query:focus").waitFor();
  });

  test.for(["en", "ja"])(
    "on the error page of an address in %s finds pages in that language",
    async (language) => {
      const page = await openFreshTab();
      await page.goto(site.url(`${language}/no-such-page/?q=evenly`));
      const link = page.locator(".search-results a").first();
      expect(await link.evaluate((it: HTMLAnchorElement) => it.href)).toBe(
        site.url(`${language}/docs/evenly/`),
      );
    },
  );

  test("searches as the reader types, names dropped words, and shows the query as text only", async () => {
    const page = await openFreshTab();
    const pageErrors: string[] = [];
    page.on("pageerror", ({ message }) => pageErrors.push(message));
    page.on("console", (message) => message.type() === "error" && pageErrors.push(message.text()));
    await page.goto(site.url("en/search/?q=<img src=x onerror=alert(1)>"));
    await page.locator(".search-status", { hasText: /\S/ }).waitFor();
    expect(await page.locator("main img").count()).toBe(0);
    await page.locator("#query").fill("expectNoRace zzzz");
    await page.getByText("Left out of the search: “zzzz”.").waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.waitForURL(/docs\/race\/expect-no-race\/$/);
    await page.goBack();
    expect(await page.locator("#query").inputValue()).toBe("expectNoRace zzzz");
    expect(pageErrors).toEqual([]);
  });
});
