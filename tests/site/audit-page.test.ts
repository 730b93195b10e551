import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import type { Locator, Page } from "playwright-core";
import { addressPlace, audit } from "receipts/audit/standalone/index.ts";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { base, readSiteFile } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { createReducedSite, type ReducedSite } from "./support/reduced-site.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";
import { expectLegibleInUse } from "./support/widget-in-use.ts";

const manifest = decodeManifest(readSiteFile("deploy-manifest.json").toString());
/** Sample runs of every kind. The nightly run also audits the whole site, with all of its runs. */
const sampleRunIds = [
  "admission/escrow",
  "admission/parity",
  "interleaving/executed/check-then-act",
  "ledger/rebuild",
  "interleaving/lost-update",
];
const listRerunnable = ({ runs }: Manifest) =>
  runs.filter(({ browser, requires }) => browser?.worker === "solver" && requires.length === 0);
const fileGroups = ["lists", "sources", "schemas", "pages"];

const fullSite = setUpSite({ rendersFrames: false });
const openFreshTab = createSharedTab(fullSite);
/** The site that most tests use, which has only a few runs. */
let reducedSite: ReducedSite;
let server: SiteServer;
let rerunnableRuns: Manifest["runs"];
let page: Page;

beforeAll(async () => {
  reducedSite = await createReducedSite(sampleRunIds);
  rerunnableRuns = listRerunnable(reducedSite.manifest);
  server = await serveSite(reducedSite.directory, base);
});

afterAll(async () => {
  await server?.close();
  reducedSite?.remove();
});

beforeEach(async () => {
  page = await openFreshTab();
});

/** Opens the audit page, starts an audit by keyboard, and returns the status that is announced at its end. */
async function openAndAudit({ origin = server.origin } = {}): Promise<string> {
  await openAuditPage({ origin });
  return runAudit();
}

/** Opens the audit page and excludes the ledger runs, because each of them starts a database. */
async function openAuditPage({ language = "en", origin = server.origin } = {}): Promise<void> {
  await page.goto(`${origin}${base}${language}/audit/`);
  await openOptions();
  const choice = page.locator("audit-here label.choice", { hasText: "PostgreSQL" });
  expect(await choice.locator("input").isChecked()).toBe(true);
  await choice.locator("input").press("Space");
}

/** Toggles one of the audit's checkboxes. */
async function toggleOption(label: string): Promise<void> {
  await openOptions();
  await page.locator("audit-here label.choice", { hasText: label }).locator("input").press("Space");
}

/** Expands the options, which are collapsed at first. */
async function openOptions(): Promise<void> {
  const choices = page.locator("audit-here > .options");
  if ((await choices.getAttribute("open")) === null) {
    await choices.locator("> summary").press("Enter");
  }
}

/** Starts an audit on the open page, and returns the status that is announced at its end. */
async function runAudit(): Promise<string> {
  await page.locator("audit-here button.go").press("Enter");
  // On a busy machine, an audit of the whole site takes longer than the browser's timeout.
  await page.locator("audit-here .not-checked").waitFor(includesNightly ? { timeout: 0 } : {});
  return (await getStatus().textContent()) ?? "";
}

function getStatus(): Locator {
  return page.locator("audit-here > [role=status]");
}

/**
 * Returns the rows of the audit table that show this verdict mark. Each is formatted as the row's name, the verdict on
 * its served files, and the verdict on its rerun, such as `admission/escrow bad/good`. `good` means that the bytes
 * match, and `bad` that they differ.
 */
async function findRowsWithMark(mark: string): Promise<readonly string[]> {
  const rows = page.locator(`audit-here tr[data-row]:has(.mark.${mark})`);
  return rows.evaluateAll((elements) =>
    elements.map((row) => {
      const marks = [...row.querySelectorAll("td")].map((cell) => {
        const classes = [...(cell.querySelector(".mark")?.classList ?? [])];
        return classes.find((name) => name !== "mark") ?? "none";
      });
      return `${row.getAttribute("data-row")} ${marks.join("/")}`;
    }),
  );
}

function isTableVisible(): Promise<boolean> {
  return page.locator("audit-here table").isVisible();
}

