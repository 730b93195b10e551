import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@receipts/formats/engine/manifest.ts";
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { objections, readWithAxe } from "../../scripts/pages/axe.ts";
import type { AuditModule } from "../../site/islands/audit/audit-module.ts";
import { base, builtBytes } from "../support/built-site.ts";
import { type LighterSite, siteOf } from "./support/lighter-site.ts";
import { openedSite } from "./support/opened-site.ts";
import { ownTab, sharedTab } from "./support/shared-tab.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

const manifest = decodeManifest(builtBytes("deploy-manifest.json").toString());
/** Runs of every kind. One test repeats all that there are; what the others are about shows on a few. */
const few = [
  "admission/escrow",
  "admission/parity",
  "ledger/verify-clean",
  "ledger/rebuild",
  "interleaving/lost-update",
];
const repeatableOf = ({ runs }: Manifest) =>
  runs.filter(
    ({ browser: island, requires }) => island?.worker === "solver" && requires.length === 0,
  );
const groups = ["lists", "sources", "schemas", "pages"];

const whole = openedSite({ draws: false });
const freshTab = sharedTab(whole);
/** The site that most tests are about: with a few of its runs. */
let lighter: LighterSite;
let server: SiteServer;
let repeatable: Manifest["runs"];
let page: Page;

beforeAll(async () => {
  lighter = await siteOf(few);
  repeatable = repeatableOf(lighter.manifest);
  server = await serveSite(lighter.folder, base);
});

afterAll(async () => {
  await server?.close();
  lighter?.remove();
});

beforeEach(async () => {
  page = await freshTab();
});

/** Starts a check by keyboard and waits for its end; gives back what was announced. */
async function checked({ language = "en", origin = server.origin } = {}): Promise<string> {
  await page.goto(`${origin}${base}${language}/audit/`);
  return result();
}

/** Ticks what a check does, or takes the tick away. */
async function toggle(label: string): Promise<void> {
  await openChoices();
  await page.locator("audit-here label.choice", { hasText: label }).locator("input").press("Space");
}

/** What can be chosen is folded at first. */
async function openChoices(): Promise<void> {
  const choices = page.locator("audit-here > .options");
  if ((await choices.getAttribute("open")) === null) {
    await choices.locator("> summary").press("Enter");
  }
}

/** Starts a check of the page that is open, and waits for what is announced at its end. */
async function result(): Promise<string> {
  await page.locator("audit-here button.go").press("Enter");
  await page.locator("audit-here .not-checked").waitFor();
  return (await status().textContent()) ?? "";
}

function status(): Locator {
  return page.locator("audit-here > [role=status]");
}

/** Rows that have a mark, as `row served/repeated`, such as `admission/escrow bad/good`. */
async function rowsWith(mark: string): Promise<readonly string[]> {
  const rows = page.locator(`audit-here tr[data-row]:has(.mark.${mark})`);
  return rows.evaluateAll((found) =>
    found.map((row) => {
      const marks = [...row.querySelectorAll("td")].map((cell) => {
        const classes = [...(cell.querySelector(".mark")?.classList ?? [])];
        return classes.find((name) => name !== "mark") ?? "none";
      });
      return `${row.getAttribute("data-row")} ${marks.join("/")}`;
    }),
  );
}

async function textOf(row: string): Promise<string> {
  return (await page.locator(`audit-here tr[data-row="${row}"]`).textContent()) ?? "";
}

/** Changes files of the lighter site for the running test. The change has to apply to one of them. */
function alter(names: readonly string[], change: (text: string) => string): void {
  const altered = names.filter((name) => {
    const file = path.join(lighter.folder, name);
    const text = readFileSync(file, "utf8");
    if (change(text) === text) return false;
    writeFileSync(file, change(text));
    onTestFinished(() => writeFileSync(file, text));
    return true;
  });
  expect(altered.length).toBeGreaterThan(0);
}

test("the published audit program is what the page takes it for", async () => {
  const served: AuditModule = await import("receipts/audit/standalone/index.ts");
  expect(Object.keys(served)).toEqual(expect.arrayContaining(["audit", "manifestRows"]));
});

