import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { encodeFragment } from "../../site/islands/workbench/fragment.ts";
import { presetNames, sampleState } from "../../site/islands/workbench/presets.ts";
import { readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { tabThroughElement } from "./support/keyboard-walk.ts";
import { recordRequests } from "./support/requests.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { expectLegibleInUse } from "./support/widget-in-use.ts";

const site = setUpSite();
const openFreshTab = createSharedTab(site);
let page: Page;
/** Content security policy violations and script errors. */
let pageErrors: string[] = [];

beforeEach(async () => {
  page = await openFreshTab({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
  pageErrors = [];
  page.on("console", (message) => {
    if (message.type() === "error") pageErrors.push(message.text());
  });
  page.on("pageerror", (error) => pageErrors.push(error.message));
});

afterEach(() => {
  expect(pageErrors).toEqual([]);
});

const workbench = () => page.locator("admission-workbench");
const control = (name: string) => workbench().locator(`input[name=${name}]`);
const button = (name: string) => workbench().locator(`button[data-does="${name}"]`);
const results = () => workbench().locator(".results");
const editorContent = () => workbench().locator(".cm-content");

async function openDemo(fragment = "", language = "en"): Promise<void> {
  await page.goto(site.url(`${language}/demos/admission/${fragment}`));
}

/** Waits until the solver has answered the current inputs with this mark, and returns the status text. */
async function waitForStatus(mark: string): Promise<string> {
  const status = page.locator("admission-workbench:not([data-outdated=running]) [role=status]");
  await status.locator(`.mark.${mark}`).waitFor();
  return (await status.textContent()) ?? "";
}

/** Waits for completion, go-to-definition and renaming, which load after the editor opens. */
const waitForLanguageFeatures = () =>
  workbench().locator(".cm-content[aria-autocomplete]").waitFor();

const readText = (selector: string) => workbench().locator(selector).first().textContent();
const openFolds = async () => {
  for (const summary of await workbench().locator("> details > summary:visible").all())
    await summary.press("Enter");
};
const chartRow = (account: string) => workbench().locator(`.only-wide [data-key=${account}]`);

/** Returns the drawn width of an account's band. */
const measureBand = (account: string) =>
  chartRow(account)
    .locator("rect")
    .evaluateAll((parts) => parts.reduce((sum, it) => sum + it.getBoundingClientRect().width, 0));

/** Lists the labels that the chart's edge cuts off, and the ends of bands that have no label. */
const listChartFaults = () =>
  workbench()
    .locator(".chart svg:visible")
    .evaluate((chart) => {
      const { left, right } = chart.getBoundingClientRect();
      const cut = [...chart.querySelectorAll("text")].filter((label) => {
        const box = label.getBoundingClientRect();
        return box.left < left - 1 || box.right > right + 1;
      });
      const described = chart.querySelector("desc")?.textContent.split(". ") ?? [];
      const missing = [...chart.querySelectorAll("[data-key]")].flatMap((row, index) => {
        const labels = [...row.querySelectorAll("text")].map((it) =>
          it.textContent.split(" ").at(-1),
        );
        return (described[index]?.match(/\d+/g) ?? ["any"]).filter((it) => !labels.includes(it));
      });
      return [
        ...cut.map((it) => `cut: ${it.textContent}`),
        ...missing.map((it) => `missing: ${it}`),
      ];
    });

async function expectInWindow(...selectors: readonly string[]): Promise<void> {
  for (const selector of selectors) {
    const box = await workbench().locator(selector).boundingBox();
    expect(box?.y, selector).toBeGreaterThanOrEqual(0);
    expect(Math.floor((box?.y ?? 0) + (box?.height ?? 0)), selector).toBeLessThanOrEqual(
      await page.evaluate(() => innerHeight),
    );
  }
}

describe("the admission workbench", () => {
  test("shows the recorded run until the reader approaches, then reproduces it, and redraws a band when an amount changes", async () => {
    const workerRequests = recordRequests(page, /\/editor\.worker/);
    await openDemo();
    await page.waitForLoadState("networkidle");
    expect(workerRequests).toEqual([]);
    const readPicture = () =>
      workbench().locator(".headline .finding, .chart, .tile, .explanation p").allTextContents();
    const recorded = await readPicture();
    await workbench().hover();
    expect(await waitForStatus("good")).toContain("reproduced");
    expect(await readPicture()).toEqual(recorded);
    await results().getByText("claims hold").waitFor({ state: "attached" });
    const publishedTable = page.locator("article > .scroll .verdicts").first();
    const rows = (table: Locator) => table.locator("tbody tr").allTextContents();
    expect(await rows(results().locator(".verdicts"))).toEqual(await rows(publishedTable));

    expect(await readText(".tiles label:has(:checked)")).toContain("t4 A→C 80 deferred");
    const width = await measureBand("A");
    await control("amount").fill("70");
    expect(await waitForStatus("edited")).toContain("the batch");
    expect(await readText(".tiles label:has(:checked)")).toContain("t4 A→C 70 admitted");
    expect(await measureBand("A")).toBeGreaterThan(width);
    await control("amount").fill("80");
    expect(await waitForStatus("good")).toContain("reproduced");
  });

  test("the hot-account slider moves the bands, a selected deferral highlights the holders of its headroom, and an exhausted search is inconclusive", async () => {
    await openDemo();
    await button("hot").press("Enter");
    await waitForStatus("edited");
    expect(await button("hot").getAttribute("aria-current")).toBe("true");
    await expectInWindow(".presets", ".stage");
    await workbench().locator(".tiles :checked").press("ArrowRight");
    expect(await readText(".explanation p")).toMatch(/^t8 is deferred.* t2, t3, t4, t5 and t6\.$/);
    const holders = workbench().locator(".tile.holder > b");
    expect(await holders.allTextContents()).toEqual(["t2", "t3", "t4", "t5", "t6"]);
    // t24 also pays into D, but it was admitted after t8 was deferred.
    expect(await chartRow("D").locator("rect").count()).toBe(6);
    expect(await workbench().locator(".only-wide .holder").count()).toBe(5);
    expect(await chartRow("D").locator(".holder").count()).toBe(5);

    expect(await measureBand("D")).toBeGreaterThan(0);
    await control("hotShare").press("Home");
    await expect.poll(() => measureBand("D")).toBe(0);
    await control("hotShare").press("End");
    await expect.poll(() => readText(".counts")).toContain("5 admitted, 19 deferred");

    // The search exceeds its bound, which is shown by text, shape and colour.
    await openFolds();
    await control("parity").press("Space");
    await expect.poll(() => readText(".explanation p")).toContain("search bound exhausted: 24");
    await expect.poll(() => readText(".lessons")).toContain("The search bound is exceeded.");
    const mark = workbench().locator(".tile .mark").first();
    expect(await mark.textContent()).toBe("inconclusive");
    const style = await mark.evaluate((element) => [
      getComputedStyle(element, "::before").content,
      getComputedStyle(element).color === getComputedStyle(document.body).color,
    ]);
    expect(style).toEqual([expect.stringContaining("○"), false]);
  });

  test("Parity reproduces its published run, and Credit twice marks the first diverging transfer and its line", async () => {
    await openDemo();
    await button("parity").press("Enter");
    await expect.poll(() => waitForStatus("good")).toContain("admission-parity.json");
    expect(await chartRow("D").textContent()).toContain("t5: no safe order");
    expect(await readText(".lessons")).toContain("To exceed the bound, drag the hot-account share");

    await button("credit-twice").press("Enter");
    expect(await waitForStatus("edited")).toContain("the handlers");
    expect(await readText(".tiles label:has(.mark.bad)")).toContain("t1 A→D 30 diverges");
    expect(await chartRow("D").locator(".drift").textContent()).toBe("t1: 210, not 180");
    expect(await readText(".explanation p")).toContain("t1 (transfer): D should be 180 and is 210");
    await expectInWindow(".presets", ".stage");
    await button("show-line").press("Enter");
    await expect.poll(() => editorContent().evaluate(hasFocusInShadow)).toBe(true);
    expect(await readText(".marked-line")).toContain("accounts.write(now)");
    await expectInWindow(".chart", ".cm-editor", ".editor-verdict");
    // The cursor is at the write, so typed text appears there.
    await page.keyboard.type("§");
    expect(await editorContent().textContent()).toContain("<- §accounts.write");
    await button("reset").press("Enter");
    expect(await waitForStatus("good")).toContain("reproduced");
    expect(await editorContent().textContent()).not.toContain("§");
  });

  test("says that the picture is outdated from the moment of a change until its result, and while an input is invalid", async () => {
    await openDemo();
    const notice = workbench().locator(".outdated:visible");
    // Reads the notice in the same task as the change, before any result can arrive.
    const changeCount = (count: string) =>
      control("count").evaluate((field: HTMLInputElement, value) => {
        field.value = value;
        field.dispatchEvent(new Event("input", { bubbles: true }));
        return document.querySelector(".outdated[data-reason=running]")?.checkVisibility();
      }, count);
    // The first change arrives before the workbench's code has loaded.
    expect(await changeCount("3")).toBe(true);
    await waitForStatus("edited");
    expect(await notice.count()).toBe(0);
    expect(await changeCount("0")).toBe(true);
    await workbench().getByText("operations: enter an integer from 1 to 8190.").waitFor();
    expect(await notice.textContent()).toContain("The current inputs have no result.");
    await changeCount("200");
    await changeCount("101");
    await waitForStatus("edited");
    expect(await notice.count()).toBe(0);
    expect(await readText(".truncation")).toBe("The first 100 of 101 operations:");
    const sums = results().locator(".accounts tbody tr").last().locator("td");
    const [operations, admitted = 0, deferred = 0] = (await sums.allTextContents()).map(Number);
    expect(operations).toBe(admitted + deferred);
    expect(deferred).toBeGreaterThan(0);
  });

  test("Tab reaches every control in order, and the editor shows a batch that was generated while it was closed", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await editorContent().waitFor();
    await button("editor").press("Enter");
    await waitForStatus("good");
    await openFolds();
    await control("count").fill("2");
    await waitForStatus("edited");
    await results().getByText("claims hold").waitFor();
    await button("editor").press("Enter");
    await expect
      .poll(async () => (await editorContent().textContent())?.match(/"id"/g)?.length)
      .toBe(2);
    const { stops, ...rest } = await tabThroughElement(page, "admission-workbench");
    expect(rest).toEqual({
      unreachedControls: [],
      outOfOrderStops: [],
      stopsWithoutVisibleFocus: [],
      canLeaveAndReturn: true,
    });
    const names = [
      "Hot account",
      "Credit twice",
      "hotShare",
      "selected",
      "amount",
      "seed",
      "Download",
    ];
    for (const name of names) expect(stops.join("\n")).toContain(name);
    await expectLegibleInUse(site, ["admission-workbench"]);
  });

  test.for([
    [
      "hot",
      "deferred, 0 inconclusive",
      /^The (\d+) admitted transfers take \1 rounds serially, 1 as a batch\.$/,
    ],
    ["credit-twice", "8 inconclusive", /^model drift After t1, D should be 180 and is 210\.$/],
    ["drop-the-debit", "8 inconclusive", /^model drift After t1, A should be 170 and is 200\.$/],
    ["delete-the-guard", "5 admitted, 3 deferred", /^The guard was not needed\.$/],
  ] as const)(
    "on a phone, the verdict of the preset %s appears near its button, although the editor is open",
    async ([preset, counts, finding]) => {
      page = await openFreshTab({ viewport: { width: 390, height: 664 }, reducedMotion: "reduce" });
      await openDemo();
      await button("editor").press("Enter");
      await editorContent().waitFor();
      await waitForStatus("good");
      await button(preset).evaluate((it) => it.scrollIntoView({ block: "center" }));
      await button(preset).click();
      expect(await waitForStatus("edited")).not.toContain("/keys/");
      await expectInWindow(".presets", ".headline");
      expect(await readText(".headline .counts")).toContain(counts);
      expect(await readText(".headline .finding")).toMatch(finding);
      expect(await readText(".editor-verdict .counts")).toContain(counts);
      expect(await readText(".editor-verdict .finding")).toMatch(finding);
      expect(await readText(".flaws")).toBe("");
    },
  );

  test.for(["en", "ja"])(
    "each preset has a link in the text in %s, which applies it and returns to the workbench",
    async (language) => {
      page = await openFreshTab({ viewport: { width: 390, height: 664 }, reducedMotion: "reduce" });
      await openDemo("", language);
      // The first link is followed before the workbench has loaded, and again after other presets.
      for (const preset of [...presetNames, presetNames[0]]) {
        const name = (await button(preset).textContent()) ?? "";
        await page.getByRole("link", { name, exact: true }).press("Enter");
        await expect.poll(() => button(preset).getAttribute("aria-current")).toBe("true");
        await expectInWindow(".presets", ".headline");
      }
    },
  );

  test("the editor opens at the line of a prepared edit, and deleting the guard changes no verdict", async () => {
    await openDemo();
    await button("drop-the-debit").press("Enter");
    await waitForStatus("edited");
    expect(await chartRow("A").locator(".drift").textContent()).toBe("t1: 200, not 170");
    await button("editor").press("Enter");
    expect(await readText(".marked-line")).toContain("balance_of(now, source))");
    await expectInWindow(".marked-line", ".editor-verdict");
    await button("delete-the-guard").press("Enter");
    expect(await waitForStatus("edited")).toContain("only the input digests differ");
  });

  test("the Spec and Handlers tabs open at their first definition, also if they were left before they were drawn", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await editorContent().waitFor();
    await workbench().evaluate((host) => {
      for (const tab of host.querySelectorAll<HTMLElement>("[role=tab]:not([hidden])")) tab.click();
    });
    const readTopLine = () =>
      workbench()
        .locator(".cm-scroller")
        .evaluate((scroller) => {
          const { top } = scroller.getBoundingClientRect();
          const lines = [...scroller.querySelectorAll(".cm-line")];
          return lines.find((line) => line.getBoundingClientRect().top >= top)?.textContent;
        });
    for (const [tab, start] of [
      ["spec", "def source_of("],
      ["handlers", "# The state that all handlers share."],
    ]) {
      await workbench().locator(`[role=tab][data-tab=${tab}]`).click();
      await expect.poll(readTopLine).toContain(start);
    }
  });

  test("typing over highlighted text replaces it without violating the content security policy", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await workbench().locator("[role=tab][data-tab=handlers]").click();
    await editorContent().getByText("permits").first().waitFor();
    await editorContent().press("Control+a");
    await page.keyboard.insertText("package A\nx = 1");
    await expect
      .poll(() => editorContent().locator(".cm-line").allTextContents())
      .toEqual(["package A", "x = 1"]);
    await waitForStatus("fail");
    const verdict = workbench().locator(".editor-verdict > :visible");
    expect(await verdict.allTextContents()).toEqual(["The current inputs have no result."]);
  });

  test("handlers that are edited by hand run although they leave names unused, and the result says why the guard was not needed", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await workbench().locator("[role=tab][data-tab=handlers]").click();
    await editorContent().getByText("permits").first().waitFor();
    const handlers = readSiteFile("sources/content/demos/admission/ledger_handlers.bosatsu");
    const replaceHandlers = async (from: RegExp, to: string) => {
      await editorContent().press("Control+a");
      await page.keyboard.insertText(handlers.toString().replace(from, to));
    };
    await replaceHandlers(/now\.permits\(request\)/, "True");
    expect(await waitForStatus("edited")).toContain("only the input digests differ");
    expect(await readText(".lessons")).toContain("The guard was not needed.");
    await expectInWindow(".editor-verdict");
    // The unused names are underlined, but not listed as problems.
    await workbench().locator(".cm-lintRange-warning").first().waitFor();
    expect(await readText(".flaws")).toBe("");
    await replaceHandlers(/ +now = .*sub\(amount\).*\n/, "");
    await expect.poll(() => readText(".explanation p")).toContain("A should be 170 and is 200");
    expect(await readText(".lessons")).toBe("");
    await expectInWindow(".editor-verdict");
  });

  test("an admitted transfer never has the colour of a deferred one, even if it holds the headroom", async () => {
    await openDemo();
    const readStyles = (selector: string, property: string) =>
      workbench()
        .locator(selector)
        .evaluateAll(
          (parts, name) => [
            ...new Set(parts.map((it) => getComputedStyle(it).getPropertyValue(name))),
          ],
          property,
        );
    const admitted = await readStyles(".mark.admitted", "color");
    expect(admitted).toHaveLength(1);
    expect(await readStyles("rect.holder", "fill")).toEqual(admitted);
    expect(await readStyles("rect:not(.holder)", "fill")).toHaveLength(1);
    expect(await readStyles(".excess.within", "stroke")).toEqual(
      await readStyles(".mark.deferred", "color"),
    );
  });

  test("after a preset in the text is followed, the URL restores it, and the keyboard continues in the workbench", async () => {
    await openDemo();
    await button("parity").press("Enter");
    await waitForStatus("good");
    await page.getByRole("link", { name: "Credit twice" }).click();
    await expect.poll(() => readText(".tiles")).toContain("diverges");
    await expectInWindow(".presets");
    const focusCount = await workbench().locator(":focus").count();
    const url = page.url();
    page = await openFreshTab();
    await page.goto(url);
    await workbench().hover();
    await workbench().locator("[role=status] .mark").waitFor();
    expect(await readText(".tiles")).toContain("diverges");
    expect(focusCount).toBe(1);
  });

  test("offline, a preset shows its verdict, and says that it was not compared", async () => {
    await openDemo();
    await workbench().hover();
    await results().getByText("claims hold").waitFor({ state: "attached" });
    await page.context().setOffline(true);
    onTestFinished(() => page.context().setOffline(false));
    await button("parity").press("Enter");
    expect(await waitForStatus("unknown")).toContain("was not compared");
    expect(await chartRow("D").textContent()).toContain("t5: no safe order");
    await button("credit-twice").press("Enter");
    expect(await waitForStatus("edited")).toContain("was not compared");
    expect(await readText(".tiles")).toContain("diverges");
    pageErrors = [];
  });

  test("the notice that Reset replaced an edit goes with the next edit", async () => {
    await openDemo();
    await control("amount").fill("70");
    await waitForStatus("edited");
    await button("reset").press("Enter");
    await waitForStatus("good");
    expect(await readText(".widget-notice")).toContain("This replaced your edit");
    await control("amount").fill("60");
    await waitForStatus("edited");
    expect(await workbench().locator(".widget-notice").count()).toBe(0);
  });

  test.for([1280, 390])(
    "at %d pixels, each band has whole labels for its ends at any hot-account share",
    async (width) => {
      page = await openFreshTab({ viewport: { width, height: 800 } });
      await openDemo();
      for (const share of ["30", ...nightly("0", "15", "50", "100")]) {
        await control("hotShare").fill(share);
        await waitForStatus("edited");
        expect(await listChartFaults(), share).toEqual([]);
      }
    },
  );

  test("a distant cap leaves the bands readable", async () => {
    await openDemo();
    const width = await measureBand("A");
    const source = readSiteFile("sources/content/demos/admission/ledger.bosatsu").toString();
    const texts = new Map([["ledger", source.replace("-> Int: 200", "-> Int: 5000")]] as const);
    await openDemo(`#${(await encodeFragment({ ...sampleState, texts })).text}`);
    await waitForStatus("edited");
    expect(await chartRow("D").textContent()).toContain("cap 5000");
    expect(await measureBand("A")).toBeGreaterThan(width / 2);
    expect(await listChartFaults()).toEqual([]);
  });

  test("decides a batch of 8190 operations", async () => {
    await openDemo("#w1:n=8190");
    await waitForStatus("edited");
    expect(await readText(".truncation")).toBe("The first 100 of 8190 operations:");
  });
});