/** Starts an audit that lasts until it is stopped, because its worker never responds. Waits for its first rerun. */
async function startEndlessAudit(): Promise<void> {
  await page.route("**/_astro/*.worker-*.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {}" }),
  );
  await toggleOption("Include pages");
  await page.locator("audit-here button.go").press("Enter");
  await getStatus().getByText("Rerunning programs").waitFor();
}

async function getRowText(row: string): Promise<string> {
  const parts = page.locator(`audit-here :is([data-row="${row}"], [data-reasons="${row}"])`);
  return (await parts.allTextContents()).join("");
}

/** Changes files of the reduced site for the current test. The change must apply to at least one of them. */
function editSiteFiles(names: readonly string[], change: (text: string) => string): void {
  const changedFiles = names.filter((name) => {
    const file = path.join(reducedSite.directory, name);
    const text = readFileSync(file, "utf8");
    if (change(text) === text) return false;
    writeFileSync(file, change(text));
    onTestFinished(() => writeFileSync(file, text));
    return true;
  });
  expect(changedFiles.length).toBeGreaterThan(0);
}

test("an audit that is started by keyboard passes, and its report can be copied as JSON or text", async () => {
  const [origin, audited] = includesNightly
    ? [fullSite.origin, manifest]
    : [server.origin, reducedSite.manifest];
  const consoleErrors: string[] = [];
  page.on("console", (message) => {
    if (/Content Security Policy|Failed to load/i.test(message.text()))
      consoleErrors.push(`${message.text()} ${message.location().url}`);
  });
  expect(await openAndAudit({ origin })).toMatch(/^\W*passed (?!Result)/);
  expect(await findRowsWithMark("bad")).toEqual([]);
  expect(await findRowsWithMark("unknown")).toEqual([]);
  const goodRows = await findRowsWithMark("good");
  expect(goodRows.length).toBe(fileGroups.length + audited.runs.length);
  expect(goodRows.filter((row) => row.endsWith("good/good"))).toEqual(
    listRerunnable(audited).map(({ id }) => `${id} good/good`),
  );
  const unavailable = audited.runs.find(({ requires }) => requires.includes("postgres"));
  expect(await getRowText(unavailable?.id ?? "")).toContain("needs a PostgreSQL server");
  expect(await getRowText("admission/escrow")).toMatch(/match \d+ filesreproduced$/);
  expect(await isFocused("button.go")).toBe(true);
  expect(await isTableVisible()).toBe(false);
  expect(await page.locator("audit-here progress").isVisible()).toBe(false);
  await page.locator("audit-here .fold > summary").press("Enter");

  await page.getByText("Copy as JSON").press("Enter");
  await page.getByText("Copied.").waitFor();
  const copied = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));
  expect(copied).toMatchObject({ schema: "receipts.browser-audit/1", files: { problems: [] } });
  expect(copied.runs.map(({ id }: { id: string }) => id)).toEqual(audited.runs.map(({ id }) => id));
  await page.getByText("Copy the report as text").press("Enter");
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain("Not checked:");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    new RegExp(
      `reruns +partly +${listRerunnable(audited).length} of ${audited.runs.length} runs reproduced`,
    ),
  );
  await expectLegibleInUse(fullSite, ["html"]);
  expect(consoleErrors).toEqual([]);
});

test("the page states the size of the download before the audit starts", async () => {
  await page.goto(`${fullSite.origin}${base}en/audit/`);
  const notice = await page.getByText("MB before compression").textContent();
  const announced = Number(/([\d.]+)\sMB before compression/.exec(String(notice))?.[1]) * 1e6;
  const { fetch: realFetch } = globalThis;
  let downloaded = 0;
  const spy = vi.spyOn(globalThis, "fetch").mockImplementation(async (...args) => {
    const response = await realFetch(...args);
    const { byteLength } = await response.clone().arrayBuffer();
    downloaded += byteLength;
    return response;
  });
  onTestFinished(() => spy.mockRestore());
  await audit(addressPlace(fullSite.origin + base));
  expect(downloaded / announced).toBeCloseTo(1, 1);
});