test("everything is good as built, by keyboard, and the report can be taken along", async () => {
  const refused: string[] = [];
  page.on("console", (message) => {
    if (/Content Security Policy|Failed to load/i.test(message.text()))
      refused.push(message.text());
  });
  expect(await checked({ origin: whole.origin })).toContain("Result: good.");
  expect(await rowsWith("bad")).toEqual([]);
  expect(await rowsWith("unknown")).toEqual([]);
  const good = await rowsWith("good");
  expect(good.length).toBe(groups.length + manifest.runs.length);
  expect(good.filter((row) => row.endsWith("good/good"))).toEqual(
    repeatableOf(manifest).map(({ id }) => `${id} good/good`),
  );
  const unavailable = manifest.runs.find(({ requires }) => requires.includes("postgres"));
  expect(await textOf(unavailable?.id ?? "")).toContain("needs a PostgreSQL server");
  expect(await isFocused("button.go")).toBe(true);

  await page.getByText("Copy as JSON").press("Enter");
  await page.getByText("Copied.").waitFor();
  const copied = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));
  expect(copied).toMatchObject({ schema: "receipts.browser-audit/1", files: { problems: [] } });
  expect(copied.runs.map(({ id }: { id: string }) => id)).toEqual(
    manifest.runs.map(({ id }) => id),
  );
  await page.getByText("Copy the report as text").press("Enter");
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain("Not checked:");
  expect(objections(await readWithAxe(page, { violationsOnly: true }))).toEqual([]);
  expect(refused).toEqual([]);
});

test("one byte of one artifact changed on the host makes exactly that row bad", async () => {
  alter(["artifacts/admission/escrow/admission.json"], (text) =>
    text.replace('"admitted"', '"admittee"'),
  );
  expect(await checked({ language: "ja" })).toContain("結果：不一致。");
  // What the program gives is another question, and it still gives what the manifest says.
  expect(await rowsWith("bad")).toEqual(["admission/escrow bad/good"]);
  expect(await rowsWith("unknown")).toEqual([]);
  expect(await textOf("admission/escrow")).toContain("artifacts/admission/escrow/admission.json");
});

test("what the reader types into a published result is found, and called the reader's", async () => {
  await page.goto(`${server.origin}${base}en/audit/`);
  const light = page.locator("forge-file [role=status]");
  const field = page.locator("forge-file textarea");
  expect(await light.textContent()).toContain("Output matches");
  await field.press("x");
  await expect.poll(() => light.textContent()).toMatch(/^Changed on line \d+\d+ of 64 digits/);
  expect(await page.locator("forge-file [data-part=digits] b").count()).toBeGreaterThan(32);
  await toggle("Include pages");
  expect(await result()).toContain("You changed artifacts/admission/escrow/stdout.txt yourself.");
  expect(await rowsWith("bad")).toEqual(["admission/escrow bad/good"]);
  await page.locator("forge-file button").press("Enter");
  await expect.poll(() => light.textContent()).toContain("Output matches");
  expect(await field.evaluate((it) => it === document.activeElement)).toBe(true);
});

test("without scripts a changed result stands there beside both digests", async () => {
  const opened = await ownTab(whole, { javaScriptEnabled: false });
  await opened.goto(`${server.origin}${base}en/audit/`);
  const picture = opened.locator(".forge > .read");
  expect(await picture.locator("mark").isVisible()).toBe(true);
  expect(await picture.locator(".light").textContent()).toMatch(/^Changed on line 2/);
  expect(await opened.locator("forge-file").isVisible()).toBe(false);
});

