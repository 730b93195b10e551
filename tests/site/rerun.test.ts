import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import type { Locator, Page, Route } from "playwright-core";
import { beforeEach, describe, expect, test } from "vitest";
import { readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { expectLegibleInUse } from "./support/widget-in-use.ts";

const manifest = decodeManifest(readFileSync("deploy-manifest.json", "utf8"));
/**
 * The commands that are quick to rerun. One run of each is tested. The ledger command starts a database, and the
 * others share the solver's worker, whose `admit` command the remaining tests run.
 */
const commands = ["verify-certificate", "rebuild-balances", ...nightly("admit", "interleave")];
const rerunnableRuns = commands.map(
  (name) =>
    manifest.runs.find(({ browser, command }) => browser !== undefined && command[1] === name) ??
    expect.fail(`No run of ${name} can be repeated in a browser.`),
);
const runPage = "en/runs/admission/escrow/";
const workerScript = "**/_astro/solver.worker-*.js";

const site = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(site);
let page: Page;

beforeEach(async () => {
  page = await openFreshTab();
});

/** Starts the first rerun on a page by keyboard, and returns its status element. */
async function startRerun(path: string): Promise<Locator> {
  await page.goto(site.url(path));
  await page.locator("rerun-here button.go").first().press("Enter");
  return page.locator("rerun-here [role=status]").first();
}

/** Serves the matching scripts with a change applied. Returns a function that counts the changed scripts. */
async function alterScripts(
  pattern: string,
  change: (text: string) => string,
): Promise<() => number> {
  let alteredCount = 0;
  await page.route(pattern, async (route: Route) => {
    const response = await route.fetch();
    const text = await response.text();
    const altered = change(text);
    if (altered !== text) alteredCount += 1;
    await route.fulfill({ response, body: altered });
  });
  return () => alteredCount;
}

/** Downloads a link's target and returns its bytes. */
async function downloadFile(label: string): Promise<Buffer> {
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: label }).press("Enter");
  return readFileSync(await (await download).path());
}

async function waitForVerdict(status: Locator, mark: string): Promise<string> {
  await status.locator(`.mark.${mark}`).first().waitFor();
  return (await status.textContent()) ?? "";
}

// A rerun's verdict is `good` if its output matches the published bytes, `bad` if it differs, and `unknown` if the
// rerun could not finish.
describe("a rerun in the browser", () => {
  test.each(rerunnableRuns)("$id gives the published bytes", async ({ id, products: outputs }) => {
    const statusText = await waitForVerdict(await startRerun(`en/runs/${id}/`), "good");
    for (const { name, digest } of outputs) {
      const bytes = readSiteFile(`artifacts/${id}/${name}`).length;
      expect(statusText).toContain(`matches the published ${name} byte for byte (${bytes} bytes)`);
      expect(statusText).toContain(digest?.sha256);
    }
    expect(await page.locator("rerun-here .mark.bad").count()).toBe(0);
    await expectLegibleInUse(site, ["rerun-here"]);
  });

  test("reports a match in Japanese on the Japanese demo page, keeps the focus on its button, and can be started again", async () => {
    const status = await startRerun("ja/demos/admission/");
    expect(await waitForVerdict(status, "good")).toContain("と一致しました");
    expect(await page.locator("rerun-here button.go").first().evaluate(isFocused)).toBe(true);
    // Without the first verdict, only a second run can produce a mark.
    await status.evaluate((element) => element.replaceChildren());
    await page.locator("rerun-here button.go").first().press("Enter");
    await waitForVerdict(status, "good");
  });
});

describe("a run's page", () => {
  test.each([runPage, "ja/runs/ledger/verify-broken/", "en/runs/interleaving/lost-update/"])(
    "%s has its button on a phone's first screen",
    async (path) => {
      page = await openFreshTab({ viewport: { width: 390, height: 844 } });
      await page.goto(site.url(path));
      const box = await page.locator("rerun-here button.go").boundingBox();
      expect(Number(box?.y) + Number(box?.height)).toBeLessThan(844);
    },
  );

  test("shows the command and its output first, and folds the installation", async () => {
    await page.goto(site.url(runPage));
    const blocks = await page.locator("main pre:visible").allTextContents();
    expect(blocks[0]).toMatch(/^yichus admit /);
    expect(blocks[1]).toBe(readSiteFile("artifacts/admission/escrow/stdout.txt").toString().trim());
    const installation = page.locator("main pre", { hasText: "npm install" });
    expect(await installation.isVisible()).toBe(false);
    await page.getByText("How to get yichus").press("Enter");
    expect(await installation.isVisible()).toBe(true);
  });
});

