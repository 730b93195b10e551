import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { includesNightly, nightly } from "../support/nightly.ts";
import { tabThroughElement } from "./support/keyboard-walk.ts";
import { recordRequests } from "./support/requests.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { expectLegibleInUse } from "./support/widget-in-use.ts";

const site = setUpSite();
/** For the tests that do not open the editor. */
const unrenderedSite = setUpSite({ rendersFrames: false });

const scenarios = [
  "correction-in-two",
  "correction-in-one",
  "lost-update",
  "lost-update-mended",
  "outbox-by-id",
  "outbox-below-watermark",
  "overtaking",
  "overtaking-mended",
  "check-then-act",
  "unique-key",
];
const demoPath = "demos/interleavings";
const getRunPath = (scenario: string) => `runs/interleaving/${scenario}`;
/** The demo shows one schedule, and each scenario's run page shows its own. */
const schedulePaths = [demoPath, ...(includesNightly ? scenarios : ["unique-key"]).map(getRunPath)];
const pageErrors: string[] = [];

async function open(
  language: string,
  { path = demoPath, fragment = "", javaScriptEnabled = true, fixture = site } = {},
): Promise<Page> {
  // Reduced motion brings a focused element into view at once, without smooth scrolling.
  const page = javaScriptEnabled
    ? await createSharedTab(fixture)({ reducedMotion: "reduce" })
    : await openIsolatedTab(fixture, { reducedMotion: "reduce", javaScriptEnabled });
  page.on("console", (message) => {
    if (/Content Security Policy/i.test(message.text())) pageErrors.push(message.text());
  });
  page.on("pageerror", (error) => pageErrors.push(error.message));
  await page.goto(fixture.url(`${language}/${path}/${fragment}`));
  return page;
}

async function openAllFolds(page: Page): Promise<Page> {
  await page.locator(".fold").evaluateAll((folds) => {
    for (const fold of folds) fold.setAttribute("open", "");
  });
  return page;
}

const getStepControls = (figure: Locator) => ({
  slider: figure.locator("schedule-scrub input"),
  status: figure.locator("schedule-scrub [role=status]"),
  currentRow: figure.locator("tr[aria-current=step]"),
});

test.each(schedulePaths)(
  "without JavaScript, %s shows its schedule as a diagram and a table",
  async (path) => {
    const page = await openAllFolds(
      await open("ja", { path, javaScriptEnabled: false, fixture: unrenderedSite }),
    );
    const figure = page.locator("figure.schedule");
    expect(await figure.locator(".turns table:visible").count()).toBe(1);
    expect(await figure.getByRole("img").getAttribute("aria-label")).toContain("1. ");
    const boxes = await figure.locator(".turns table:visible .box").allTextContents();
    expect(boxes.filter((text) => text === "")).toEqual([]);
    const steps = Number(await figure.getAttribute("data-steps"));
    expect(await figure.locator("tr[data-step]").count()).toBe(steps + 1);
    expect(await figure.locator(".turns .column:visible").count()).toBe(steps);
    // Every schedule that ran on a server matched the model.
    expect((await figure.locator(".mark.good").count()) > 0).toBe(!path.includes("lost-update"));
    expect(await figure.locator(".mark.bad").count()).toBe(0);
  },
);

test.each([390, 1280])(
  "the demo's diagram starts in the first screen at %i pixels",
  async (width) => {
    const page = await createSharedTab(unrenderedSite)({ viewport: { width, height: 800 } });
    await page.goto(unrenderedSite.url(`en/${demoPath}/`));
    expect((await page.locator(".turns .box:visible").first().boundingBox())?.y).toBeLessThan(750);
  },
);

test.each(schedulePaths)(
  "the schedule of %s can be stepped through by keyboard, and each step is announced and highlighted",
  async (path) => {
    const page = await openAllFolds(await open("en", { path, fixture: unrenderedSite }));
    const figure = page.locator("figure.schedule");
    const { slider, status, currentRow } = getStepControls(figure);
    const steps = Number(await figure.getAttribute("data-steps"));
    for (let step = 1; step <= steps; step += 1) {
      await slider.press("ArrowRight");
      expect(await status.textContent()).toContain(`Step ${step} of ${steps}: `);
      expect(await currentRow.getAttribute("data-step")).toBe(String(step));
      expect(await figure.locator(".turns .column.now:visible").getAttribute("data-column")).toBe(
        String(step),
      );
    }
    const id = await figure.getAttribute("id");
    await expect.poll(() => new URL(page.url()).hash).toBe(`#${id}:${steps}`);
  },
);

