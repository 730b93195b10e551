import { describe, expect, test } from "vitest";
import { finderOf } from "../../site/search/search.ts";
import { builtBytes } from "../support/built-site.ts";
import { openedSite } from "./support/opened-site.ts";

const ledger = "blog/the-append-only-ledger/";
const admission = "blog/admission-without-locks/";
const watermark = "blog/why-the-watermark/";

/** What somebody may type, and where they should be led. */
const english: readonly [string, string][] = [
  ["advisory lock", `${ledger}#the-outbox-is-read-below-a-watermark`],
  ["need no lock", admission],
  ["soundness rules", "demos/admission/#soundness-rules"],
  ["corrections", `${ledger}#a-correction-is-a-reversal-plus-a-new-journal`],
  ["deferred constraint trigger", `${ledger}#three-layers-enforce-the-zero-sum`],
  ["handlers", `${admission}#the-spec-is-checked-against-the-code`],
  ["kuwaiti dinar", `${ledger}#amounts-are-integers-of-minor-units`],
  ["largest remainder", `${ledger}#amounts-are-integers-of-minor-units`],
  ["letting go", `${ledger}#a-write-off-is-not-a-payment`],
  ["lost update", "demos/interleavings/#two-people-withdraw-and-one-withdrawal-is-lost"],
  ["rebuild balances", "demos/ledger-live/#a-rebuild-repairs-balances-and-nothing-else"],
  ["refusal answer", `${admission}#a-deferral-says-what-would-fit`],
  ["snapshot functions", `${watermark}#the-usual-fix-read-only-what-cant-change-any-more`],
  ["superuser", `${ledger}#three-layers-enforce-the-zero-sum`],
  ["TigerBeetle", `${admission}#safety-in-every-order-costs-some-transfers`],
  ["wattermark", `${watermark}#the-usual-fix-read-only-what-cant-change-any-more`],
  ["verify clean ledger", "runs/ledger/verify-clean/"],
  ["wait first", `${watermark}#take-the-lock-before-the-id`],
  ["why the watermark", watermark],
  ["yen", ledger],
];

const japanese: readonly [string, string][] = [
  ["TigerBeetle", `${admission}#どの順序でも安全にすると実行できる件数が減ります`],
  ["ウォーターマークより下", `${watermark}#よくある対策もう変わらない行だけを読みます`],
  ["チェックサム", "audit/#elsewhere"],
  ["ハンドラー", `${admission}#ハンドラーを実行して仕様と比較します`],
  ["先に着いた訂正", `${watermark}#後から行う訂正のidが小さいことがあります`],
  ["円", ledger],
  ["勧告的ロック", "notes/how-the-ledger-works/#ロックはidより先に取ります"],
  ["待つなら先に", `${watermark}#idより先にロックを取ります`],
  ["断ることも", `${admission}#見送るときはいくらなら実行できるかを示します`],
  ["最悪", `${admission}#すべての順序ではなく1つの瞬間だけを調べます`],
  ["検算", `${admission}#別のプログラムで検算します`],
  ["残高を捨てる", `${ledger}#残高を削除して再構築します`],
  ["番人", "notes/how-the-ledger-works/#権限とトリガー"],
  ["端数", `${ledger}#金額は最小通貨単位の整数です`],
  ["許すこと", `${ledger}#貸倒れは支払いではありません`],
  ["訂正は二つ", `${ledger}#訂正するときは打ち消しと新しい仕訳を追記します`],
  ["遅延制約トリガー", `${ledger}#合計がゼロであることを3か所で検査します`],
  ["まずロック", `${ledger}#アウトボックスはウォーターマークより下だけを読みます`],
  ["台帳", "demos/break-it/#台帳"],
  ["冪等", `${ledger}#冪等キーはidと版から導出します`],
  ["べきとう", `${ledger}#冪等キーはidと版から導出します`],
  ["テーブル", `${ledger}#残高は複式簿記の明細の投影です`],
  ["飛ばされる出来事", `${watermark}#小さい番号の行があとから現れることがあります`],
];

describe.each([
  ["en", english],
  ["ja", japanese],
] as const)("in %s", (language, known) => {
  const find = finderOf(JSON.parse(builtBytes(`${language}/search.json`).toString()));

  test.each(known)("%s", (query, first) => {
    const found = find(query).map(({ address }) => address);
    expect(found[0], found.join("\n")).toBe(first);
  });
});

describe("the page", () => {
  const site = openedSite();

  test("finds while one types, by keyboard, and shows what was typed as text only", async () => {
    const page = await site.browser.newPage();
    const faults: string[] = [];
    page.on("pageerror", ({ message }) => faults.push(message));
    page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
    await page.goto(site.address("en/search/?q=<img src=x onerror=alert(1)>"));
    await page.locator(".search-status", { hasText: /\S/ }).waitFor();
    expect(await page.locator("main img").count()).toBe(0);
    await page.locator("#query").fill("wait first");
    await page.keyboard.press("Tab");
    await page.locator(".search-results a").first().waitFor();
    await page.keyboard.press("Enter");
    await page.waitForURL(/why-the-watermark\/#take-the-lock-before-the-id$/);
    await page.goBack();
    expect(await page.locator("#query").inputValue()).toBe("wait first");
    expect(faults).toEqual([]);
    await page.close();
  });
});