describe("a browser rerun with altered files", () => {
  test("reports bad with the differing JSON pointer when the solver is changed", async () => {
    page = await openIsolatedTab(site);
    const getAlteredCount = await alterScripts("**/_astro/*.js", (text) =>
      text.replaceAll("yichus.admission/1", "yichus.admission/9"),
    );
    const statusText = await waitForVerdict(await startRerun(runPage), "bad");
    expect(getAlteredCount()).toBeGreaterThan(0);
    expect(statusText).toMatch(/differs from the published admission\.json/);
    expect(statusText).toMatch(/starting at byte \d+/);
    expect(statusText).toContain(
      'At /schema: published "yichus.admission/1", here "yichus.admission/9".',
    );
    expect(statusText.match(/[0-9a-f]{64}/g)?.length).toBeGreaterThanOrEqual(2);

    // Both versions can be downloaded by keyboard, and match the displayed digests.
    const publishedBytes = await downloadFile("Download the published admission.json");
    expect(publishedBytes).toEqual(readSiteFile("artifacts/admission/escrow/admission.json"));
    const rerunBytes = await downloadFile("Download this browser’s admission.json");
    expect(rerunBytes.toString()).toContain('"yichus.admission/9"');
    for (const bytes of [publishedBytes, rerunBytes]) {
      expect(statusText).toContain(createHash("sha256").update(bytes).digest("hex"));
    }
  });

  test("reports bad and blames the host when it serves a changed artifact", async () => {
    await page.route("**/artifacts/**/admission.json", async (route) => {
      const response = await route.fetch();
      const body = (await response.text()).replace('"admitted"', '"admittee"');
      await route.fulfill({ response, body });
    });
    const statusText = await waitForVerdict(await startRerun(runPage), "bad");
    expect(statusText).toContain(
      "The admission.json that this host serves does not match the build.",
    );
  });

  test("reports bad and names the input when the host serves a changed input", async () => {
    await page.route("**/sources/**/batch-sample.json", async (route) => {
      const response = await route.fetch();
      const body = (await response.text()).replace(/"amount": "\d+"/, '"amount": "1"');
      await route.fulfill({ response, body });
    });
    const statusText = await waitForVerdict(await startRerun(runPage), "bad");
    expect(statusText).toContain(
      "The batch-sample.json that this host serves does not match the build.",
    );
    expect(statusText).toContain("differs from the published admission.json");
  });
});

describe("a browser rerun has the verdict unknown", () => {
  test("when the worker's script is missing", async () => {
    await page.route(workerScript, (route) => route.fulfill({ status: 404, body: "" }));
    expect(await waitForVerdict(await startRerun(runPage), "unknown")).toContain("no verdict");
  });

  if (includesNightly)
    test("when a chunk of the solver is missing", async () => {
      await page.route("**/_astro/compile-*.js", (route) =>
        route.fulfill({ status: 404, body: "" }),
      );
      expect(await waitForVerdict(await startRerun(runPage), "unknown")).toContain("no verdict");
    });

  // A further way for the worker to fail.
  if (includesNightly) {
    test("when the solver throws", async () => {
      await alterScripts(workerScript, (text) => `${text}\nthrow new Error("planted");`);
      expect(await waitForVerdict(await startRerun(runPage), "unknown")).toContain("no verdict");
    });
  }

  test("when an input cannot be fetched", async () => {
    await page.route("**/sources/**", (route) => route.abort());
    expect(await waitForVerdict(await startRerun(runPage), "unknown")).toContain(
      "could not be fetched",
    );
  });

  test("when the worker times out", async () => {
    page = await openIsolatedTab(site);
    await page.clock.install();
    await page.route(workerScript, (route) =>
      route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {}" }),
    );
    const status = await startRerun(runPage);
    await status.getByText("Running").waitFor();
    await page.clock.runFor(61_000);
    expect(await waitForVerdict(status, "unknown")).toContain("Timed out after 60 seconds");
  });

  test("when the reader stops it", async () => {
    await page.route(workerScript, (route) =>
      route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {}" }),
    );
    const status = await startRerun(runPage);
    await status.getByText("Running").waitFor();
    await page.locator("rerun-here button.stop").press("Enter");
    expect(await waitForVerdict(status, "unknown")).toContain("Stopped");
    expect(await page.locator("rerun-here button.go").first().evaluate(isFocused)).toBe(true);
  });
});

function isFocused(element: Element): boolean {
  return element === document.activeElement;
}