test("a link to a step of a schedule opens that step and highlights the handler's line, and Previous goes back one step", async () => {
  const page = await open("en", {
    path: getRunPath("lost-update"),
    fragment: "#schedule-interleaving-lost-update:4",
    fixture: unrenderedSite,
  });
  const figure = page.locator("#schedule-interleaving-lost-update");
  const { status, currentRow } = getStepControls(figure);
  await expect.poll(() => status.textContent()).toContain("violates “no withdrawal is lost”");
  const line = Number(await page.locator(".line.now > .number").textContent());
  expect(accountSource.split("\n")[line - 1]).toContain("def withdraw(");
  await figure.getByText("Previous").press("Enter");
  expect(await currentRow.getAttribute("data-step")).toBe("3");
  expect(await status.textContent()).toContain("writes balance = 80");
  expect(await page.locator(".line.now").count()).toBe(1);
});

const readSource = (path: string): string =>
  readFileSync(`content/demos/interleaving/${path}`, "utf8");
const accountSource = readSource("lost-update/account.bosatsu");

/** Simulates Ctrl+V without using this machine's clipboard. */
function paste(target: Element, text: string): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  target.dispatchEvent(
    new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
  );
}

/** Returns keyboard helpers for the interactive scenario editor, which the site calls the lab. */
function getLab(page: Page) {
  // Use XPath, because a CSS selector checks each of the page's thousands of elements for a shadow tree.
  const workbench = page.locator("//interleave-here");
  const status = workbench.locator(".lab > [role=status]");
  const editor = workbench.locator(".cm-content");
  return {
    workbench,
    status,
    editor,
    press: (name: string) => workbench.getByRole("button", { name, exact: true }).press("Enter"),
    openEditor: async (): Promise<void> => {
      await workbench.getByRole("button", { name: "Edit the sources" }).press("Enter");
      await editor.waitFor();
    },
    choose: async (id: string): Promise<void> => {
      await workbench.locator("select").selectOption(`interleaving/${id}`);
      await workbench.locator("[role=tab]", { hasText: ".json" }).waitFor();
      await status.getByText("Edit the files").waitFor();
    },
    /** Replaces a whole file by pasting. */
    write: async (file: string, text: string): Promise<void> => {
      await workbench.locator("[role=tab]", { hasText: file }).press("Enter");
      await editor.press("Control+a");
      await editor.evaluate(paste, text);
    },
    run: async (expectedStatus: string): Promise<void> => {
      await workbench.getByRole("button", { name: "Run it here" }).press("Enter");
      await status.getByText(expectedStatus).waitFor();
    },
  };
}

test("the scenario editor reproduces the published result, and runs edits of the handlers and properties", async () => {
  const page = await open("en");
  const { workbench, status, openEditor, choose, write, run } = getLab(page);
  await openEditor();
  await choose("lost-update");
  await workbench
    .getByRole("button", { name: "Run it here" })
    .evaluate((button) => button.scrollIntoView({ block: "end" }));
  await run("matches the published result");
  await expect
    .poll(() => status.evaluate((it) => innerHeight - it.getBoundingClientRect().bottom))
    .toBeGreaterThan(0);
  expect(await status.textContent()).toContain("Violated: no withdrawal is lost.");
  expect(await workbench.locator("#schedule-here .turns table:visible").count()).toBe(1);
  await getStepControls(workbench.locator("#schedule-here")).slider.press("End");
  expect(await getStepControls(workbench.locator("#schedule-here")).status.textContent()).toContain(
    "violates",
  );

  const steps = "  seen <- balance.read().bind()\n  balance.write(seen.sub(amount))\n";
  expect(accountSource).toContain(steps);
  const inTransaction = `  transaction((\n${steps.replace(/^/gm, "  ").trimEnd()}\n  ))\n`;
  await write("account.bosatsu", accountSource.replace(steps, inTransaction));
  await status.getByText("from before this edit").waitFor();
  expect(await status.textContent()).not.toContain("reproduced");
  await run("Every property holds.");
  expect(await status.textContent()).toContain("edited");

  await write("account.bosatsu", accountSource.replace("seen <-", "sen <-"));
  await run("so nothing ran");
  expect(await status.locator("pre").textContent()).toContain("account.bosatsu:");

  await write("account.bosatsu", accountSource);
  // A name that the reader typed must be shown as text, even if it looks like markup.
  const properties = readSource("lost-update/account.properties.bosatsu");
  const propertiesWithMarkup = properties.replaceAll("no withdrawal", "<img src=x>");
  await write("account.properties.bosatsu", propertiesWithMarkup);
  await run("Violated: <img src=x> is lost.");
  expect(await workbench.locator("img").count()).toBe(0);
});

