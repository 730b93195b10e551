import type { Browser, KeyInput, Page } from "puppeteer-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { base, dist } from "../support/built-site.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

type Widget = {
  readonly name: string;
  readonly path: string;
  /** The control, and the key that changes it. */
  readonly control: string;
  readonly key: KeyInput;
  /** The element with the result. */
  readonly result: string;
  /** Matches the result only while the control has its initial value. */
  readonly initial?: RegExp;
  /** Matches the result only after the change. */
  readonly changed?: RegExp;
  /** The elements to press before the control can be used. Such a control does nothing without the script. */
  readonly opens?: readonly string[];
  /** The element that starts a run, unless the change does. */
  readonly start?: string;
  /** Matches the URL once it has the change. */
  readonly fragment?: RegExp;
  /** The files that a run waits for. */
  readonly loads?: RegExp;
};

const admissionPost = "en/blog/admission-without-locks/";

const widgets: readonly Widget[] = [
  {
    name: "the fix of a race",
    path: "en/",
    control: 'race-here input[value="2"]',
    key: "Space",
    result: "race-here [role=status]",
    initial: /Sold twice/,
    // A saved state may be in the middle of the replay.
    changed: /Sold once|Safe\./,
    fragment: /turns=\d{3}/,
    loads: /race\.json$/,
  },
  {
    name: "the mode of the hot account",
    path: admissionPost,
    control: "hot-account [value=batch]",
    key: "Space",
    result: "hot-account [role=status]",
    initial: /for the lock/,
    changed: /together/,
    loads: /payouts\.bosatsu$/,
  },
  {
    name: "the slider of an escrow figure",
    path: admissionPost,
    control: "no-lock input",
    key: "End",
    result: "figure.no-lock figcaption",
    changed: /You changed an amount/,
  },
  {
    name: "the slider of a correction",
    path: "en/blog/the-append-only-ledger/",
    opens: [],
    control: "correct-bill input",
    key: "End",
    result: "correct-bill",
    changed: /90,000/,
  },
  {
    name: "the forged file",
    path: "en/audit/",
    control: "forge-file textarea",
    key: "x",
    result: "forge-file [data-part=light]",
    initial: /Output matches/,
    changed: /Changed on line/,
  },
  {
    name: "the options of the audit",
    path: "en/audit/",
    opens: ["audit-here .options > summary"],
    control: "audit-here .options input",
    key: "Space",
    start: "audit-here .go",
    result: "audit-here",
    loads: /\/audit\.js$/,
    changed: /since the audit started/,
  },
  {
    name: "the workbench's slider",
    path: "en/demos/admission/",
    control: "admission-workbench [name=hotShare]",
    key: "End",
    result: "admission-workbench .share output",
    initial: /sample/,
    changed: /100 %/,
    fragment: /hot=100/,
    loads: /workbench\.[\w-]+\.js$/,
  },
  {
    name: "the scenario of the interleavings demo",
    path: "en/demos/interleavings/",
    opens: ["interleave-here .edit"],
    control: "interleave-here select",
    key: "ArrowDown",
    start: "interleave-here .go",
    result: "interleave-here .lab > [role=status]",
    initial: /Violated/,
    changed: /Every property holds|Edit the files/,
    fragment: /correction-in-one/,
    loads: /solver\.worker/,
  },
  {
    name: "the editor of Rerun",
    path: "en/notes/gallery/",
    opens: [],
    control: "receipts-rerun textarea",
    key: "Space",
    start: "receipts-rerun button",
    result: "receipts-rerun [role=status]",
    initial: /published bytes/,
    changed: /Your own result/,
    loads: /\/sorts\.mjs$/,
  },
];