describe("the admission demo's editor", () => {
  test("underlines and lists errors, shows types, and releases the focus on Tab", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await editorContent().waitFor();
    await workbench().locator("[role=tab][aria-selected=true]").press("ArrowRight");
    await page.keyboard.press("ArrowRight");
    const tab = workbench().locator("[role=tab]", { hasText: "Handlers" });
    expect(await tab.evaluate(isFocused)).toBe(true);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Enter");
    await page.keyboard.insertText("wrong: Int = pur");
    const diagnostic = workbench().locator(".flaws button").first();
    await diagnostic.waitFor();
    // Other errors appear temporarily during typing.
    await expect.poll(() => diagnostic.textContent()).toContain("pur");
    await expect
      .poll(() => workbench().locator(".cm-lintRange-error").first().textContent())
      .toBe("pur");
    await diagnostic.press("Enter");
    expect(await editorContent().evaluate(hasFocusInShadow)).toBe(true);
    // The erroneous text is now selected.
    await page.keyboard.type("1");
    await page.keyboard.press("Control+Home");
    for (let line = 1; line < 14; line += 1) await page.keyboard.press("ArrowDown");
    for (let column = 0; column < 6; column += 1) await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Control+i");
    await workbench().locator(".type-found").waitFor();
    expect(await workbench().locator(".type-found").textContent()).toBe(
      "transfer: Transfer -> IO[Bool]",
    );
    await page.keyboard.press("Escape");
    expect(await workbench().locator(".type-found").count()).toBe(0);
    await workbench().locator(".cm-line span", { hasText: "balance_of" }).last().hover();
    await workbench().locator(".type-found").waitFor();
    expect(await workbench().locator(".type-found").textContent()).toContain("balance_of: (Dict[");
    await page.keyboard.press("Tab");
    expect(await editorContent().evaluate(hasFocusInShadow)).toBe(false);
  });

  test("lists a syntax error in the batch with its location, and keeps the focus on it when the sources are checked again", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await editorContent().press("Control+End");
    await page.keyboard.type("x");
    await workbench()
      .locator(".flaws code", { hasText: /^batch-sample\.json:\d+:1$/ })
      .waitFor();
    const focused = await workbench().evaluateHandle((host) => {
      const diagnostic = host.querySelector<HTMLElement>(".flaws button");
      diagnostic?.focus();
      // A changed setting starts another run, which replaces the list.
      host.querySelector("[name=searchBound]")?.dispatchEvent(new Event("input"));
      return diagnostic;
    });
    await expect.poll(() => focused.evaluate((element) => element?.isConnected)).toBe(false);
    await page.keyboard.press("Enter");
    expect(await editorContent().evaluate(hasFocusInShadow)).toBe(true);
    expect(await waitForStatus("fail")).toMatch(/^could not run.*batch-sample\.json:/s);
    expect(await workbench().locator(".outdated:visible").count()).toBe(1);
  });

  test("reports a misspelled name, goes to a definition, and renames it in three files", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await editorContent().waitFor();
    const tab = (name: string) => workbench().locator(`[role=tab][data-tab=${name}]`);
    await tab("handlers").click();
    await waitForLanguageFeatures();
    await editorContent().locator("span", { hasText: "Transfer" }).last().click();
    await page.keyboard.type("x");
    await workbench().locator(".flaws button", { hasText: "Tr" }).first().waitFor();
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+z");
    await waitForStatus("good");
    await page.keyboard.press("F12");
    await expect.poll(() => tab("ledger").getAttribute("aria-selected")).toBe("true");
    expect(await editorContent().evaluate(hasFocusInShadow)).toBe(true);
    await page.keyboard.press("F2");
    await workbench().locator(".question input").fill("transfer");
    await page.keyboard.press("Enter");
    await workbench().getByText("needs a name that starts with an uppercase letter").waitFor();
    await page.keyboard.press("Enter");
    await page.keyboard.press("F2");
    await workbench().locator(".question input").fill("Payment");
    await page.keyboard.press("Enter");
    await editorContent().getByText("struct Payment").waitFor();
    for (const name of ["spec", "handlers"]) {
      await tab(name).click();
      await expect.poll(() => editorContent().textContent()).toContain("Payment");
      expect(await editorContent().textContent()).not.toMatch(/\bTransfer\b/);
    }
    await waitForStatus("edited");
    expect(await readText(".counts")).toContain("5 admitted, 3 deferred, 0 inconclusive");
  });

  test("completes a name with its import, and formats the source", async () => {
    await openDemo();
    await button("editor").press("Enter");
    await workbench().locator("[role=tab][data-tab=ledger]").click();
    await waitForLanguageFeatures();
    await editorContent().focus();
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Enter");
    await page.keyboard.insertText("more   = render_");
    await page.keyboard.type("J");
    await workbench()
      .locator(".cm-tooltip-autocomplete li", { hasText: "render_Json" })
      .first()
      .waitFor();
    // CodeMirror ignores Enter for 75 ms after the list opens. A slow machine only lengthens this wait.
    await page.waitForTimeout(200);
    await page.keyboard.press("Enter");
    await editorContent().getByText("more   = render_Json").waitFor();
    await page.keyboard.press("Shift+Alt+F");
    await editorContent().getByText("more = render_Json").waitFor();
    await page.keyboard.press("Control+Home");
    // The editor draws lines that scroll into view in a later frame.
    await expect
      .poll(() => editorContent().textContent())
      .toContain("from Bosatsu/Json import render_Json");
  });

  // A further state and language of the open editor.
  if (includesNightly) {
    test("has no axe violations in either colour scheme", async () => {
      await openDemo("", "ja");
      await button("credit-twice").press("Enter");
      await waitForStatus("edited");
      await openFolds();
      await button("show-line").press("Enter");
      await workbench().locator(".marked-line").waitFor();
      await expectLegibleInUse(site, ["admission-workbench"]);
    });
  }
});