test("a malformed digest opens the options, and each input keeps its edit while another is shown", async () => {
  await openAuditPage();
  const options = page.locator("audit-here .options");
  await options.getByText("Edit an input first").press("Enter");
  const [list, field] = [options.locator("select"), options.locator("textarea:not([readonly])")];
  await field.fill("mine");
  await list.selectOption({ index: 1 });
  await expect.poll(() => field.inputValue()).not.toBe("mine");
  await list.selectOption({ index: 0 });
  expect(await field.inputValue()).toBe("mine");

  const digest = options.locator("input[type=text]").first();
  await digest.fill("abc");
  await options.locator("> summary").press("Enter");
  await page.locator("audit-here button.go").press("Enter");
  expect(await digest.isVisible()).toBe(true);
});

test("the audit waits after HTTP 429, says so, and passes", async () => {
  const resume = Promise.withResolvers<void>();
  let requests = 0;
  await openAuditPage();
  await page.route("**/sources/**/admission/batch-sample.json", async (route) => {
    requests += 1;
    // The first request is that of the file check, and the third that of a rerun.
    if (requests === 1 || requests === 3) return route.fulfill({ status: 429 });
    await resume.promise;
    return route.continue();
  });
  const status = runAudit();
  await getStatus().getByText("the audit is waiting").waitFor();
  resume.resolve();
  expect(await status).toMatch(/^\W*passed /);
  expect(requests).toBeGreaterThan(3);
});

// The next test changes an artifact too, and a later one changes a file on the host.
if (includesNightly) {
  test("changing one byte of an artifact on the host marks only that run's row as bad", async () => {
    editSiteFiles(["artifacts/admission/escrow/admission.json"], (text) =>
      text.replace('"admitted"', '"admittee"'),
    );
    await openAuditPage({ language: "ja" });
    await toggleOption("ページ、スクリプト、スタイルを含める");
    expect(await runAudit()).toContain("不合格 ");
    // The rerun is a separate check, and its output still matches the manifest.
    expect(await findRowsWithMark("bad")).toEqual(["admission/escrow bad/good"]);
    expect(await findRowsWithMark("unknown")).toEqual([]);
    expect(await getRowText("admission/escrow")).toContain(
      "artifacts/admission/escrow/admission.json",
    );
  });
}

test("the audit detects a reader's edit to a published result and attributes it to the reader", async () => {
  await openAuditPage();
  const indicator = page.locator("forge-file [role=status]");
  const field = page.locator("forge-file textarea");
  expect(await indicator.textContent()).toContain("Output matches");
  await field.press("x");
  await expect.poll(() => indicator.textContent()).toMatch(/^Changed on line \d+\d+ of 64 digits/);
  expect(await page.locator("forge-file [data-part=digits] b").count()).toBeGreaterThan(32);
  await toggleOption("Include pages");
  expect(await runAudit()).toContain("You changed artifacts/admission/escrow/stdout.txt yourself.");
  expect(await findRowsWithMark("bad")).toEqual(["admission/escrow bad/good"]);
  await page.locator("forge-file button").press("Enter");
  await expect.poll(() => indicator.textContent()).toContain("Output matches");
  expect(await field.evaluate((element) => element === document.activeElement)).toBe(true);
});

test("if the manifest cannot be read, the audit says only that, and that it has changed", async () => {
  editSiteFiles(["deploy-manifest.json"], (text) => text.slice(0, 1000));
  await openAuditPage();
  await page.locator("audit-here button.go").press("Enter");
  await getStatus().getByText("The manifest could not be read").waitFor();
  expect(await page.locator("audit-here :is(.problems, .found) > *").allTextContents()).toEqual([
    expect.stringContaining("deploy-manifest.json is not a JSON object"),
    expect.stringContaining("deploy-manifest.json"),
  ]);
});

test("without JavaScript, the page shows a static example of a changed result with both digests", async () => {
  const tab = await openIsolatedTab(fullSite, { javaScriptEnabled: false });
  await tab.goto(`${server.origin}${base}en/audit/`);
  const example = tab.locator(".forge > .read");
  expect(await example.locator("mark").isVisible()).toBe(true);
  expect(await example.locator(".light").textContent()).toMatch(/^Changed on line 2/);
  expect(await tab.locator("forge-file").isVisible()).toBe(false);
});

