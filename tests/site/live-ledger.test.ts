import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { listViolationsInBothSchemes } from "../../scripts/pages/axe.ts";
import { toJapaneseSampleText } from "../../site/i18n/ja/sample-texts.ts";
import { listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { tabThroughElement } from "./support/keyboard-walk.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

// Tests the live ledger in a real browser. The first group of tests opens one ledger and operates it by keyboard. The
// second group covers the ways in which opening it can fail.

const path = "en/demos/ledger-live/";
const workerScript = "**/_astro/live-ledger.worker-*.js";
const engineFile = "**/database/engine.wasm-*.packed";

const site = setUpSite({ rendersFrames: false });

describe("the live ledger", () => {
  let context: BrowserContext;
  let page: Page;
  const pageErrors: string[] = [];
  const requests: string[] = [];

  beforeAll(async () => {
    context = await site.browser.newContext({
      viewport: { width: 1280, height: 900 },
      reducedMotion: "reduce",
    });
    page = await context.newPage();
    page.on("console", (message) => {
      if (message.type() === "error") pageErrors.push(message.text());
    });
    page.on("pageerror", (error) => pageErrors.push(error.message));
    page.on("dialog", (dialog) => {
      pageErrors.push(`a dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    page.on("request", (request) => requests.push(request.url()));
    await page.goto(site.url(path));
  });

  afterAll(() => context?.close());

  async function open(): Promise<void> {
    await page.locator("ledger-live button.go").press("Enter");
    await page.locator("ledger-live .ledger-page").waitFor();
  }

  /** Presses Tab until an element that matches the selector has the focus, as a keyboard user does. */
  async function tabTo(selector: string): Promise<void> {
    for (let pressCount = 0; pressCount < 80; pressCount += 1) {
      await page.keyboard.press("Tab");
      if (
        await page.evaluate(
          (candidate) => document.activeElement?.matches(candidate) === true,
          selector,
        )
      )
        return;
    }
    throw new Error(`the keyboard does not reach ${selector}`);
  }

  const section = (title: string) =>
    page.locator("details.part", { has: page.locator("> summary", { hasText: title }) });
  const form = (title: string) =>
    page.locator(".form", { has: page.locator(`h4:text-is("${title}")`) });
  const journals = () => page.locator(".journal-list tbody");
  /** Returns every table except the transaction ids, which rejected operations also consume. */
  const readTables = () =>
    page.locator(".ledger-page :is(.balances, .journals, .feed)").allTextContents();
  /** Presses a button, and returns the status message that follows it. */
  async function pressAndReadStatus(
    container: ReturnType<typeof section>,
    name: string,
  ): Promise<string> {
    const button = container.getByRole("button", { name, exact: true });
    // The action may change the button's label.
    const result = await button.locator("xpath=following::*[@role='status'][1]").elementHandle();
    if (result === null) throw new Error(`no status area follows "${name}"`);
    await button.press("Enter");
    await expect.poll(async () => `${await result.textContent()}`).not.toMatch(/^(Working…)?$/);
    return (await result.textContent()) ?? "";
  }

  test("loads nothing until the button is pressed, then loads PostgreSQL from the same host", async () => {
    expect(requests.filter((url) => /worker|database\//.test(url))).toEqual([]);
    await open();
    const databaseRequests = requests.filter((url) => url.includes("/database/"));
    expect(databaseRequests.map((url) => url.replace(/.*\/|-.*/g, "")).sort()).toEqual([
      "engine.data",
      "engine.wasm",
      "ledger.tar",
    ]);
    const bytes = readSiteFile("artifacts/ledger/verify-clean/book.json").length;
    const opened = page.locator(".opened");
    expect(await opened.textContent()).toContain(
      `matches the published book.json byte for byte (${bytes} bytes)`,
    );
    expect(await opened.evaluate((element) => element.contains(document.activeElement))).toBe(true);
    expect(await journals().count()).toBe(10);
  });

  test("runs the guided tour by keyboard, and each step has the predicted outcome", async () => {
    const firstSteps = ["drift", "heal", "forge"];
    const steps = [
      ...firstSteps,
      "remains",
      "spend",
      "amend",
      "remove",
      "settle",
      "unsettle",
      "forgive",
      "rewrite",
      "force",
    ];
    expect(await page.locator("[data-step]:visible").count()).toBe(firstSteps.length);
    for (const name of steps) {
      if (name === steps[firstSteps.length]) {
        await tabTo(".story .part > summary");
        await page.keyboard.press("Enter");
      }
      await tabTo(`[data-step=${name}]`);
      await page.keyboard.press("Enter");
      const step = page.locator("li", { has: page.locator(`[data-step=${name}]`) });
      await step.locator(".verdict").waitFor();
      expect(await step.locator(".verdict").textContent(), name).toBe("as predicted");
      expect(await page.locator(".opened .mark.good").isVisible(), name).toBe(false);
    }
    const headingOffset = await page
      .locator(".journal-list")
      .evaluate(
        (list) =>
          Number(list.querySelector("thead")?.getBoundingClientRect().top) -
          list.getBoundingClientRect().top,
      );
    expect(headingOffset).toBeGreaterThanOrEqual(0);
    expect(
      await page.locator(".ledger-now").evaluate((it) => it.scrollHeight - it.clientHeight),
    ).toBe(0);
    expect(await journals().count()).toBe(17);
    expect(await page.locator(".feed li").last().textContent()).toContain("No money moved");
    // A reversal and the journal that it reverses link to each other.
    const reversal = page.locator("#live-journal-14 a");
    await reversal.press("Enter");
    expect(await page.locator(":target").getAttribute("id")).toBe("live-journal-13");
    expect(await page.locator(":target a").textContent()).toBe("reversed by journal 14");
  });

  test("clears every earlier result, the anchor and a started amendment when it starts over", async () => {
    const titles = [
      "Record your own events",
      "Corrupt it as the owner",
      "Forge the whole hash chain",
      "SQL console",
    ];
    const toggleSections = async () => {
      for (const title of titles) await section(title).locator("> summary").press("Enter");
    };
    const press = (name: string) => pressAndReadStatus(page.locator("ledger-live"), name);
    await toggleSections();
    for (const name of ["Add the member", "Verify the ledger", "Save the head as an anchor", "Run"])
      await press(name);
    await page.getByLabel("Expense to change").selectOption({ index: 1 });
    await page.getByRole("button", { name: "Edit in the form" }).press("Enter");
    const resetSection = section("Undo and reset");
    await resetSection.locator("summary").press("Enter");
    expect(await pressAndReadStatus(resetSection, "Start over")).toContain(
      "reset to its initial state",
    );
    expect(await resetSection.textContent()).toContain("Saved steps: 0");
    expect(await page.locator(".opened .mark.good").isVisible()).toBe(true);
    expect(await journals().count()).toBe(10);
    expect(await page.locator(".doing :is(.result:not(:empty), .rows)").allTextContents()).toEqual([
      "The ledger was reset to its initial state.",
    ]);
    expect(await press("Verify against the anchor")).toContain("There is no anchor");
    expect(await press("Add the expense")).toBe("rejected Fill in “Description”.");
    await toggleSections();
  });

  describe("with the published ledger", () => {
    const press = (name: string) => pressAndReadStatus(page.locator("ledger-live"), name);
    const readBalances = () => page.locator(".ledger-now .balances").textContent();
    const toggleSections = async () => {
      for (const title of ["Record your own events", "Forge the whole hash chain"])
        await section(title).locator("> summary").press("Enter");
    };
    const load = async (title: string) => {
      const list = page.getByLabel("Expense to change");
      await list.selectOption(
        await list.locator("option", { hasText: title }).getAttribute("value"),
      );
      await page.getByRole("button", { name: "Edit in the form" }).press("Enter");
    };
    const fillTransfer = async (amount: string) => {
      const transfer = form("Payment or write-off");
      await transfer.getByLabel("Debtor").selectOption({ label: "Jonas" });
      await transfer.getByLabel("Amount").fill(amount);
    };

    beforeAll(toggleSections);
    afterAll(toggleSections);

    test("says that nothing is forged if the hash chain is rewritten first", async () => {
      expect(await press("Rewrite the event and the hash chain")).toContain("Nothing is forged");
    });

    test("removes the tour's forgery with one undo, as the tour advises", async () => {
      const before = await readBalances();
      await press("Forge and verify");
      expect(await press("Rebuild again")).toContain("undo the step");
      const undo = section("Undo and reset").getByRole("button").first();
      const label = `${await undo.textContent()}`;
      await press(label);
      expect(await readBalances()).toBe(before);
      expect(label).toBe("Undo “Forge a journal”");
    });

    test("says how shares are rounded, unless the amounts are exact or an amendment keeps another rule", async () => {
      const note = form("Expense").getByText("rounded down or up");
      expect(await note.isVisible()).toBe(true);
      await form("Expense").getByLabel("Split").selectOption("exact");
      expect(await note.isVisible()).toBe(false);
      await load("Rail passes");
      expect(await note.isVisible()).toBe(false);
      await page.getByRole("button", { name: "Start a new expense" }).press("Enter");
      expect(await note.isVisible()).toBe(true);
    });

    test("moves no money if an expense is saved unchanged", async () => {
      const before = await readBalances();
      await load("Rail passes");
      expect(await press("Save as version 2")).toContain("Appended journal");
      expect(await readBalances()).toBe(before);
    });

    test("empties the form for a new expense", async () => {
      await load("Ryokan");
      await page.getByRole("button", { name: "Start a new expense" }).press("Enter");
      expect(await press("Add the expense")).toContain("Fill in “Description”");
      await form("Expense").getByLabel("Description").fill("Tea");
      await form("Expense").getByLabel("Asha: Paid").fill("600");
      expect(await press("Add the expense")).toContain("“Tea”, 600 JPY");
    });

    test("keeps the focus in an amount after Enter has added the expense", async () => {
      const amount = form("Expense").getByLabel("Asha: Paid");
      await form("Expense").getByLabel("Description").fill("Buns");
      await amount.fill("300");
      await amount.press("Enter");
      await form("Expense").getByText("“Buns”, 300 JPY").waitFor();
      expect(await amount.inputValue()).toBe("");
      expect(await amount.evaluate((it) => it === document.activeElement)).toBe(true);
    });

    test("accepts a percentage with its sign, and refuses a direction override", async () => {
      const expense = form("Expense");
      await expense.getByLabel("Description").fill("Tea");
      await expense.getByLabel("Asha: Paid").fill("600");
      await expense.getByLabel("Split").selectOption("percent");
      await expense.getByLabel("Asha: Percent").fill("50%");
      await expense.getByLabel("Mika: Percent").fill("５０％");
      expect(await press("Add the expense")).toContain("600 JPY, 3 postings");
      await form("New member").locator("input").fill("Ben\u202e");
      expect(await press("Add the member")).toContain("control characters");
    });

    test("refuses a second write-off while the first is pending, and undoes only a delivery", async () => {
      const delivery = form("Relay").getByLabel("Deliver events immediately");
      await delivery.press("Space");
      await fillTransfer("700");
      expect(await press("Write off the debt")).toContain("is in the outbox");
      await fillTransfer("700");
      expect(await press("Write off the debt")).toMatch(/^rejected .* pending events/);
      await press("Record a payment");
      expect(await press("Deliver pending events")).toContain("Events delivered: 2.");
      await press("Undo “Deliver pending events”");
      expect(await page.locator(".outbox td", { hasText: "pending" }).count()).toBe(2);
      await press("Deliver pending events");
      await delivery.press("Space");
    });

    test("refuses the tour's write-off of a debt that is settled", async () => {
      await fillTransfer("1000000");
      await press("Record a payment");
      expect(await press("Write off 500 yen")).toContain("Jonas owes Mika nothing");
      expect(await press("Start over")).toContain("reset to its initial state");
      await form("Payment or write-off").getByLabel("Debtor").selectOption({ label: "Asha" });
    });
  });

  test("shows markup in names and titles as text", async () => {
    await section("Record your own events").locator("> summary").press("Enter");
    const memberForm = form("New member");
    await memberForm.locator("input").fill('<img src="x" onerror="alert(1)">');
    expect(await pressAndReadStatus(memberForm, "Add the member")).toContain(
      '<img src="x" onerror="alert(1)"> is now a',
    );
    const expense = form("Expense");
    await expense.getByLabel("Description").fill("<script>alert(2)</script>");
    await expense.getByLabel("Asha: Paid").fill("1000");
    expect(await pressAndReadStatus(expense, "Add the expense")).toContain(
      "<script>alert(2)</script>",
    );
    expect(await page.locator("ledger-live :is(img, script)").count()).toBe(0);
    expect(await page.locator(".ledger-now .balances th").allTextContents()).toContain(
      '<img src="x" onerror="alert(1)">',
    );
  });

  test("adds an expense with a split mode and several payers, and amends one", async () => {
    const expense = form("Expense");
    for (const [mode, label, first, second, lines] of [
      ...nightly(["equal", "Included", "", "", 6]),
      ["exact", "Amount owed", "4", "8", 4],
      ...nightly<readonly [string, string, string, string, number]>(
        ["shares", "Shares", "1", "2", 4],
        ["percent", "Percent", "33.3", "66.7", 4],
        ["adjustments", "Adjustment", "1", "0", 6],
      ),
    ] as const) {
      await expense.getByLabel("Description").fill("Five ways");
      await expense.getByLabel("Currency").selectOption("KWD");
      await expense.getByLabel("Asha: Paid").fill("11.5");
      await expense.getByLabel("Jonas: Paid").fill("0,500");
      await expense.getByLabel("Split").selectOption(mode);
      if (mode !== "equal") {
        await expense.getByLabel(`Jonas: ${label}`).fill(first);
        await expense.getByLabel(`Mika: ${label}`).fill(second);
      }
      expect(await pressAndReadStatus(expense, "Add the expense"), mode).toMatch(
        new RegExp(`^Appended journal \\d+: Expense “Five ways”, 12.000 KWD, ${lines} postings\\.`),
      );
      expect(await pressAndReadStatus(expense, "Add the expense")).toContain("Fill in");
    }
    const amendForm = form("Amend an expense");
    await amendForm.getByLabel("Expense to change").selectOption({ index: 1 });
    await amendForm.getByRole("button", { name: "Edit in the form" }).press("Enter");
    expect(await expense.getByLabel("Description").inputValue()).toBe(
      "Rail passes, booked from Pune",
    );
    await expense.getByLabel("Asha: Paid").fill("32000.50");
    expect(await pressAndReadStatus(expense, "Save as version 2")).toMatch(
      /reversal.*Expense “Rail/,
    );
    expect(await pressAndReadStatus(amendForm, "Delete")).toContain("Expense reversal");
    expect(await pressAndReadStatus(amendForm, "Delete")).toBe("Choose an expense first.");
    await amendForm.getByLabel("Payment to reverse").selectOption({ index: 1 });
    expect(await pressAndReadStatus(amendForm, "Reverse the payment")).toContain(
      "Payment reversal",
    );
  });

  test("names the field or the member when it rejects a form", async () => {
    const expense = form("Expense");
    await expense.getByLabel("Description").fill("Tea");
    await expense.getByLabel("Split").selectOption("exact");
    await expense.getByLabel("Asha: Paid").fill("10.5");
    expect(await pressAndReadStatus(expense, "Add the expense")).toContain(
      "Asha: “10.5” is not a valid JPY amount. Enter a whole number, such as 1200.",
    );
    await expense.getByLabel("Asha: Paid").fill("10");
    await expense.getByLabel("Jonas: Paid").fill("");
    await expense.getByLabel("Mika: Amount owed").fill("7");
    expect(await pressAndReadStatus(expense, "Add the expense")).toMatch(
      /owed add up to 7 JPY\. They must add up to the 10 JPY/,
    );
    const transfer = form("Payment or write-off");
    await transfer.getByLabel("Amount").fill("0");
    await transfer.getByLabel("Creditor").selectOption({ label: "Asha" });
    expect(await pressAndReadStatus(transfer, "Record a payment")).toContain(
      "Asha is both the debtor and the creditor",
    );
    await transfer.getByLabel("Creditor").selectOption({ label: "Mika" });
    expect(await pressAndReadStatus(transfer, "Record a payment")).toContain(
      "“Amount” must be more than zero",
    );
    await form("New member").locator("input").fill("Mika");
    expect(await pressAndReadStatus(form("New member"), "Add the member")).toContain(
      "“Mika” looks like the name of a member",
    );
  });

  test.for([
    ["Expense", "Description"],
    ["Payment or write-off", "Amount"],
    ["New member", "Name"],
  ] as const)("submits the form %s when Enter is pressed in %s", async ([title, label]) => {
    const input = form(title).getByLabel(label);
    await input.fill("");
    await input.press("Enter");
    await expect
      .poll(() => form(title).getByRole("status").textContent())
      .toContain(`Fill in “${label}”`);
  });

  test("shows an event as pending in the outbox until the relay delivers it", async () => {
    const relay = form("Relay");
    await relay.getByLabel("Deliver events immediately").press("Space");
    const transfer = form("Payment or write-off");
    await transfer.getByLabel("Debtor").selectOption({ label: "Jonas" });
    await transfer.getByLabel("Amount").fill("700000");
    expect(await pressAndReadStatus(transfer, "Write off the debt")).toContain("at most");
    await transfer.getByLabel("Amount").fill("700");
    expect(await pressAndReadStatus(transfer, "Write off the debt")).toContain(
      "The event for 700 JPY is in the outbox",
    );
    const last = page.locator(".outbox tbody tr").last();
    expect(await last.textContent()).toContain("pending");
    expect(await pressAndReadStatus(relay, "Deliver pending events")).toContain(
      "Events delivered: 1.",
    );
    expect(await last.textContent()).toMatch(/delivered.*write_off:/);
    await relay.getByLabel("Deliver events immediately").press("Space");
  });

  test("rejects tampering attempts with PostgreSQL's error message", async () => {
    const tamper = section("Try to rewrite history");
    await tamper.locator("> summary").press("Enter");
    for (const [name, message] of [
      ["The application updates an amount", "42501: permission denied for table postings"],
      ...nightly<readonly [string, string]>(
        ["The application deletes a journal", "42501: permission denied for table journals"],
        ["The application truncates the outbox", "42501: permission denied for table outbox"],
        ["The application disables a trigger", "42501: must be owner of table postings"],
        ["The application appends an unbalanced journal", "does not cancel out: JPY"],
        ["The application adds a posting to an old journal", "23514: new row for relation"],
        ["The owner updates an amount", "LG001: postings is append-only: UPDATE is refused"],
      ),
    ] as const) {
      expect(await pressAndReadStatus(tamper, name)).toContain(message);
    }
  });

  // The ledger's own tests verify forged chains against an anchor.
  if (includesNightly) {
    test("passes a forgery with a recomputed hash chain, unless it is verified against the anchor", async () => {
      const forgerySection = section("Forge the whole hash chain");
      const press = (name: string) => pressAndReadStatus(forgerySection, name);
      await forgerySection.locator("> summary").press("Enter");
      expect(await press("Verify against the anchor")).toContain("There is no anchor");
      const [digest] = /[0-9a-f]{64}/.exec(await press("Save the head as an anchor")) ?? [];
      expect(await press("Verify against the anchor")).toContain("No problems found");
      await press("Move money between two shares");
      expect(await press("Verify without the anchor")).toContain("break the hash chain");
      await press("Rewrite the event and the hash chain");
      expect(await press("Verify without the anchor")).toContain("No problems found");
      expect(await press("Verify against the anchor")).toMatch(
        new RegExp(`Failed checks: 1.*anchored as ${digest}, found [0-9a-f]{64}`),
      );
    });
  }

  test("detects corruption by the owner, undoes a step, and reports what a rebuild cannot repair", async () => {
    const corruptSection = section("Corrupt it as the owner");
    await corruptSection.locator("> summary").press("Enter");
    expect(await pressAndReadStatus(corruptSection, "Verify the ledger")).toContain(
      "No problems found",
    );
    // The guided tour also detects and rebuilds wrong balances.
    if (includesNightly) {
      await pressAndReadStatus(corruptSection, "Delete all balances");
      expect(await page.locator(".ledger-now .balances td").count()).toBe(0);
      expect(await pressAndReadStatus(corruptSection, "Verify the ledger")).toMatch(
        /Failed checks: 1.*balances that differ.*no row/,
      );
      expect(await pressAndReadStatus(corruptSection, "Rebuild the balances")).toMatch(
        /postings again.*No problems found/,
      );
    }
    await pressAndReadStatus(corruptSection, "Delete a journal from the middle");
    expect(await pressAndReadStatus(corruptSection, "Verify the ledger")).toContain(
      "journals that break the hash chain",
    );
    expect(
      await pressAndReadStatus(
        section("Undo and reset"),
        "Undo “Delete a journal from the middle”",
      ),
    ).toContain("was undone");
    expect(await pressAndReadStatus(corruptSection, "Verify the ledger")).toContain(
      "No problems found",
    );
    await pressAndReadStatus(corruptSection, "Delete a journal from the middle");
    expect(await pressAndReadStatus(corruptSection, "Rebuild the balances")).toMatch(
      /cannot repair.*#3 Expense, problem a journal before it is missing/,
    );
  });

  test("restores its state after a reload from the steps saved in the tab", async () => {
    const before = await readTables();
    await page.reload();
    expect(await page.locator("ledger-live").textContent()).toContain("saved steps");
    await open();
    expect(await readTables()).toEqual(before);
  });

  test("shows readable rows in the SQL console, and allows only a single read-only statement", async () => {
    const sqlConsole = section("SQL console");
    await sqlConsole.locator("> summary").press("Enter");
    const getWidth = async (selector: string) =>
      (await page.locator(selector).boundingBox())?.width;
    expect(await getWidth(".part:has(textarea)")).toBe(await getWidth(".ledger-page"));
    await pressAndReadStatus(sqlConsole, "Run");
    expect(await sqlConsole.locator("td:first-child").allTextContents()).toContain("Asha");
    await sqlConsole.locator("textarea").fill("select sha256('')");
    await pressAndReadStatus(sqlConsole, "Run");
    expect(await sqlConsole.locator("td").textContent()).toMatch(/^\\xe3b0c442[\da-f]{56}$/);
    for (const [sql, message] of [
      ["select count(*) as n from journals", "Rows: 1."],
      ["select 1; delete from balances", "42601: cannot insert multiple commands"],
      ["delete from balances", "25006: cannot execute DELETE in a read-only transaction"],
      ["delete from balances", "press “Delete all balances”"],
      ["reset role", "The query returned no rows."],
      ["set session authorization postgres", "The query returned no rows."],
      ["select current_user as u where current_user = 'ledger_app'", "Rows: 1."],
      ["copy balances to '/tmp/x'", "42501: permission denied to COPY to a file"],
      ["copy balances from stdin", "25006: cannot execute COPY FROM"],
      ["select * from generate_series(1, 500)", "Rows: 500 (showing the first 200)."],
      ["selec", "42601: syntax error"],
    ] as const) {
      await sqlConsole.locator("textarea").fill(sql);
      expect(await pressAndReadStatus(sqlConsole, "Run"), sql).toContain(message);
    }
  });

  test("restarts and replays every step when the reader stops an endless statement", async () => {
    const before = await readTables();
    const sqlConsole = section("SQL console");
    await sqlConsole.locator("textarea").fill("select pg_sleep(86400)");
    await sqlConsole.locator("textarea").press("Control+Enter");
    await sqlConsole.getByRole("button", { name: "Stop" }).press("Enter");
    await sqlConsole.getByText("you stopped it").waitFor();
    expect(await page.locator("ledger-live").getAttribute("aria-busy")).toBeNull();
    expect(await sqlConsole.textContent()).toContain("restarted, and your steps were replayed");
    expect(
      await sqlConsole
        .locator("button.go")
        .evaluate((element) => element === document.activeElement),
    ).toBe(true);
    expect(await readTables()).toEqual(before);
  });

  // A further cause of the restart that the previous test checks.
  if (includesNightly) {
    test("times out a statement after 10 seconds", async () => {
      const sqlConsole = section("SQL console");
      await page.clock.install();
      await sqlConsole.locator("textarea").fill("select count(*) from generate_series(1, 1e15)");
      await sqlConsole.locator("textarea").press("Control+Enter");
      await page.clock.fastForward(11_000);
      await sqlConsole.getByText("timed out after 10 seconds").waitFor();
    });
  }

  test("starts over when replaying the saved steps leaves it unreadable", async () => {
    await page.evaluate(() => {
      const step = { tag: "statements", as: "owner", sql: "drop table journals cascade" };
      sessionStorage.setItem("ledger-live/1", JSON.stringify([step]));
    });
    await page.reload();
    await open();
    expect(await page.locator(".opened").textContent()).toContain(
      "earlier steps could not be replayed",
    );
    expect(await journals().count()).toBe(10);
    for (const summary of await page.locator(".ledger-page details.part > summary").all())
      await summary.press("Enter");
  });

  test("lets Tab reach every control in order, with a visible focus", async () => {
    await page.evaluate(() => {
      for (const details of document.querySelectorAll<HTMLDetailsElement>(".ledger-page details")) {
        details.open = true;
      }
    });
    const { stops, ...rest } = await tabThroughElement(page, "ledger-live");
    expect(rest).toEqual({
      unreachedControls: [],
      outOfOrderStops: [],
      stopsWithoutVisibleFocus: [],
      canLeaveAndReturn: true,
    });
    for (const part of ["button Add the expense", "button Verify the ledger", "button Run"]) {
      expect(stops.join("\n")).toContain(part);
    }
  });

  test.each([
    "The application updates an amount",
    "Save the head as an anchor",
    "Delete",
    "Edit a balance",
    "Verify the ledger",
  ])(
    'shows the answer to "%s" directly below the button, even from the lower edge of a phone',
    async (name) => {
      await page.setViewportSize({ width: 390, height: 844 });
      const button = page.getByRole("button", { name, exact: true });
      await button.evaluate((element) => element.scrollIntoView({ block: "end" }));
      await pressAndReadStatus(page.locator("ledger-live"), name);
      const answer = button.locator("xpath=following::*[@role='status'][1]/p[1]");
      const { top, bottom } = await answer.evaluate((element) =>
        element.getBoundingClientRect().toJSON(),
      );
      expect(top - Number((await button.boundingBox())?.y)).toBeLessThan(150);
      expect(top).toBeGreaterThan(0);
      expect(bottom).toBeLessThan(844);
    },
  );

  test("has the headings of each table above its rows", async () => {
    const offsets = await page
      .locator("ledger-live table")
      .evaluateAll((tables: HTMLTableElement[]) =>
        tables.map(({ rows }) => Number(rows[1]?.offsetLeft) - Number(rows[0]?.offsetLeft)),
      );
    expect(new Set(offsets)).toEqual(new Set([0]));
  });

  test("has no axe violations in either colour scheme, and fits a phone", async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    expect(await listViolationsInBothSchemes(page, { within: ["ledger-live"] })).toEqual([]);
    for (const width of [320, 390]) {
      await page.setViewportSize({ width, height: 800 });
      const excess = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      expect(excess, `${width} pixels`).toBe(0);
    }
  });

  test("keeps the balances in view on a phone, without covering the focused step", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    const buttons = await page.locator("[data-step]").all();
    expect(buttons).not.toEqual([]);
    // Going backwards brings each button in from the top of the screen, where the balances are.
    for (const button of buttons.toReversed()) {
      await button.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 10));
      await button.focus();
      const balances = await page.locator(".ledger-now .balances").boundingBox();
      const bottom = Number(balances?.y) + Number(balances?.height);
      expect(balances?.y).toBeGreaterThanOrEqual(0);
      expect(bottom).toBeLessThan(Number((await button.boundingBox())?.y));
    }
  });

  test("shows the first field below the balances when an expense is edited on a phone", async () => {
    await page.getByLabel("Expense to change").selectOption({ index: 1 });
    const button = page.getByRole("button", { name: "Edit in the form" });
    await button.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 280));
    await button.press("Enter");
    const balances = await page.locator(".current-balances").boundingBox();
    const field = await form("Expense").getByLabel("Description").boundingBox();
    expect(field?.y).toBeGreaterThan(Number(balances?.y) + Number(balances?.height));
  });

  test("keeps the amounts in view on a phone beside a name of 47 letters", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    const measure = () =>
      page.locator(".current-balances .scroll").evaluate((it) => it.scrollWidth);
    const width = await measure();
    await form("New member").locator("input").fill("W".repeat(47));
    await pressAndReadStatus(form("New member"), "Add the member");
    expect(await measure()).toBe(width);
  });

  test("says that a step beyond the limit is not saved, and still undoes only that step", async () => {
    await page.evaluate(() => {
      const step = { tag: "statements", as: "owner", sql: "select 1" };
      sessionStorage.setItem("ledger-live/1", JSON.stringify(Array(500).fill(step)));
    });
    await page.reload();
    await open();
    const press = (name: string) => pressAndReadStatus(page.locator("ledger-live"), name);
    expect(await press("Edit and verify")).toContain("saves only the first 500 steps");
    await section("Undo and reset").locator("> summary").press("Enter");
    await press("Undo “Edit a balance”");
    expect(await page.locator("ledger-live .widget-notice").count()).toBe(0);
    expect(await section("Undo and reset").textContent()).toContain("Saved steps: 500");
  });

  test("says that a step is not saved if the browser refuses to store it", async () => {
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("blocked", "SecurityError");
      };
    });
    expect(await pressAndReadStatus(page.locator("ledger-live"), "Edit and verify")).toContain(
      "did not let this tab save",
    );
  });

  test("has made no cross-origin request and caused no console error", () => {
    expect(pageErrors).toEqual([]);
    expect(requests.filter((url) => !url.startsWith(site.origin))).toEqual([]);
  });
});

test("the Japanese live ledger edits an expense under its Japanese title, and keeps the stored one", async () => {
  const page = await openIsolatedTab(site);
  await page.goto(site.url(path.replace("en/", "ja/")));
  await page.locator("ledger-live button.go").press("Enter");
  const forms = page.locator("details.part:has(.form)");
  await forms.locator("> summary").press("Enter");
  const [expense, corrections] = [forms.locator(".form").nth(0), forms.locator(".form").nth(1)];
  await corrections.locator("select").first().selectOption({ index: 1 });
  await corrections.locator("button").first().press("Enter");
  const title = expense.locator("input").first();
  expect(await title.inputValue()).toBe(toJapaneseSampleText("Rail passes, booked from Pune"));
  await title.press("Enter");
  await expense.locator(".result a").first().waitFor();
  expect(await page.evaluate(() => sessionStorage.getItem("ledger-live/1"))).toContain(
    "Rail passes",
  );
});

describe("the live ledger explains why it did not open", () => {
  const openFreshTab = createSharedTab(site);
  const viewport = { width: 390, height: 800 };
  let page: Page;

  beforeEach(async () => {
    page = await openFreshTab({ viewport });
  });

  async function loadPageAndOpenLedger(): Promise<void> {
    await page.goto(site.url(path));
    await page.locator("ledger-live button.go").press("Enter");
  }

  const expectFailure = async (message: RegExp) => {
    await page.locator("ledger-live [role=status]", { hasText: message }).waitFor();
    expect(await page.locator("ledger-live button.stop").isVisible()).toBe(false);
  };

  test("when the reader cancels the download", async () => {
    await page.route(engineFile, () => undefined);
    await loadPageAndOpenLedger();
    const size = listSiteFiles()
      .filter((name) => /^database\/(?:engine|ledger)/.test(name))
      .reduce((sum, name) => sum + readSiteFile(name).length, 0);
    const formattedSize = `${(size / 1_000_000).toFixed(1)} MB`;
    expect(await page.locator("ledger-live .narrow-only").textContent()).toContain(formattedSize);
    // The other two files arrive and are counted.
    const missing = listSiteFiles().find((name) => name.startsWith("database/engine.wasm"));
    const receivedBytes = size - readSiteFile(missing ?? "").length;
    await page
      .locator(".count", {
        hasText: `${(receivedBytes / 1_000_000).toFixed(1)} MB of ${formattedSize}`,
      })
      .waitFor();
    await page.locator("ledger-live button.stop").press("Enter");
    await expectFailure(/Stopped/);
    const openButton = page.locator("ledger-live button.go");
    expect(await openButton.evaluate((element) => element === document.activeElement)).toBe(true);
  });

  // A further cause of an abandoned download.
  if (includesNightly) {
    test("when the download stalls", async () => {
      page = await openIsolatedTab(site, { viewport });
      await page.clock.install();
      await page.route(engineFile, () => undefined);
      await loadPageAndOpenLedger();
      await page.locator(".count", { hasText: "MB of" }).waitFor();
      await page.clock.runFor(31_000);
      await expectFailure(/stalled for 30 seconds/);
    });
  }

  test.each([
    [
      "a file is truncated",
      engineFile,
      { status: 200, body: "\u001f" },
      /1 bytes arrived instead of \d+\. Check your connection, and reload the page\.$/,
    ],
    ...nightly([
      "a file is missing",
      engineFile,
      { status: 404, body: "" },
      /the host answered with 404/,
    ]),
    ...nightly([
      "the worker is missing",
      workerScript,
      { status: 404, body: "" },
      /could not be opened/,
    ]),
  ] as const)("when %s", async (_, url, response, message) => {
    await page.route(url, (route) => route.fulfill(response));
    await loadPageAndOpenLedger();
    await expectFailure(message);
  });

  // A further cause of a worker that fails on startup.
  if (includesNightly) {
    test("when the worker's content security policy forbids WebAssembly", async () => {
      let policy = "";
      await page.route(workerScript, async (route) => {
        const response = await route.fetch();
        policy = response.headers()["content-security-policy"] ?? "";
        const headers = {
          ...response.headers(),
          "content-security-policy": policy.replace("'wasm-unsafe-eval'", ""),
        };
        await route.fulfill({ response, headers });
      });
      await loadPageAndOpenLedger();
      await expectFailure(/WebAssembly/);
      expect(policy).toContain("'wasm-unsafe-eval'");
    });
  }

  test("when the worker throws on startup", async () => {
    await page.route(workerScript, (route) =>
      route.fulfill({ contentType: "text/javascript", body: 'throw new Error("planted")' }),
    );
    await loadPageAndOpenLedger();
    await expectFailure(/planted/);
  });

  test("when JavaScript is disabled, and shows the static balances instead", async () => {
    const noScriptPage = await openIsolatedTab(site, { javaScriptEnabled: false });
    await noScriptPage.goto(site.url(path));
    expect(await noScriptPage.locator("ledger-live").isVisible()).toBe(false);
    expect(await noScriptPage.locator("table.balances").isVisible()).toBe(true);
    expect(await noScriptPage.locator("noscript").first().isVisible()).toBe(true);
  });
});