test("the edit that the page suggests fixes its scenario, also during a run, and outlasts another scenario and a reload", async () => {
  const page = await open("en");
  const { status, openEditor, choose, write, press, run } = getLab(page);
  await openEditor();
  const { promise: isEdited, resolve } = Promise.withResolvers<void>();
  await page.route("**/_astro/solver.worker-*.js", (route) =>
    isEdited.then(() => route.continue()),
  );
  await press("Run it here");
  const scenario = readSource("correction/in-two.json");
  await write("in-two.json", scenario.replace("amend_in_two", "amend_in_one"));
  resolve();
  await status.getByText(/Every property holds|Violated/).waitFor();
  expect(await status.textContent()).toContain("Every property holds.");

  await openEditor();
  await choose("lost-update");
  await expect.poll(() => page.url()).toMatch(/lost-update$/);
  await page.reload();
  await status.getByText("Violated").waitFor();
  await choose("correction-in-two");
  await expect.poll(() => page.url()).toMatch(/correction-in-two/);
  expect(page.url()).toMatch(/&in-two\.json=/);
  await page.reload();
  await run("Every property holds.");
});

test("the repair that the page describes outdates the last result, also after a copied link, and matches on PostgreSQL", async () => {
  const page = await open("en");
  const { workbench, status, openEditor, write, press, run } = getLab(page);
  await openEditor();
  await run("Violated");
  const [, from = "", to = "", begin, commit] = await page
    .locator("p", { hasText: "Then fix the bug" })
    .locator("code:not(:text-is('steps'))")
    .allTextContents();
  await write(
    "in-two.json",
    readSource("correction/in-two.json")
      .replace(from, to)
      .replace(/"select outcome[^"]*an_id\('reversal'\)/, `${begin} $&`)
      .replace(/"select outcome[^"]*an_id\('second'\)[^"]*"/, `$&${commit}`),
  );
  await press("Copy link");
  await workbench.getByText("Link copied").waitFor();
  expect(await status.textContent()).toContain("from before this edit");
  const getOpacity = () =>
    workbench.locator(".drawn").evaluate((it) => getComputedStyle(it).opacity);
  expect(await getOpacity()).toBe("0.45");
  expect(await workbench.locator(".drawn button.go").isDisabled()).toBe(true);
  await run("Every property holds.");
  expect(await getOpacity()).toBe("1");
  await workbench.getByRole("button", { name: "Run it on PostgreSQL" }).press("Enter");
  expect(await workbench.locator(".told .mark").getAttribute("class")).toContain("good");
});

// `demo.test.ts` checks the same features in the admission demo.
if (includesNightly) {
  test("the scenario editor underlines errors in handlers and scenarios, and shows types", async () => {
    const page = await open("en");
    const { workbench, editor, openEditor, choose, press, write } = getLab(page);
    await openEditor();
    await choose("lost-update");
    await workbench.getByText("No problems.").waitFor();
    await write("account.bosatsu", accountSource.replace("seen.sub(amount)", "seen.sub(amuont)"));
    await workbench.locator(".flaws button", { hasText: "amuont" }).waitFor();
    await expect
      .poll(() => workbench.locator(".cm-lintRange-error").first().textContent())
      .toBe("amuont");
    await workbench
      .locator(".cm-line span", { hasText: /^withdraw$/ })
      .last()
      .hover();
    await workbench.locator(".type-found").waitFor();
    expect(await workbench.locator(".type-found").textContent()).toContain(
      "withdraw: Int -> IO[()]",
    );
    await press("Reset to the published files");
    await workbench.getByText("No problems.").waitFor();
    // An error in the scenario also has a location, which its list entry jumps to.
    const scenario = readSource("lost-update/apart.json").replace('"withdraw"', '"withdrow"');
    await write("apart.json", scenario);
    await workbench.locator(".flaws button", { hasText: "apart.json" }).press("Enter");
    await expect
      .poll(() => workbench.locator(".cm-lintRange-error").first().textContent())
      .toContain("withdrow");
    expect(await editor.evaluate(hasFocusInShadow)).toBe(true);
    // Tab leaves the editor, as it leaves any text box.
    await editor.press("Tab");
    expect(await editor.evaluate(hasFocusInShadow)).toBe(false);
  });
}