test("the ledger runs are skipped by default, and one button reruns them", async () => {
  const ledger = manifest.runs.filter(({ browser: island }) => island?.worker === "ledger");
  const [run] = ledger.filter(({ requires }) => requires.length === 0);
  if (run === undefined) throw new Error("no run of the ledger can be repeated in a browser");
  // Each starts a database: of all of them one is left in the manifest, which is then not the listed one.
  alter(["deploy-manifest.json"], () => encodeManifest({ ...manifest, runs: [run] }));
  const loaded: string[] = [];
  page.on("request", (request) => {
    if (request.url().includes("/database/engine")) loaded.push(request.url());
  });
  await page.goto(`${server.origin}${base}en/audit/`);
  await toggle("Include pages");
  const first = await result();
  expect(first).toContain("1 ledger run was skipped");
  expect(first).not.toContain("cannot run");
  expect(await rowsWith("unavailable")).toEqual([`${run.id} good/unavailable`]);
  expect(await textOf(run.id)).toContain("skipped");
  expect(loaded).toEqual([]);

  const choice = page.locator("audit-here label.choice", { hasText: "ledger" });
  expect(await choice.textContent()).toMatch(/loads PostgreSQL, \d\.\d MB/);
  await page.locator("audit-here button.skipped").press("Enter");
  await page.locator("audit-here .not-checked").waitFor();
  expect(await choice.locator("input").isChecked()).toBe(true);
  expect(await page.locator("audit-here button.skipped").isVisible()).toBe(false);
  expect(await rowsWith("good")).toContain(`${run.id} good/good`);
  expect(loaded.length).toBeGreaterThan(0);
});

test("an altered program makes the runs bad that it computes otherwise, and its file", async () => {
  page = await ownTab(whole);
  const scripts = readdirSync(path.join(lighter.folder, "_astro")).filter((it) =>
    it.endsWith(".js"),
  );
  alter(
    scripts.map((name) => `_astro/${name}`),
    (text) => text.replaceAll("yichus.admission/1", "yichus.admission/9"),
  );
  expect(await checked()).toContain("Result: bad.");
  const admissions = repeatable.filter(({ id }) => id.startsWith("admission/"));
  expect(await rowsWith("bad")).toEqual([
    "pages bad/none",
    ...admissions.map(({ id }) => `${id} good/bad`),
  ]);
  expect(await textOf("admission/escrow")).toContain(
    'At /schema: published "yichus.admission/1", here "yichus.admission/9".',
  );
  expect(await saved("deployed-admission.json")).toBe(
    builtBytes("artifacts/admission/escrow/admission.json").toString(),
  );
  expect(await saved("here-admission.json")).toContain('"schema": "yichus.admission/9"');
});

/** What a reader takes along of the row of `admission/escrow`. */
async function saved(name: string): Promise<string> {
  const waiting = page.waitForEvent("download");
  await page.locator(`tr[data-row="admission/escrow"] a[download="${name}"]`).press("Enter");
  return readFile(await (await waiting).path(), "utf8");
}