test("the ledger runs are included by default, and can be skipped", async () => {
  const ledger = reducedSite.manifest.runs.filter(({ browser }) => browser?.worker === "ledger");
  const [run] = ledger.filter(({ requires }) => requires.length === 0);
  if (run === undefined) throw new Error("no run of the ledger can be repeated in a browser");
  // Each ledger run starts a database, so keep only one. The manifest then differs from its listed digest.
  editSiteFiles(["deploy-manifest.json"], () => encodeManifest({ ...manifest, runs: [run] }));
  const databaseRequests: string[] = [];
  page.on("request", (request) => {
    if (request.url().includes("/database/engine")) databaseRequests.push(request.url());
  });
  await openAuditPage();
  await toggleOption("Include pages");
  const first = await runAudit();
  expect(first).toContain("1 ledger run was skipped");
  expect(first).not.toContain("cannot run");
  expect(await findRowsWithMark("unavailable")).toEqual([`${run.id} good/unavailable`]);
  expect(await getRowText(run.id)).toContain("skipped");
  expect(databaseRequests).toEqual([]);

  const choice = page.locator("audit-here label.choice", { hasText: "ledger" });
  expect(await choice.textContent()).toMatch(/loads PostgreSQL, \d\.\d MB/);
  // `rerun.test.ts` also repeats a ledger run in the browser.
  if (includesNightly) {
    await toggleOption("Include the ledger runs");
    await runAudit();
    expect(await findRowsWithMark("good")).toContain(`${run.id} good/good`);
    expect(databaseRequests.length).toBeGreaterThan(0);
  }
});

test("an altered program marks the runs whose outputs change as bad", async () => {
  page = await openIsolatedTab(fullSite, { permissions: ["clipboard-read", "clipboard-write"] });
  const scripts = readdirSync(path.join(reducedSite.directory, "_astro")).filter((name) =>
    name.endsWith(".js"),
  );
  editSiteFiles(
    scripts.map((name) => `_astro/${name}`),
    (text) => text.replaceAll("yichus.admission/1", "yichus.admission/9"),
  );
  await openAuditPage();
  // Only the nightly run also downloads the pages and scripts, which `audit.test.ts` alters too.
  if (!includesNightly) await toggleOption("Include pages");
  const announcements = await getStatus().evaluateHandle((status) => {
    const texts: string[] = [];
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes) texts.push(addedNodes[0]?.textContent ?? "");
    }).observe(status, { childList: true });
    return texts;
  });
  expect(await runAudit()).toMatch(/^\W*failed (?!Result)/);
  const texts = await announcements.jsonValue();
  expect(texts).toContainEqual(
    expect.stringMatching(/^failed .* 1 run produced different output\. Rerunning programs/),
  );
  expect(texts).toEqual([...new Set(texts)]);
  const admissions = rerunnableRuns.filter(({ id }) => id.startsWith("admission/"));
  expect(await findRowsWithMark("bad")).toEqual([
    ...nightly("pages bad/none"),
    ...admissions.map(({ id }) => `${id} good/bad`),
  ]);
  expect(await getRowText("admission/escrow")).toContain(
    'At /schema: published "yichus.admission/1", here "yichus.admission/9".',
  );
  expect(await downloadFile("deployed-admission.json")).toBe(
    readSiteFile("artifacts/admission/escrow/admission.json").toString(),
  );
  expect(await downloadFile("here-admission.json")).toContain('"schema": "yichus.admission/9"');
  await page.getByText("Copy the report as text").press("Enter");
  await page.getByText("Copied.").waitFor();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^failed: .*reruns +failed/s,
  );
});

/** Downloads a file from the row of `admission/escrow`, and returns its text. */
async function downloadFile(name: string): Promise<string> {
  const download = page.waitForEvent("download");
  await page.locator(`[data-reasons="admission/escrow"] a[download="${name}"]`).press("Enter");
  return readFile(await (await download).path(), "utf8");
}