test("the scenario editor runs an edit that breaks a property, and its URL restores the demo, edits and step in a new page", async () => {
  const page = await open("en");
  const { workbench, status, openEditor, choose, write, run } = getLab(page);
  await openEditor();
  await choose("lost-update-mended");
  await write(
    "account.bosatsu",
    accountSource.replace("transaction(withdraw(amount))", "withdraw(amount)"),
  );
  await run("Violated: no withdrawal is lost.");
  expect(await status.locator("pre").textContent()).toContain("UnusedImport (lint)");
  await getStepControls(workbench.locator("#schedule-here")).slider.press("End");
  await workbench.getByRole("button", { name: "Previous" }).press("Enter");
  await expect.poll(() => new URL(page.url()).hash).toMatch(/&step=3&account\.bosatsu=[\w-]+$/);
  const { hash } = new URL(page.url());
  expect(hash).toContain("#i1:demo=interleaving/lost-update-mended&");

  const restoredPage = await open("ja", { fragment: hash });
  const lab = getLab(restoredPage);
  await lab.status.getByText("破れた性質：「出金は失われない」").waitFor();
  expect(await lab.workbench.locator("select").inputValue()).toBe(
    "interleaving/lost-update-mended",
  );
  const { currentRow } = getStepControls(lab.workbench.locator("#schedule-here"));
  await expect.poll(() => currentRow.getAttribute("data-step")).toBe("3");
  // The page shows the step first, and updates the URL only after it has compressed the edits.
  await expect.poll(() => new URL(restoredPage.url()).hash).toBe(hash);
});

test.each([
  ["#i1:demo=interleaving/lost-update&apart.json=<img src=x onerror=alert(1)>", "malformed"],
  ...nightly(
    ["#i9:demo=interleaving/lost-update", "another version"],
    ["#i1:demo=none", "malformed"],
  ),
] as const)(
  "the invalid URL fragment %s shows an error and does not open the scenario editor",
  async (fragment, message) => {
    const page = await open("en", { fragment, fixture: unrenderedSite });
    const { workbench, editor } = getLab(page);
    await workbench.locator("> :first-child", { hasText: message }).waitFor();
    expect(await workbench.locator("[role=alert] *").count()).toBe(0);
    expect(await editor.count()).toBe(0);
  },
);

test("the keyboard reaches every control of the interleavings demo in document order, and its widgets pass axe and fit a phone", async () => {
  const page = await open("en");
  const { workbench, openEditor, run } = getLab(page);
  await openEditor();
  await run("matches the published result");
  for (const part of ["schedule-scrub", "schedule-in-tab", "interleave-here"]) {
    const { stops, ...rest } = await tabThroughElement(page, part);
    expect(rest, part).toEqual({
      unreachedControls: [],
      outOfOrderStops: [],
      stopsWithoutVisibleFocus: [],
      canLeaveAndReturn: true,
    });
    expect(stops.length, part).toBeGreaterThan(0);
  }
  // The file tabs are a single tab stop, and the arrow keys move between them.
  const tab = workbench.locator("[role=tab]");
  await tab.first().press("ArrowRight");
  expect(await tab.nth(1).evaluate((element) => element === document.activeElement)).toBe(true);
  expect(await workbench.locator(".cm-content").getAttribute("aria-label")).toBe(
    "correction.properties.bosatsu",
  );
  // Space works like Enter, and the buttons do not step past either end.
  const { status } = getStepControls(page.locator("figure.schedule").first());
  const first = page.locator("figure.schedule").first();
  await first.getByRole("button", { name: "Previous" }).press("Enter");
  expect(await status.textContent()).toContain("Step 0 of 2");
  await first.getByRole("button", { name: "Next" }).press("Space");
  expect(await status.textContent()).toContain("Step 1 of 2");

  const schedule = "#schedule-interleaving-correction-in-two";
  await page.evaluate((hash) => location.assign(hash), `${schedule}:2`);
  const { currentRow } = getStepControls(page.locator(schedule));
  await expect.poll(() => currentRow.getAttribute("data-step")).toBe("2");
  const within = [schedule, "interleave-here", "schedule-in-tab"];
  await expectLegibleInUse(site, within);
});

test("a schedule with overlapping transactions says why it cannot run in the browser", async () => {
  const page = await open("en", { path: getRunPath("outbox-by-id"), fixture: unrenderedSite });
  expect(await page.locator("schedule-in-tab").count()).toBe(0);
  expect(
    await page.getByText("needs two connections, and PGlite has only one").textContent(),
  ).toContain("at step 2, “second” begins while the transaction of “first” is still open");
});