test("what is wrong is told on its own row, and what is not known is no accusation", async () => {
  alter(["sources/content/demos/admission/batch-sample.json"], (text) =>
    text.replace(/"amount": "\d+"/, '"amount": "1"'),
  );
  await page.route("**/artifacts/ledger/rebuild/rebuild.json", (route) => route.abort());
  await page.route("**/schemas/evenly.book-1.json", (route) =>
    route.fulfill({ status: 404, body: "" }),
  );
  await page.goto(`${server.origin}${base}en/audit/`);
  await toggle("Include pages");
  await page.locator("audit-here input[type=text]").first().fill("0".repeat(64));
  expect(await result()).toContain("Result: bad.");
  // A digest that the reader brings, and an input that the host has changed.
  expect(await rowsWith("bad")).toEqual(["lists bad/none", "sources bad/none"]);
  expect(await textOf("lists")).toContain("the digest you gave");
  // A file that is not there, one that does not come, and runs over an input that is not the manifest's.
  const unknown = new Map((await rowsWith("unknown")).map((row) => [row.replace(/ .*/, ""), row]));
  const readers = repeatable.filter(({ materials }) =>
    materials.some(({ name }) => name.endsWith("/batch-sample.json")),
  );
  expect([...unknown.keys()].sort()).toEqual(
    ["schemas", "ledger/rebuild", ...readers.map(({ id }) => id)].sort(),
  );
  expect(unknown.get("schemas")).toBe("schemas unknown/none");
  expect(unknown.get("ledger/rebuild")).toMatch(/^ledger\/rebuild unknown\//);
  for (const { id } of readers) expect(unknown.get(id)).toBe(`${id} good/unknown`);
  expect(await textOf("schemas")).toContain("missing: schemas/evenly.book-1.json");
  expect(await textOf("ledger/rebuild")).toContain("artifacts/ledger/rebuild/rebuild.json");
  expect(await textOf("admission/escrow")).toContain(
    "serves a version of batch-sample.json that differs",
  );
});

test("an input that the reader changes makes its runs edited, never bad", async () => {
  await page.goto(`${server.origin}${base}en/audit/`);
  await openChoices();
  await page.locator("audit-here .edit > summary").press("Enter");
  const input = "content/demos/admission/batch-sample.json";
  await page.locator("audit-here .edit select").selectOption(input);
  const field = page.locator("audit-here .edit textarea");
  await expect.poll(() => field.inputValue()).toMatch(/^\[/);
  const edited = (await field.inputValue()).replace(/"amount": "\d+"/, '"amount": "1"');
  await field.fill(edited);
  // The file arrives once more, after the edit.
  await page.locator("audit-here .edit select").selectOption(input);
  await toggle("Include pages");
  expect(await result()).toContain("Result: edited.");
  expect(await field.inputValue()).toBe(edited);
  expect(await rowsWith("bad")).toEqual([]);
  const readers = repeatable.filter(({ materials }) =>
    materials.some(({ name }) => name === input),
  );
  expect(await rowsWith("edited")).toEqual(readers.map(({ id }) => `${id} good/edited`));
  expect(await textOf("admission/escrow")).toContain(
    `You edited ${input}, so this run has no verdict.`,
  );
});

test("without its program it claims nothing", async () => {
  await page.route("**/audit.js", (route) => route.abort());
  await page.goto(`${server.origin}${base}en/audit/`);
  await page.locator("audit-here button.go").press("Enter");
  await status().getByText("could not be loaded").waitFor();
  expect(await status().locator(".mark.unknown").count()).toBe(1);
});

test("one worker repeats all runs, and a run that breaks it costs no other run", async () => {
  let started = 0;
  await page.route("**/_astro/solver.worker-*.js", async (route) => {
    started += 1;
    if (started > 1) return route.continue();
    const body = `onmessage = ({ data: { id } }) => postMessage({ id, tag: "broken", message: "no memory" })`;
    return route.fulfill({ response: await route.fetch(), body });
  });
  await page.goto(`${server.origin}${base}en/audit/`);
  await toggle("Include pages");
  await result();
  const [first, ...others] = repeatable.map(({ id }) => id);
  expect(await rowsWith("unknown")).toEqual([`${first} good/unknown`]);
  expect(await rowsWith("good")).toEqual(
    expect.arrayContaining(others.map((id) => `${id} good/good`)),
  );
  expect([others.length, started]).toEqual([2, 2]);
  await expect.poll(() => page.workers()).toEqual([]);
});

test("the reader can stop it, and what was not checked is unknown", async () => {
  // A run that never answers holds it where it can be stopped.
  await page.route("**/_astro/*.worker-*.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "onmessage = () => {}" }),
  );
  await page.goto(`${server.origin}${base}en/audit/`);
  await toggle("Include pages");
  await page.locator("audit-here button.go").press("Enter");
  await status().getByText("Rerunning programs").waitFor();
  await page.locator("audit-here button.stop").press("Enter");
  await page.locator("audit-here .not-checked").waitFor();
  expect(await status().textContent()).toContain("You stopped the audit");
  expect((await rowsWith("unknown")).length).toBe(repeatable.length);
  expect(await isFocused("button.go")).toBe(true);
});

function isFocused(selector: string): Promise<boolean> {
  return page
    .locator(`audit-here ${selector}`)
    .evaluate((element) => element === document.activeElement);
}
