import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { fixtureText } from "./fixture-files.ts";
import { createSharedTab, decodeFragment, setUpSite } from "./support.ts";

const site = setUpSite();
const openFreshTab = createSharedTab(site);

/**
 * For each kind of link, a function that reads the state of the opened page. None of them depends on the page's
 * wording.
 */
const stateReaders = {
  workbench: async (page: Page) => {
    const workbench = page.locator("admission-workbench");
    const input = (name: string) => workbench.locator(`input[name=${name}]`);
    await workbench.locator("[role=status] .mark.edited").waitFor();
    const numbers = ["count", "hotShare", "seed", "searchBound"];
    return {
      numbers: await Promise.all(numbers.map((name) => input(name).inputValue())),
      parity: await input("parity").isChecked(),
      ids: await workbench.locator(".results .verdicts tbody th code").allTextContents(),
      verdicts: await readVerdicts(workbench.locator(".results .verdicts .mark")),
      edited: await listEditedFiles(workbench, page.url()),
    };
  },
  lab: async (page: Page) => {
    const lab = page.locator("//interleave-here");
    const schedule = await readStep(lab.locator("#schedule-here"));
    return { demo: await lab.locator("select").inputValue(), ...schedule };
  },
  schedule: (page: Page) => {
    const [id] = new URL(page.url()).hash.split(":");
    return readStep(page.locator(`figure${id}`));
  },
  race: async (page: Page) => {
    const race = page.locator('race-here[data-run="race/doctors"]');
    await race.locator(".turn.now").waitFor();
    return {
      level: await race
        .locator("input[type=radio]")
        .evaluateAll((radios) => radios.findIndex((radio) => radio.matches(":checked"))),
      turns: await race
        .locator(".turn .lane:has(.box:not(.ghost))")
        .evaluateAll((lanes) =>
          lanes.map((lane) => [...(lane.parentElement?.children ?? [])].indexOf(lane)),
        ),
    };
  },
  search: async (page: Page) => {
    await page.locator('.search-results a[href*="why-the-watermark"]').first().waitFor();
    return { query: await page.locator("#query").inputValue() };
  },
};

/** Share links that release 0.2.0 created. `shows` is the page state that the link restored in that release. */
const links: readonly {
  readonly kind: keyof typeof stateReaders;
  readonly name: string;
  readonly link: string;
  readonly shows: object;
}[] = JSON.parse(fixtureText("0.2.0/share-links.json"));

/** The workbench links with edits. */
const variants = links.filter(({ kind, link }) => kind === "workbench" && !link.includes("#w1:n="));

test.each(variants)(
  "a workbench link shared from an earlier release decodes to the same state: $name",
  async ({ link, shows }) => {
    const decoded = await decodeFragment(link.slice(link.indexOf("#") + 1));
    if (decoded.tag !== "shared") return expect.fail(JSON.stringify(decoded));
    const { settings, edit, texts } = decoded.shared;
    expect(shows).toMatchObject({ parity: settings.parity, edited: [...texts.keys()] });
    expect(shows).toHaveProperty("numbers.3", String(settings.searchBound));
    expect(settings.generatorParams).toBeUndefined();
    expect(edit).toBe(/(?<=:edit=).*/.exec(link)?.[0]);
    for (const [name, text] of texts) expect(text).toContain(`shared-${name}`);
  },
);

test.each(links)(
  "a $kind link shared from an earlier release restores the page state: $name",
  async ({ kind, link, shows: expectedState }) => {
    const page = await openFreshTab({ reducedMotion: "reduce" });
    await page.goto(site.url(link));
    await expect.poll(() => stateReaders[kind](page)).toEqual(expectedState);
  },
);

async function readVerdicts(marks: Locator): Promise<readonly string[]> {
  return marks.evaluateAll((elements) =>
    elements.flatMap((mark) =>
      ["admitted", "deferred", "inconclusive"].filter((name) => mark.classList.contains(name)),
    ),
  );
}

/** Returns the files that the link carries and the editor shows. Each has the marker `shared-NAME`. */
async function listEditedFiles(workbench: Locator, url: string): Promise<readonly string[]> {
  const names = url.match(/(?<=[:&])(?:batch|spec|policy|handlers|ledger)(?==)/g) ?? [];
  const editor = workbench.locator(".cm-content");
  const editorButton = workbench.locator('button[data-does="editor"][aria-expanded="false"]');
  if (names.length > 0 && (await editorButton.count()) > 0) await editorButton.press("Enter");
  for (const name of names) {
    // Wait for the editor, because `press` does not wait for a hidden tab. The key would otherwise go to the editor
    // button, and close the editor again.
    await editor.waitFor();
    await workbench.locator(`[role=tab][data-tab=${name}]`).press("Enter");
    await editor.getByText(`shared-${name}`).waitFor();
  }
  return names;
}

async function readStep(figure: Locator) {
  return {
    step: await figure.locator("tr[aria-current=step]").getAttribute("data-step"),
    steps: await figure.getAttribute("data-steps"),
  };
}