test("a schedule runs on PostgreSQL in the browser, and is shown beside the model's and the server's results", async () => {
  const page = await openAllFolds(await open("en", { fixture: unrenderedSite }));
  const databaseRequests = recordRequests(page, /\/database\//);
  const runSchedule = async (run: string) => {
    const figure = page.locator(`#schedule-interleaving-${run}`);
    await getStepControls(figure).slider.press("ArrowRight");
    const panel = page.locator(`#schedule-interleaving-${run} ~ schedule-in-tab`).first();
    await panel.getByRole("button", { name: "Run it on PostgreSQL" }).press("Enter");
    await panel.getByText("matched the model").waitFor();
    const steps = Number(await figure.getAttribute("data-steps"));
    // Two more lanes: one for the server and one for the browser.
    expect(await figure.locator(".turns table:visible tr:has(.further)").count()).toBe(2);
    expect(await figure.locator(".steps thead th").last().textContent()).toBe("PGlite");
    expect(await figure.locator(".turns .further .bad:visible").count()).toBe(0);
    // The current step stays selected, and the controls keep working.
    const { slider, currentRow } = getStepControls(figure);
    expect(await figure.locator(".turns .column.now:visible").getAttribute("data-column")).toBe(
      "1",
    );
    await slider.press("ArrowRight");
    expect(await currentRow.getAttribute("data-step")).toBe("2");
    const lastCells = figure.locator(".steps tbody tr td:last-child");
    const statusText = (await panel.locator(".told").textContent()) ?? "";
    return { statusText, steps, cells: (await lastCells.allTextContents()).slice(1) };
  };
  expect(databaseRequests).toEqual([]);
  const twoTransactions = await runSchedule("correction-in-two");
  expect(databaseRequests).toHaveLength(3);
  expect(twoTransactions.statusText).toContain(`after all ${twoTransactions.steps} steps`);
  expect(twoTransactions.cells).toEqual(twoTransactions.cells.map(() => "matches the model"));
  await page.goto(unrenderedSite.url(`en/${getRunPath("correction-in-one")}/`));
  await openAllFolds(page);
  const oneTransaction = await runSchedule("correction-in-one");
  expect(oneTransaction.statusText).toContain(`after 2 of ${oneTransaction.steps} steps`);
  expect(oneTransaction.cells).toEqual(["–", "matches the model", "matches the model"]);
});

test("SQL statements that differ from the model are detected in the browser", async () => {
  const page = await open("en");
  const { workbench, openEditor, choose, write, run } = getLab(page);
  await openEditor();
  await choose("check-then-act");
  await run("matches the published result");
  const figure = workbench.locator("#schedule-here");
  // The result equals the published one, so the server's recorded steps apply to it.
  expect(await figure.locator(".steps thead th").last().textContent()).toBe("PostgreSQL");
  const guardedScenario = readSource("idempotency/check-then-act.json")
    .replace("key text not null)", "key text not null unique)")
    .replaceAll("not is_paid", "not is_paid on conflict (key) do nothing");
  await write("check-then-act.json", guardedScenario);
  await run("Violated: nothing is paid twice.");
  await workbench.getByRole("button", { name: "Run it on PostgreSQL" }).press("Enter");
  await workbench.getByText("differs from the model").waitFor();
  expect(await workbench.locator(".told").textContent()).toContain(
    'step 4, one: payments should be ["k1","k1"], but is ["k1"].',
  );
  expect(await figure.locator(".turns .further .bad:visible").count()).toBe(1);
});

// `live-ledger.test.ts` cancels the same download.
if (includesNightly) {
  test("a stalled database download can be cancelled", async () => {
    const page = await open("ja", { fixture: unrenderedSite });
    await page.route("**/database/engine.wasm-*", () => undefined);
    const panel = page.locator("schedule-in-tab").first();
    await panel.locator("button.go").press("Enter");
    await panel.locator("button.stop").press("Enter");
    await panel.getByText("止めました").waitFor();
    expect(
      await panel.locator("button.go").evaluate((element) => element === document.activeElement),
    ).toBe(true);
  });
}

function hasFocusInShadow(element: Element): boolean {
  const root = element.getRootNode();
  return root instanceof ShadowRoot && root.activeElement === element;
}

// `rerun.test.ts` and `demo.test.ts` also stop a running solver.
if (includesNightly) {
  test("a run in the scenario editor that never finishes can be cancelled", async () => {
    const page = await open("ja");
    await page.route("**/_astro/solver.worker-*.js", (route) =>
      route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {}" }),
    );
    const workbench = page.locator("interleave-here");
    await workbench.locator("button.edit").press("Enter");
    await workbench.locator(".cm-content").waitFor();
    await workbench.locator(".lab button.go").press("Enter");
    await workbench.locator(".lab button.stop").press("Enter");
    await workbench.getByText("答えが出る前に止めました").waitFor();
  });
}

test("the interleavings page had no content security policy violation or script error", () => {
  expect(pageErrors).toEqual([]);
});
