import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { fixtureText } from "./fixture-files.ts";
import { createSharedTab, setUpSite } from "./support.ts";

const site = setUpSite();
const freshTab = createSharedTab(site);

/** For each kind of link, a function that reads the facts on the opened page. None reads a sentence. */
const readers = {
  workbench: async (page: Page) => {
    const bench = page.locator("admission-workbench");
    const input = (name: string) => bench.locator(`input[name=${name}]`);
    await bench.locator("[role=status] .mark.edited").waitFor();
    const numbers = ["count", "hotShare", "seed", "searchBound"];
    return {
      numbers: await Promise.all(numbers.map((name) => input(name).inputValue())),
      parity: await input("parity").isChecked(),
      ids: await bench.locator(".results .verdicts tbody th code").allTextContents(),
      verdicts: await verdictsIn(bench.locator(".results .verdicts .mark")),
      edited: await editedFiles(bench, page.url()),
    };
  },
  lab: async (page: Page) => {
    const lab = page.locator("//interleave-here");
    const schedule = await stepOf(lab.locator("#schedule-here"));
    return { demo: await lab.locator("select").inputValue(), ...schedule };
  },
  schedule: (page: Page) => {
    const [id] = new URL(page.url()).hash.split(":");
    return stepOf(page.locator(`figure${id}`));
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

/** Links of release ebc0129, each with the facts that the released pages showed for it. */
const links: readonly {
  readonly kind: keyof typeof readers;
  readonly name: string;
  readonly link: string;
  readonly shows: object;
}[] = JSON.parse(fixtureText("share-links.json"));

test.each(links)("a released $kind link opens with $name", async ({ kind, link, shows }) => {
  const page = await freshTab({ reducedMotion: "reduce" });
  await page.goto(site.url(link));
  await expect.poll(() => readers[kind](page)).toEqual(shows);
});

async function verdictsIn(marks: Locator): Promise<readonly string[]> {
  return marks.evaluateAll((all) =>
    all.flatMap((mark) =>
      ["admitted", "deferred", "inconclusive"].filter((name) => mark.classList.contains(name)),
    ),
  );
}

/** Returns the files that the link carries and the editor shows. Each has the marker `shared-NAME`. */
async function editedFiles(bench: Locator, url: string): Promise<readonly string[]> {
  const names = url.match(/(?<=[:&])(?:batch|spec|policy|handlers|ledger)(?==)/g) ?? [];
  const editor = bench.locator(".cm-content");
  const opener = bench.locator('button[data-does="editor"][aria-expanded="false"]');
  if (names.length > 0 && (await opener.count()) > 0) await opener.press("Enter");
  for (const name of names) {
    // `press` does not wait for a hidden tab. Its key would go to the opener, and close the editor again.
    await editor.waitFor();
    await bench.locator(`[role=tab][data-tab=${name}]`).press("Enter");
    await editor.getByText(`shared-${name}`).waitFor();
  }
  return names;
}

async function stepOf(figure: Locator) {
  return {
    step: await figure.locator("tr[aria-current=step]").getAttribute("data-step"),
    steps: await figure.getAttribute("data-steps"),
  };
}