/** Tests that every widget shows the result of its controls. The browser must have no back/forward cache. */
export function testWidgetState(openBrowser: () => Promise<Browser>): void {
  let server: SiteServer;
  let browser: Browser;
  let page: Page;
  let gate: { pattern: RegExp; outcome: Promise<boolean>; count: number } | undefined;

  beforeAll(async () => {
    server = await serveSite(dist, base, async (pathname) => {
      if (gate?.pattern.test(pathname) !== true) return true;
      gate.count += 1;
      return gate.outcome;
    });
    browser = await openBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await server?.close();
  });
  beforeEach(async () => {
    gate = undefined;
    // A new context has an empty cache, so every request reaches the gate.
    page = await (await browser.createBrowserContext()).newPage();
    page.setDefaultTimeout(120_000);
  });
  afterEach(() => page.browserContext().close());

  const getUrl = (path: string) => `${server.origin}${base}${path}`;
  const readText = (selector: string) =>
    // biome-ignore lint/performance/useDomNodeTextContent: hidden text must not count
    page.$eval(selector, (element) => (element as HTMLElement).innerText);
  const press = async (selector: string, key: KeyInput = "Enter") => {
    await page.waitForSelector(`${selector}:not([disabled], [hidden])`);
    await page.focus(selector);
    await page.keyboard.press(key);
  };
  const open = async ({ path, opens = [] }: Widget) => {
    await page.goto(getUrl(path));
    for (const selector of opens) await press(selector);
  };
  /** Holds the matching requests back. */
  const hold = (pattern: RegExp) => {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const held = { pattern, outcome: promise, count: 0 };
    gate = held;
    return {
      reached: () => expect.poll(() => held.count).toBeGreaterThan(0),
      release: () => resolve(true),
      fail: () => resolve(false),
    };
  };
  const isChanged = ({ control }: Widget) =>
    page.$eval(control, (element) => {
      if (element instanceof HTMLSelectElement) return element.selectedIndex > 0;
      const { value, defaultValue, checked, defaultChecked } = element as HTMLInputElement;
      return element.matches("[type=radio], [type=checkbox]")
        ? checked !== defaultChecked
        : value !== defaultValue;
    });
  const expectAgreement = (widget: Widget) =>
    expect
      .poll(async () => {
        const { initial, changed } = widget;
        const [hasChanged, text] = [await isChanged(widget), await readText(widget.result)];
        const [own, other] = hasChanged ? [changed, initial] : [initial, changed];
        // A widget with a start button may also have no result.
        const isIdle = widget.start !== undefined && !hasChanged && !/…/.test(text);
        return (isIdle || own?.test(text) !== false) && other?.test(text) !== true
          ? "agreement"
          : `the control is ${hasChanged ? "changed" : "unchanged"} beside: ${text}`;
      })
      .toBe("agreement");

  describe.for(widgets)("$name agrees with its result", (widget) => {
    const { control, key, start, loads } = widget;
    const isAudit = start?.startsWith("audit") === true;

    if (!isAudit) {
      test("after Back, and after a reload", async () => {
        await open(widget);
        await press(control, key);
        if (start !== undefined) await press(start);
        await expectAgreement(widget);
        expect(await isChanged(widget)).toBe(true);
        const { fragment } = widget;
        if (fragment) await expect.poll(() => page.evaluate(() => location.hash)).toMatch(fragment);
        await page.goto(getUrl("icon.svg"));
        await page.goBack();
        if (fragment) await expect.poll(() => isChanged(widget)).toBe(true);
        await expectAgreement(widget);
        await page.reload();
        await expectAgreement(widget);
      });
    }

    if (widget.opens === undefined) {
      test("after a change before its script has loaded", async () => {
        const scripts = hold(/\.js$/);
        const loaded = page.goto(getUrl(widget.path));
        await scripts.reached();
        // A browser's driver may wait for the navigation to end, so the page is asked directly.
        await expect.poll(() => page.$(control).catch(() => null)).not.toBeNull();
        await page.focus(control);
        await page.keyboard.press(key);
        scripts.release();
        await loaded;
        await expectAgreement(widget);
        expect(await isChanged(widget)).toBe(true);
      });
    }

    if (loads === undefined) return;

    test("after a change during a run", async () => {
      const files = hold(loads);
      await open(widget);
      await press(start ?? control, start === undefined ? key : "Enter");
      await files.reached();
      // The arrow key selects the previous option, or lowers a slider for a moment.
      if (start === undefined) await page.keyboard.press("ArrowLeft");
      await press(control, key);
      files.release();
      await expectAgreement(widget);
    });

    test("or the widget says that loading has failed", async () => {
      hold(loads).fail();
      await open(widget);
      await press(start ?? control, start === undefined ? key : "Enter");
      await expect.poll(() => readText("main")).toMatch(/could not (be loaded|run)/);
      const text = await readText(widget.result);
      const isOutdated = (await page.$("[data-outdated]")) !== null;
      const isStale = (await isChanged(widget)) && widget.initial?.test(text) === true;
      expect(isStale && !isOutdated).toBe(false);
    });
  });

  describe("a saved state", () => {
    const workbench = "admission-workbench";
    const readHash = () => page.evaluate(() => location.hash);
    const expectText = (selector: string, text: string) =>
      expect.poll(() => readText(selector).catch(() => "")).toContain(text);
    const goBack = () => page.evaluate(() => history.back());
    /** Lowers the amount of the selected transfer, which edits the batch. */
    const editBatch = async () => {
      await page.goto(getUrl("en/demos/admission/"));
      await press(`${workbench} [name=amount]`, "Home");
      await expectText(`${workbench} .tiles`, "A→C\n1\n");
      await expect.poll(readHash).toContain("batch=");
    };

    test("survives a link to the content, a reload and Back", async () => {
      await editBatch();
      await press(".skip");
      await expect.poll(readHash).toBe("#text");
      await page.reload();
      await expectText(`${workbench} .tiles`, "A→C\n1\n");
      await goBack();
      await expect.poll(readHash).toContain("batch=");
    });

    test("stays in the URL beside that of another widget", async () => {
      await page.goto(getUrl("en/demos/interleavings/#i1:demo=interleaving/lost-update"));
      await expectText("interleave-here", "Violated");
      await press("schedule-scrub input", "End");
      await expect.poll(readHash).toMatch(/^#i1:demo=interleaving\/lost-update;schedule-.*:2$/);
      const link = await page.evaluate(() => location.href);
      await page.goto(getUrl("icon.svg"));
      await page.goto(link);
      await expectText("schedule-scrub", "Step 2 of 2");
      await expectText("interleave-here", "Violated: no withdrawal is lost");
    });

    test.for([
      ["a preset", [], "[data-does=hot]", "Enter"],
      ["a new seed", [".settings > summary"], "[name=seed]", "ArrowUp"],
    ] as const)("returns with Back after %s, as a notice says", async ([, opens, control, key]) => {
      await editBatch();
      for (const selector of opens) await press(`${workbench} ${selector}`);
      await press(`${workbench} ${control}`, key);
      await expectText(`${workbench} [role=alert]`, "Back button restores it");
      await expectText(`${workbench} .tiles`, "t24");
      await goBack();
      await expectText(`${workbench} .tiles`, "A→C\n1\n");
      expect(await page.$(`${workbench} [role=alert]`)).toBeNull();
    });

    test("survives a reload if it is too long for the URL", async () => {
      await page.goto(getUrl("en/demos/admission/#w1:n=2000"));
      await expectText(`${workbench} [role=status]`, "edited");
      await press(`${workbench} [name=amount]`, "Home");
      await expect.poll(readHash).toBe("");
      await page.reload();
      await expectText(`${workbench} .share output`, "drag to replace your batch");
    });

    test("gives each board of the page in the other language its fix", async () => {
      const fixes = ["race/last-ticket-for-update", "race/doctors"].map(
        (run) => `race-here input[data-run="${run}"]:not([data-level="1"]):not([checked])`,
      );
      await page.goto(getUrl("en/blog/races/"));
      for (const [index, fix] of fixes.entries()) {
        await press(fix, "Space");
        await expect.poll(async () => (await readHash()).split("r1:").length).toBe(index + 2);
      }
      await Promise.all([page.waitForNavigation(), press("header a[hreflang=ja]")]);
      for (const fix of fixes) await page.waitForSelector(`${fix}:checked`);
    });
  });
}