describe("a share link of the admission demo", () => {
  test("survives a change of language, and says that the parity rule sets its edited spec aside", async () => {
    await openDemo("?from=feed");
    await button("editor").press("Enter");
    await workbench().locator("[data-tab=spec]").press("Enter");
    await editorContent().press("Control+End");
    await page.keyboard.type("# mine");
    await openFolds();
    await control("parity").check();
    await workbench().locator(".lessons", { hasText: "Your edited spec is set aside." }).waitFor();
    await expect.poll(() => page.url()).toMatch(/parity=1&spec=/);
    const link = page.url();
    await page.locator("header a[hreflang=ja]").press("Enter");
    await page.waitForURL(link.replace("/en/", "/ja/"));
    await workbench().locator(".lessons", { hasText: "編集した仕様は使われていません" }).waitFor();
  });

  test("restores the settings and edits in a new page", async () => {
    await openDemo();
    await button("credit-twice").press("Enter");
    await waitForStatus("edited");
    await openFolds();
    await control("parity").check();
    const settings = { count: "12", hotShare: "80", seed: "5", searchBound: "10" };
    for (const [name, value] of Object.entries(settings)) await control(name).fill(value);
    await waitForStatus("edited");
    await expect.poll(() => page.url()).toContain("bound=10");
    await button("copy").press("Enter");
    await workbench().getByText("Link copied").waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto(site.url("icon.svg"));
    await page.goto(link);
    expect(await waitForStatus("edited")).toContain("the handlers, the batch, the search bound");
    expect(await control("seed").inputValue()).toBe("5");
    expect(await control("hotShare").inputValue()).toBe("80");
    expect(await control("parity").isChecked()).toBe(true);
    expect(new URL(link).hash).toBe(
      "#w1:n=12&hot=80&seed=5&traffic=payments&parity=1&bound=10&edit=credit-twice",
    );
  });

  test("from the article's figure of the whole batch decides the amounts that the reader set there", async () => {
    await page.goto(site.url("en/blog/admission-without-locks/"));
    const caption = page.locator("figure.wide:has(no-lock) figcaption > span:visible");
    expect(await caption.textContent()).not.toContain("You changed");
    await page.locator('no-lock input[data-id="t4"]').fill("70");
    expect(await caption.textContent()).toContain("You changed an amount");
    await caption.locator('a[href*="#w1:batch="]').click();
    await waitForStatus("edited");
    expect(await readText(".counts")).toContain("6 admitted, 2 deferred");
  });

  test("in the section on the search bound reaches that bound, and shows the totals on a phone", async () => {
    page = await openFreshTab({ viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
    await page.goto(site.url("en/demos/admission/"));
    await page.getByRole("link", { name: "all on D" }).click();
    await expect.poll(() => readText(".counts")).toMatch(/[12]\d inconclusive/);
    await expectInWindow(".headline");
  });

  test("with a large amount and a long id leaves the bands and the verdicts readable", async () => {
    await openDemo();
    const width = await measureBand("A");
    const batch = readSiteFile("sources/content/demos/admission/batch-sample.json")
      .toString()
      .replace('"80"', '"5000"')
      .replace('"t4"', `"${"transfer-".repeat(9)}"`);
    const { text } = await encodeFragment({ ...sampleState, texts: new Map([["batch", batch]]) });
    await openDemo(`#${text}`);
    await waitForStatus("edited");
    expect(await measureBand("A")).toBeGreaterThan(width / 2);
    const getRight = (part: Locator) => part.evaluate((it) => it.getBoundingClientRect().right);
    const tile = workbench().locator(".tiles label:has(:checked)");
    expect(await getRight(tile.locator(".mark.deferred"))).toBeLessThan(await getRight(tile));
    expect(await getRight(chartRow("A").getByText("4930 short"))).toBeLessThan(
      await getRight(workbench().locator(".chart")),
    );
  });

  test("does not blame the browser for a file that fails to download", async () => {
    await page.route("**/batch-sample.json", (route) => route.fulfill({ status: 503 }));
    await openDemo("#w1:parity=1");
    const status = workbench().locator("[role=status]", { hasText: "batch-sample.json: 503" });
    expect(await status.textContent()).not.toContain("browser");
    pageErrors = [];
  });

  const markup = "<img src=x onerror=alert(1)>";

  test("shows markup in operation ids as text", async () => {
    const input = { source: "A", target: "B", amount: "1" };
    const batch = [{ id: markup, operation: "transfer", input }];
    const { text: fragment } = await encodeFragment({
      settings: { generatorParams: undefined, parity: false, searchBound: 8 },
      edit: undefined,
      texts: new Map([["batch", JSON.stringify(batch)]]),
    });
    await openDemo(`#${fragment}`);
    await workbench().locator(".tile").getByText(markup).waitFor();
    expect(await page.locator("img[src=x], [onerror]").count()).toBe(0);
  });

  test.each([
    ["#w1:spec=<img src=x onerror=alert(1)>", "malformed"],
    ...nightly(["#w9:n=24", "another version"], ["#w1:n=99999999", "malformed"]),
  ] as const)(
    "with the invalid fragment %s shows an error and changes nothing",
    async (fragment, message) => {
      await openDemo(fragment);
      await workbench().locator("> :first-child", { hasText: message }).waitFor();
      expect(await workbench().locator("[role=alert] *").count()).toBe(0);
      expect(await control("count").inputValue()).toBe("24");
    },
  );
});

function isFocused(element: Element): boolean {
  return element === document.activeElement;
}

function hasFocusInShadow(element: Element): boolean {
  const root = element.getRootNode();
  return root instanceof ShadowRoot && root.activeElement === element;
}