test("each mismatch is reported as bad on its own row, and anything that cannot be checked as unknown", async () => {
  editSiteFiles(["sources/content/demos/admission/batch-sample.json"], (text) =>
    text.replace(/"amount": "\d+"/, '"amount": "1"'),
  );
  await page.route("**/artifacts/ledger/rebuild/rebuild.json", (route) => route.abort());
  await page.route("**/schemas/evenly.book-1.json", (route) =>
    route.fulfill({ status: 404, body: "" }),
  );
  await openAuditPage();
  await toggleOption("Include pages");
  await page.locator("audit-here input[type=text]").first().fill("0".repeat(64));
  expect(await runAudit()).toMatch(/^\W*failed (?!Result)/);
  // A wrong digest that the reader entered, and an input that the host has changed.
  expect(await findRowsWithMark("bad")).toEqual(["lists bad/none", "sources bad/none"]);
  expect(await getRowText("lists")).toContain("the digest you gave");
  // A missing file, a failed download, and the runs whose input differs from the manifest.
  const unknownRows = new Map(
    (await findRowsWithMark("unknown")).map((row) => [row.replace(/ .*/, ""), row]),
  );
  const dependentRuns = rerunnableRuns.filter(({ materials: inputs }) =>
    inputs.some(({ name }) => name.endsWith("/batch-sample.json")),
  );
  expect([...unknownRows.keys()].sort()).toEqual(
    ["schemas", "ledger/rebuild", ...dependentRuns.map(({ id }) => id)].sort(),
  );
  expect(unknownRows.get("schemas")).toBe("schemas unknown/none");
  expect(unknownRows.get("ledger/rebuild")).toMatch(/^ledger\/rebuild unknown\//);
  for (const { id } of dependentRuns) expect(unknownRows.get(id)).toBe(`${id} good/unknown`);
  expect(await getRowText("schemas")).toContain("missing: schemas/evenly.book-1.json");
  expect(await getRowText("ledger/rebuild")).toContain("artifacts/ledger/rebuild/rebuild.json");
  expect(await getRowText("admission/escrow")).toContain(
    "serves a version of batch-sample.json that differs",
  );
});

test("editing an input marks the runs that read it as edited, not bad", async () => {
  await openAuditPage();
  await openOptions();
  await page.locator("audit-here .edit > summary").press("Enter");
  const input = "content/demos/admission/batch-sample.json";
  await page.locator("audit-here .edit select").selectOption(input);
  const field = page.locator("audit-here .edit textarea");
  await expect.poll(() => field.inputValue()).toMatch(/^\[/);
  const edited = (await field.inputValue()).replace(/"amount": "\d+"/, '"amount": "1"');
  await field.fill(edited);
  // Selecting the file again fetches it a second time, which must not overwrite the edit.
  await page.locator("audit-here .edit select").selectOption(input);
  await toggleOption("Include pages");
  expect(await runAudit()).toMatch(/^\W*edited (?!Result)/);
  expect(await field.inputValue()).toBe(edited);
  expect(await findRowsWithMark("bad")).toEqual([]);
  const dependentRuns = rerunnableRuns.filter(({ materials: inputs }) =>
    inputs.some(({ name }) => name === input),
  );
  expect(await findRowsWithMark("edited")).toEqual(
    dependentRuns.map(({ id }) => `${id} good/edited`),
  );
  expect(await getRowText("admission/escrow")).toContain(
    `You edited ${input}, so this run has no verdict.`,
  );
});

test("the result is unknown when the audit script cannot be loaded", async () => {
  await page.route("**/audit.js", (route) => route.abort());
  await openAuditPage();
  await page.locator("audit-here button.go").press("Enter");
  await getStatus().getByText("could not be loaded").waitFor();
  expect(await getStatus().locator(".mark.unknown").count()).toBe(1);
});

test("the runs share one worker, and a run that crashes it does not affect the others", async () => {
  let workerStartCount = 0;
  await page.route("**/_astro/solver.worker-*.js", async (route) => {
    workerStartCount += 1;
    if (workerStartCount > 1) return route.continue();
    const body = `onmessage = ({ data: { id } }) => postMessage({ id, tag: "broken", message: "no memory" })`;
    return route.fulfill({ response: await route.fetch(), body });
  });
  await openAuditPage();
  await toggleOption("Include pages");
  await runAudit();
  const [first, ...others] = rerunnableRuns.map(({ id }) => id);
  expect(await findRowsWithMark("unknown")).toEqual([`${first} good/unknown`]);
  expect(await findRowsWithMark("good")).toEqual(
    expect.arrayContaining(others.map((id) => `${id} good/good`)),
  );
  expect([others.length, workerStartCount]).toEqual([2, 2]);
  await expect.poll(() => page.workers()).toEqual([]);
});

test("during the reruns, the progress is beside the button, and matching files are not shown as a pass", async () => {
  await openAuditPage();
  await startEndlessAudit();
  expect(await getStatus().textContent()).toMatch(
    /^not finished All \d+ files checked match their digests\. .* The audit can still fail\.$/,
  );
  expect(await page.locator("audit-here .mark.good:visible").count()).toBe(0);
  const [button, bar] = await Promise.all(
    ["button.go", "progress"].map((part) => page.locator(`audit-here ${part}`).boundingBox()),
  );
  expect(Math.abs(Number(bar?.y) - Number(button?.y))).toBeLessThan(Number(button?.height));
});

test("on a phone, a changed file fails the audit before the reruns end, and is named once, directly below the verdict", async () => {
  const name = "artifacts/ledger/rebuild/rebuild.json";
  editSiteFiles([name], (text) => `${text} `);
  page = await openFreshTab({ viewport: { width: 390, height: 844 } });
  await openAuditPage();
  await startEndlessAudit();
  expect(await getStatus().textContent()).toMatch(/^failed \d file problems? w\w+ found\./);
  const verdict = await getStatus().boundingBox();
  const problem = await page.locator("audit-here p", { hasText: name }).boundingBox();
  expect(Number(problem?.y) - Number(verdict?.y) - Number(verdict?.height)).toBeLessThan(30);
  expect((await page.locator("audit-here").innerText()).split(name)).toHaveLength(2);
});

test("stopping the audit marks the unchecked runs as unknown", async () => {
  await openAuditPage();
  await startEndlessAudit();
  await page.locator("audit-here button.stop").press("Enter");
  await page.locator("audit-here .not-checked").waitFor();
  expect(await getStatus().textContent()).toMatch(/^not finished You stopped the audit/);
  expect((await findRowsWithMark("unknown")).length).toBe(rerunnableRuns.length);
  expect(await page.locator("audit-here .problems > *").count()).toBe(0);
  expect(await isTableVisible()).toBe(false);
  expect(await isFocused("button.go")).toBe(true);
});

const stopped = "You stopped the audit, so it is incomplete.";

test.for([
  ["deploy-manifest.json", "an intact", `not finished ${stopped}`],
  ["SHA256SUMS", "an intact", `not finished ${stopped}`],
  ["sources/**", "an intact", `not finished ${stopped}`],
  ["sources/**", "a changed", `failed ${stopped} 1 file problem was found.`],
] as const)(
  "stopping the audit while it downloads %s of %s site reports no cancelled download",
  async ([files, state, expected]) => {
    const changed = state === "a changed" ? ["artifacts/admission/escrow/stdout.txt"] : [];
    for (const name of changed) editSiteFiles([name], (text) => `${text} `);
    await openAuditPage();
    const url = `${server.origin}${base}${files}`;
    await page.route(url, () => undefined);
    await Promise.all([
      page.waitForRequest(url),
      page.locator("audit-here button.go").press("Enter"),
    ]);
    await page.locator("audit-here button.stop").press("Enter");
    await getStatus().getByText(stopped).waitFor();
    expect(await getStatus().textContent()).toBe(expected);
    expect(await page.locator("audit-here .problems p").allTextContents()).toEqual(
      changed.map((name) => expect.stringContaining(`changed: ${name}`)),
    );
  },
);

function isFocused(selector: string): Promise<boolean> {
  return page
    .locator(`audit-here ${selector}`)
    .evaluate((element) => element === document.activeElement);
}
