import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { objectionsInBothColours } from "../../scripts/pages/axe.ts";
import { builtBytes, builtFiles } from "../support/built-site.ts";
import { walk } from "./support/keyboard-walk.ts";
import { openedSite } from "./support/opened-site.ts";
import { ownTab, sharedTab } from "./support/shared-tab.ts";

// The ledger in the tab, in a real browser: one that is opened once and worked at by keyboard, and
// others that do not get as far as that.

const path = "en/demos/ledger-live/";
const workerScript = "**/_astro/live-ledger.worker-*.js";
const engine = "**/database/engine.wasm-*.packed";

const site = openedSite({ draws: false });

describe("an open ledger", () => {
  let context: BrowserContext;
  let page: Page;
  const complaints: string[] = [];
  const requests: string[] = [];

  beforeAll(async () => {
    context = await site.browser.newContext({
      viewport: { width: 1280, height: 900 },
      reducedMotion: "reduce",
    });
    page = await context.newPage();
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(message.text());
    });
    page.on("pageerror", (error) => complaints.push(error.message));
    page.on("dialog", (dialog) => {
      complaints.push(`a dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    page.on("request", (request) => requests.push(request.url()));
    await page.goto(site.address(path));
  });

  afterAll(() => context?.close());

  async function open(): Promise<void> {
    await page.locator("ledger-live button.go").press("Enter");
    await page.locator("ledger-live .ledger-page").waitFor();
  }

  /** Moves on with the tabulator until something is in focus, as somebody without a mouse does. */
  async function tabTo(selector: string): Promise<void> {
    for (let pressed = 0; pressed < 80; pressed += 1) {
      await page.keyboard.press("Tab");
      if (await page.evaluate((it) => document.activeElement?.matches(it) === true, selector))
        return;
    }
    throw new Error(`the keyboard does not reach ${selector}`);
  }

  const part = (title: string) => page.locator("details.part", { hasText: title });
  const form = (title: string) =>
    page.locator(".form", { has: page.locator(`h4:text-is("${title}")`) });
  const journals = () => page.locator(".journal-list tbody");
  /** All but transaction ids, which refusals use up too. */
  const tables = () =>
    page.locator(".ledger-now :is(.balances, .journals, .feed)").allTextContents();
  /** Presses a button and gives what is then said in the part it belongs to. */
  async function said(within: ReturnType<typeof part>, name: string): Promise<string> {
    await within.getByRole("button", { name, exact: true }).press("Enter");
    const result = within.locator("> [role=status]").first();
    await expect.poll(async () => `${await result.textContent()}`).not.toMatch(/^(Working…)?$/);
    return (await result.textContent()) ?? "";
  }

  test("loads nothing before the button, then PostgreSQL from this host", async () => {
    expect(requests.filter((it) => /worker|database\//.test(it))).toEqual([]);
    await open();
    const loaded = requests.filter((it) => it.includes("/database/"));
    expect(loaded.map((it) => it.replace(/.*\/|-.*/g, "")).sort()).toEqual([
      "engine.data",
      "engine.wasm",
      "ledger.tar",
    ]);
    const bytes = builtBytes("artifacts/ledger/verify-clean/book.json").length;
    const opened = page.locator(".opened");
    expect(await opened.textContent()).toContain(
      `matches the published book.json byte for byte (${bytes} bytes)`,
    );
    expect(await opened.evaluate((it) => it.contains(document.activeElement))).toBe(true);
    expect(await journals().count()).toBe(10);
  });

  test("tells a story by keyboard, and each step is as told", async () => {
    const steps = [
      "spend",
      "amend",
      "remove",
      "settle",
      "unsettle",
      "forgive",
      "rewrite",
      "force",
      "drift",
      "heal",
      "forge",
      "remains",
    ];
    for (const name of steps) {
      await tabTo(`[data-step=${name}]`);
      await page.keyboard.press("Enter");
      const step = page.locator("li", { has: page.locator(`[data-step=${name}]`) });
      await step.locator(".verdict").waitFor();
      expect(await step.locator(".verdict").textContent(), name).toBe("as predicted");
    }
    expect(await journals().count()).toBe(17);
    expect(await page.locator(".feed li").last().textContent()).toContain("No money moved");
    // A correction and what it corrects lead to each other.
    const reversal = page.locator("#live-journal-14 a");
    await reversal.press("Enter");
    expect(await page.locator(":target").getAttribute("id")).toBe("live-journal-13");
    expect(await page.locator(":target a").textContent()).toBe("reversed by journal 14");
  });

  test("after a reload is what it was, from the steps that the tab kept", async () => {
    const before = await tables();
    await page.reload();
    expect(await page.locator("ledger-live").textContent()).toContain("saved steps");
    await open();
    expect(await tables()).toEqual(before);
  });

  test("goes back to its beginning", async () => {
    const over = part("Undo and reset");
    await over.locator("summary").press("Enter");
    expect(await said(over, "Undo the last step")).toContain("The last step was undone");
    expect(await said(over, "Start over")).toContain("reset to its initial state");
    expect(await over.textContent()).toContain("Saved steps: 0");
    expect(await journals().count()).toBe(10);
  });

  test("takes markup for text, in names and in titles", async () => {
    await part("Record your own events").locator("> summary").press("Enter");
    const joining = form("New member");
    await joining.locator("input").fill('<img src="x" onerror="alert(1)">');
    expect(await said(joining, "Add the member")).toContain(
      '<img src="x" onerror="alert(1)"> is now a',
    );
    const expense = form("Expense");
    await expense.getByLabel("Description").fill("<script>alert(2)</script>");
    await expense.getByLabel("Asha: Paid").fill("1000");
    expect(await said(expense, "Add the expense")).toContain("<script>alert(2)</script>");
    expect(await page.locator("ledger-live :is(img, script)").count()).toBe(0);
    expect(await page.locator(".ledger-now .balances th").allTextContents()).toContain(
      '<img src="x" onerror="alert(1)">',
    );
  });

  test("adds expenses in all five ways to share, with several payers, and amends one", async () => {
    const expense = form("Expense");
    await expense.getByLabel("Description").fill("Five ways");
    await expense.getByLabel("Currency").selectOption("KWD");
    await expense.getByLabel("Asha: Paid").fill("10.5");
    await expense.getByLabel("Jonas: Paid").fill("1.5");
    for (const [mode, label, first, second, lines] of [
      ["equal", "Included", "", "", 6],
      ["exact", "Amount owed", "4", "8", 4],
      ["shares", "Shares (integer)", "1", "2", 4],
      ["percent", "Percent", "33.3", "66.7", 4],
      ["adjustments", "Adjustment", "1", "0", 6],
    ] as const) {
      await expense.getByLabel("Split").selectOption(mode);
      if (mode !== "equal") {
        await expense.getByLabel(`Jonas: ${label}`).fill(first);
        await expense.getByLabel(`Mika: ${label}`).fill(second);
      }
      expect(await said(expense, "Add the expense"), mode).toMatch(
        new RegExp(`^Appended journal \\d+: Expense “Five ways”, ${lines} postings\\.`),
      );
    }
    const correcting = form("Amend an expense");
    await correcting.getByRole("button", { name: "Edit in the form" }).press("Enter");
    expect(await expense.getByLabel("Description").inputValue()).toBe(
      "Rail passes, booked from Pune",
    );
    await expense.getByLabel("Asha: Paid").fill("32000.50");
    expect(await said(expense, "Save as version 2")).toMatch(/reversal.*Expense “Rail/);
    expect(await said(correcting, "Delete")).toContain("Expense reversal");
    expect(await said(correcting, "Reverse the payment")).toContain("Payment reversal");
  });

  test("says in the program's words why it does not take something", async () => {
    const expense = form("Expense");
    await expense.getByLabel("Currency").selectOption("JPY");
    await expense.getByLabel("Split").selectOption("exact");
    await expense.getByLabel("Asha: Paid").fill("10.5");
    expect(await said(expense, "Add the expense")).toContain(
      "Asha: “10.5” is not a valid JPY amount. JPY has 0 decimal places.",
    );
    await expense.getByLabel("Asha: Paid").fill("10");
    await expense.getByLabel("Jonas: Paid").fill("");
    expect(await said(expense, "Add the expense")).toContain("evenly:");
  });

  test("shows an event in the outbox until the relay hands it over", async () => {
    const relay = form("Relay");
    await relay.getByLabel("Deliver events immediately").press("Space");
    const transfer = form("Payment or write-off");
    await transfer.getByLabel("Amount").fill("700");
    expect(await said(transfer, "Write off the debt")).toContain("there is no journal yet");
    const last = page.locator(".outbox tbody tr").last();
    expect(await last.textContent()).toContain("pending");
    expect(await said(relay, "Deliver pending events")).toContain("Events delivered: 1.");
    expect(await last.textContent()).toMatch(/delivered.*write_off:/);
    await relay.getByLabel("Deliver events immediately").press("Space");
  });

  test("refuses every tampering in the database's own words", async () => {
    const tamper = part("Try to rewrite history");
    await tamper.locator("> summary").press("Enter");
    for (const [name, words] of [
      ["The application updates an amount", "42501: permission denied for table postings"],
      ["The application deletes a journal", "42501: permission denied for table journals"],
      ["The application truncates the outbox", "42501: permission denied for table outbox"],
      ["The application disables a trigger", "42501: must be owner of table postings"],
      ["The application appends an unbalanced journal", "does not cancel out: JPY"],
      ["The application adds a posting to an old journal", "23514: new row for relation"],
      ["The owner updates an amount", "LG001: postings is append-only: UPDATE is refused"],
    ] as const) {
      expect(await said(tamper, name)).toContain(words);
    }
  });

  test("broken by its owner, is verified, and rebuilt as far as it can be", async () => {
    const breaking = part("Corrupt it as the owner");
    await breaking.locator("> summary").press("Enter");
    expect(await said(breaking, "Verify the ledger")).toContain("No problems found");
    await said(breaking, "Delete all balances");
    expect(await page.locator(".ledger-now .balances td").count()).toBe(0);
    expect(await said(breaking, "Verify the ledger")).toMatch(
      /Failed checks: 1.*balances that differ.*no row/,
    );
    expect(await said(breaking, "Rebuild the balances")).toMatch(
      /postings again.*No problems found/,
    );
    await said(breaking, "Delete a journal from the middle");
    expect(await said(breaking, "Verify the ledger")).toContain(
      "journals that break the hash chain",
    );
    expect(await said(breaking, "Rebuild the balances")).toMatch(/cannot repair.*problem sequence/);
    await said(part("Undo and reset"), "Undo the last step");
    await said(part("Undo and reset"), "Undo the last step");
    expect(await said(breaking, "Verify the ledger")).toContain("No problems found");
  });

  test("answers one statement that reads, and lets nothing else out of the console", async () => {
    const console = part("SQL console");
    await console.locator("> summary").press("Enter");
    for (const [sql, words] of [
      ["select count(*) as n from journals", "Rows: 1."],
      ["select 1; delete from balances", "42601: cannot insert multiple commands"],
      ["delete from balances", "25006: cannot execute DELETE in a read-only transaction"],
      ["reset role", "The query returned no rows."],
      ["set session authorization postgres", "The query returned no rows."],
      ["select current_user as u where current_user = 'ledger_app'", "Rows: 1."],
      ["copy balances to '/tmp/x'", "42501: permission denied to COPY to a file"],
      ["copy balances from stdin", "25006: cannot execute COPY FROM"],
      ["select * from generate_series(1, 500)", "Rows: 500 (showing the first 200)."],
      ["selec", "42601: syntax error"],
    ] as const) {
      await console.locator("textarea").fill(sql);
      expect(await said(console, "Run"), sql).toContain(words);
    }
  });

  test("is ended with an endless statement, and opened again with every step", async () => {
    const before = await tables();
    const console = part("SQL console");
    await console.locator("textarea").fill("select pg_sleep(86400)");
    await console.locator("textarea").press("Control+Enter");
    await console.getByRole("button", { name: "Stop" }).press("Enter");
    await console.getByText("you stopped it").waitFor();
    expect(await page.locator("ledger-live").getAttribute("aria-busy")).toBeNull();
    expect(await console.textContent()).toContain("restarted, and your steps were replayed");
    expect(await console.locator("button.go").evaluate((it) => it === document.activeElement)).toBe(
      true,
    );
    expect(await tables()).toEqual(before);
  });

  test("ends a statement that takes too long by itself", async () => {
    const console = part("SQL console");
    await page.clock.install();
    await console.locator("textarea").fill("select count(*) from generate_series(1, 1e15)");
    await console.locator("textarea").press("Control+Enter");
    await page.clock.fastForward(11_000);
    await console.getByText("timed out after 10 seconds").waitFor();
  });

  test("begins anew when it cannot be read after the steps that were kept", async () => {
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
    for (const it of await page.locator(".ledger-page details.part > summary").all())
      await it.press("Enter");
  });

  test("has every control as a stop of the keyboard, in order, and seen", async () => {
    await page.evaluate(() => {
      for (const it of document.querySelectorAll<HTMLDetailsElement>(".ledger-page details")) {
        it.open = true;
      }
    });
    const { stops, ...rest } = await walk(page, "ledger-live");
    expect(rest).toEqual({ missed: [], backward: [], unseen: [], leaves: true });
    for (const part of ["button Add the expense", "button Verify the ledger", "button Run"]) {
      expect(stops.join("\n")).toContain(part);
    }
  });

  test("has nothing that axe objects to, in both colours, and fits a phone", async () => {
    expect(await objectionsInBothColours(page, { within: ["ledger-live"] })).toEqual([]);
    for (const width of [320, 390]) {
      await page.setViewportSize({ width, height: 800 });
      const excess = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      expect(excess, `${width} pixels`).toBe(0);
    }
  });

  test("has asked no other host, and met no refusal by a policy", () => {
    expect(complaints).toEqual([]);
    expect(requests.filter((it) => !it.startsWith(site.origin))).toEqual([]);
  });
});

describe("a ledger that does not open", () => {
  const freshTab = sharedTab(site);
  const viewport = { width: 390, height: 800 };
  let page: Page;

  beforeEach(async () => {
    page = await freshTab({ viewport });
  });

  async function press(): Promise<void> {
    await page.goto(site.address(path));
    await page.locator("ledger-live button.go").press("Enter");
  }

  const told = async (words: RegExp) => {
    await page.locator("ledger-live [role=status]", { hasText: words }).waitFor();
    expect(await page.locator("ledger-live button.stop").isVisible()).toBe(false);
  };

  test("because the reader stopped it while bytes arrived", async () => {
    await page.route(engine, () => undefined);
    await press();
    const size = builtFiles()
      .filter((name) => /^database\/(?:engine|ledger)/.test(name))
      .reduce((sum, name) => sum + builtBytes(name).length, 0);
    const written = `${(size / 1_000_000).toFixed(1)} MB`;
    expect(await page.locator("ledger-live .narrow-only").textContent()).toContain(written);
    // The other two files arrive and are counted.
    const missing = builtFiles().find((name) => name.startsWith("database/engine.wasm"));
    const here = size - builtBytes(missing ?? "").length;
    await page
      .locator(".count", { hasText: `${(here / 1_000_000).toFixed(1)} MB of ${written}` })
      .waitFor();
    await page.locator("ledger-live button.stop").press("Enter");
    await told(/Stopped/);
    const go = page.locator("ledger-live button.go");
    expect(await go.evaluate((it) => it === document.activeElement)).toBe(true);
  });

  test("because nothing arrives any more", async () => {
    page = await ownTab(site, { viewport });
    await page.clock.install();
    await page.route(engine, () => undefined);
    await press();
    await page.locator(".count", { hasText: "MB of" }).waitFor();
    await page.clock.runFor(31_000);
    await told(/stalled for 30 seconds/);
  });

  test.each([
    ["a file is missing", engine, { status: 404, body: "" }, /the host answered with 404/],
    ["a file was cut off", engine, { status: 200, body: "\u001f" }, /1 bytes arrived instead of/],
    ["the worker is missing", workerScript, { status: 404, body: "" }, /could not be opened/],
  ] as const)("because %s", async (_, url, answer, words) => {
    await page.route(url, (route) => route.fulfill(answer));
    await press();
    await told(words);
  });

  test("because its policy lets the worker run no WebAssembly", async () => {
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
    await press();
    await told(/WebAssembly/);
    expect(policy).toContain("'wasm-unsafe-eval'");
  });

  test("because the worker fails as it starts", async () => {
    await page.route(workerScript, (route) =>
      route.fulfill({ contentType: "text/javascript", body: 'throw new Error("planted")' }),
    );
    await press();
    await told(/planted/);
  });

  test("because scripts do not run, leaves a page that reads whole", async () => {
    const plain = await ownTab(site, { javaScriptEnabled: false });
    await plain.goto(site.address(path));
    expect(await plain.locator("ledger-live").isVisible()).toBe(false);
    expect(await plain.locator("table.balances").isVisible()).toBe(true);
    expect(await plain.locator("noscript").first().isVisible()).toBe(true);
  });
});
