import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { encodeFragment } from "../../site/islands/workbench/fragment.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { recordRequests } from "./support/requests.ts";
import { createSharedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite();
const openFreshTab = createSharedTab(site);
let page: Page;
/** Content security policy violations and script errors. */
let pageErrors: string[] = [];

beforeEach(async () => {
  page = await openFreshTab({ viewport: { width: 1280, height: 800 } });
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

/** Waits for a verdict with this mark, and returns the status text. */
async function waitForStatus(mark: string): Promise<string> {
  const status = workbench().locator("[role=status]");
  await status.locator(`.mark.${mark}`).waitFor();
  return (await status.textContent()) ?? "";
}

/** Waits for completion, go-to-definition and renaming, which load after the editor opens. */
const waitForLanguageFeatures = () =>
  workbench().locator(".cm-content[aria-autocomplete]").waitFor();

const selectGeneratedBatch = () =>
  workbench().locator("input[name=batch][value=generated]").check();

async function submitBatch(settings: Readonly<Record<string, string>> = {}): Promise<void> {
  if ("count" in settings) await selectGeneratedBatch();
  for (const [name, value] of Object.entries(settings)) await control(name).fill(value);
  await button("run").press("Enter");
}

/** Returns an account's row of the interval table: start, lowest, highest, end. */
async function readInterval(account: string): Promise<readonly number[]> {
  const row = results().locator(".bands tr", {
    has: page.locator(`th code:text-is("${account}")`),
  });
  return (await row.locator("td.number").allTextContents()).map(Number);
}

describe("the experiments that the admission demo suggests", () => {
  test("the solver loads when its controls scroll into view, and the sample batch is reported as reproduced until a setting changes", async () => {
    const workerRequests = recordRequests(page, /\/editor\.worker/);
    await openDemo();
    await page.waitForLoadState("networkidle");
    expect(workerRequests).toEqual([]);
    await workbench().scrollIntoViewIfNeeded();
    await expect.poll(() => workerRequests).not.toEqual([]);

    await submitBatch();
    expect(await waitForStatus("good")).toContain("reproduced");
    expect(await button("run").evaluate(isFocused)).toBe(true);
    await results().getByText("claims hold").waitFor();
    const publishedTable = page.locator("article > .scroll .verdicts").first();
    const rows = (table: Locator) => table.locator("tbody tr").allTextContents();
    expect(await rows(results().locator(".verdicts"))).toEqual(await rows(publishedTable));

    await selectGeneratedBatch();
    expect(await waitForStatus("unknown")).not.toContain("reproduced");
    expect(await page.getByRole("slider", { name: "hot-account share (D)" }).count()).toBe(1);
  });

  test("changing an amount in the opening figure replaces its caption with a link that decides the same batch", async () => {
    await openDemo();
    const caption = page.locator("figure:has(no-lock) figcaption");
    const amount = page.locator('no-lock input[data-id="t4"]');
    const readCaption = () => caption.locator("> span:visible").textContent();
    const link = caption.locator('a[href*="#w1:batch="]');
    expect(await readCaption()).not.toContain("You changed");
    await amount.fill("70");
    expect(await readCaption()).toContain("You changed an amount");
    await link.click();
    expect(await waitForStatus("edited")).toContain("6 admitted, 2 deferred");
    await amount.fill("80");
    expect(await readCaption()).not.toContain("You changed");
  });

  test("a batch generated while the editor is closed appears when the editor reopens", async () => {
    await openDemo();
    await button("editor").click();
    await editorContent().waitFor();
    await button("editor").click();
    expect(await control("count").isDisabled()).toBe(true);
    await selectGeneratedBatch();
    await control("count").fill("2");
    await button("editor").click();
    await editorContent().waitFor();
    await expect
      .poll(async () => (await editorContent().textContent())?.match(/"id"/g)?.length)
      .toBe(2);
  });

  test("concentrating operations on one account reduces its headroom, defers more operations, names those that reserve the headroom, and makes a bounded search inconclusive", async () => {
    await openDemo();
    await submitBatch({ count: "24", hotShare: "10" });
    const deferred = async () => Number(/(\d+) deferred/.exec(await waitForStatus("edited"))?.[1]);
    const baseline = { deferred: await deferred(), interval: await readInterval("D") };
    await submitBatch({ hotShare: "100" });
    await expect.poll(deferred).toBeGreaterThan(baseline.deferred);
    const headroom = ([, low = 0, high = 0]: readonly number[]) => low + 200 - high;
    expect(headroom(await readInterval("D"))).toBeLessThan(headroom(baseline.interval));
    const reason = results().locator(".why p", { hasText: "credit-cap (D at most 200)" }).first();
    expect(await reason.textContent()).toMatch(/is reserved by t\d+/);

    // The search exceeds its bound, which is shown by text, shape and colour.
    await control("parity").check();
    await submitBatch();
    expect(await waitForStatus("inconclusive")).toContain(
      "search bound exhausted. t1 is inconclusive: 24",
    );
    const mark = results().locator(".verdicts .mark").first();
    expect(await mark.textContent()).toBe("inconclusive");
    const style = await mark.evaluate((element) => [
      getComputedStyle(element, "::before").content,
      getComputedStyle(element).color === getComputedStyle(document.body).color,
    ]);
    expect(style).toEqual([expect.stringContaining("○"), false]);
  });

  test.each([
    ["credit-twice", "t1 (transfer): D should be 180 and is 210"],
    ...nightly(["drop-the-debit", "t1 (transfer): A should be 170 and is 200"]),
  ] as const)(
    "the edit %s reports model drift and marks its line in the editor, all within a 1280 by 800 window",
    async (edit, driftMessage) => {
      await openDemo();
      await button(edit).press("Enter");
      expect(await waitForStatus("inconclusive")).toContain(driftMessage);
      for (const element of [
        button("run"),
        workbench().locator(".said"),
        workbench().locator(".cm-editor"),
      ]) {
        const { top, bottom } = await element.evaluate((element) =>
          element.getBoundingClientRect().toJSON(),
        );
        expect(top).toBeGreaterThanOrEqual(0);
        expect(bottom).toBeLessThanOrEqual(800);
      }
      expect(await waitForStatus("edited")).toContain("the handlers");
      expect(await workbench().locator(".mark.bad").count()).toBe(0);
      expect(await workbench().locator(".marked-line").textContent()).toContain(
        "accounts.write(credited)",
      );
      await button("show-line").press("Enter");
      expect(await editorContent().evaluate(hasFocusInShadow)).toBe(true);
      // The cursor is at the write, so typed text appears there.
      await page.keyboard.type("§");
      expect(await workbench().locator(".marked-line").textContent()).toContain(
        "<- §accounts.write",
      );
      await button("reset").press("Enter");
      expect(await waitForStatus("good")).toContain("reproduced");
      expect(await editorContent().textContent()).not.toContain("§");
    },
  );

  // `prepared-edits.test.ts` checks the same edit without a browser.
  if (includesNightly) {
    test("deleting the handler's guard changes no verdict", async () => {
      await openDemo();
      await button("delete-the-guard").press("Enter");
      expect(await waitForStatus("edited")).toContain("only the input digests differ");
      expect(await waitForStatus("edited")).toContain("5 admitted, 3 deferred, 0 inconclusive");
    });
  }

  test("a batch of 8190 operations can be cancelled, and its result is summarized by account", async () => {
    await openDemo();
    // Press the cancel button from inside the page as soon as it appears. On a slow machine, the result could arrive
    // before the test presses it.
    await workbench().evaluate((host) => {
      new MutationObserver((_, observer) => {
        const cancel = host.querySelector<HTMLElement>('button[data-does="cancel"]');
        if (cancel?.checkVisibility() !== true) return;
        observer.disconnect();
        cancel.focus();
        cancel.click();
      }).observe(host, { attributes: true, childList: true, subtree: true });
    });
    await submitBatch({ count: "8190" });
    expect(await waitForStatus("unknown")).toContain("Stopped before the solver finished");
    expect(await button("run").evaluate(isFocused)).toBe(true);
    await submitBatch();
    await results().getByText("The first 100 of 8190 operations:").waitFor();
    const sums = await results()
      .locator(".accounts tbody tr")
      .first()
      .locator("td")
      .allTextContents();
    const [operations, admitted, deferred] = sums.map(Number);
    expect(operations).toBe((admitted ?? 0) + (deferred ?? 0));
    expect(operations).toBeGreaterThan(1000);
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
    await workbench().locator(".flaws code", { hasText: "batch-sample.json" }).waitFor();
    const focused = await workbench().evaluateHandle((host) => {
      const diagnostic = host.querySelector<HTMLElement>(".flaws button");
      diagnostic?.focus();
      // A changed setting starts another check, which replaces the list.
      host.dispatchEvent(new Event("change"));
      return diagnostic;
    });
    await expect.poll(() => focused.evaluate((element) => element?.isConnected)).toBe(false);
    await page.keyboard.press("Enter");
    expect(await editorContent().evaluate(hasFocusInShadow)).toBe(true);
    await submitBatch();
    expect(await waitForStatus("fail")).toContain("could not run");
    expect(await results().textContent()).toContain("batch-sample.json:");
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
    await workbench().getByText("No problems.").waitFor();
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
    await submitBatch();
    expect(await waitForStatus("edited")).toContain("5 admitted, 3 deferred, 0 inconclusive");
  });

  // The compiler's tests cover completion and formatting, and the previous test loads the language features.
  if (includesNightly) {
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
  }

  // `interleavings.test.ts` runs axe on an open editor, and `pages.test.ts` on this page.
  if (includesNightly) {
    test("has no axe violations in either colour scheme", async () => {
      await openDemo("", "ja");
      await button("credit-twice").press("Enter");
      await waitForStatus("inconclusive");
      await workbench().locator(".marked-line").waitFor();
      expect(await listViolationsInBothSchemes(page, { within: ["admission-workbench"] })).toEqual(
        [],
      );
    });
  }
});

describe("a share link of the admission demo", () => {
  test("restores the settings and edits in a new page", async () => {
    await openDemo();
    await button("drop-the-debit").press("Enter");
    await waitForStatus("inconclusive");
    await control("parity").check();
    await submitBatch({ count: "12", hotShare: "80", seed: "5", searchBound: "10" });
    await expect.poll(() => page.url()).toContain("bound=10");
    await button("copy").press("Enter");
    await workbench().getByText("Link copied").waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto(site.url("icon.svg"));
    await page.goto(link);
    expect(await waitForStatus("edited")).toContain(
      "the handlers, a generated batch, the search bound",
    );
    expect(await control("seed").inputValue()).toBe("5");
    expect(await control("hotShare").inputValue()).toBe("80");
    expect(await control("parity").isChecked()).toBe(true);
    expect(new URL(link).hash).toBe(
      "#w1:n=12&hot=80&seed=5&traffic=payments&parity=1&bound=10&edit=drop-the-debit",
    );
  });

  const markup = "<img src=x onerror=alert(1)>";

  test("shows markup in operation ids as text", async () => {
    const input = { source: "A", target: "B", amount: "1" };
    const batch = [{ id: markup, operation: "transfer", input }];
    const fragment = await encodeFragment({
      settings: { generatorParams: undefined, parity: false, searchBound: 8 },
      edit: undefined,
      texts: new Map([["batch", JSON.stringify(batch)]]),
    });
    await openDemo(`#${fragment}`);
    await results().getByText(markup).first().waitFor();
    expect(await page.locator("img[src=x], [onerror]").count()).toBe(0);
  });

  test.each([
    ["#w1:spec=<img src=x onerror=alert(1)>", "malformed"],
    ...nightly(["#w9:n=24", "another version"], ["#w1:n=99999999", "malformed"]),
  ] as const)(
    "with the invalid fragment %s shows an error and changes nothing",
    async (fragment, message) => {
      await openDemo(fragment);
      await workbench().getByText(message).waitFor();
      expect(await workbench().locator("[role=status] *").count()).toBe(1);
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
