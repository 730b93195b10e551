import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { decodeExecution } from "@receipts/formats/engine/execution.ts";
import type { Manifest } from "@receipts/formats/engine/manifest.ts";
import { audit, folderPlace } from "receipts/audit/standalone/index.ts";
import {
  compareWithPreviousDeploy,
  describeThisBuilder,
  readPreviousDeploy,
  withWithheldFiles,
} from "receipts/publish/index.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { publish } from "../../engine/publish/publish.ts";
import { listBuiltFiles } from "../../integrations/astro/integration/built-pages.ts";
import { checkSite } from "./check-site.ts";
import { retainAssets } from "./retained-assets.ts";
import { collectSiteExtras } from "./site-extras.ts";

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-kept-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const siteDirectory = (name: string) => path.join(scratch, name);
const daysFromNow = (count: number) => new Date(Date.now() + count * 86_400_000);
const manifest: Manifest = { schema: "receipts.manifest/1", runs: [] };
const rerun = withWithheldFiles({ executions: new Map(), unavailable: new Map(), after: manifest });

/** Publishes a site with these files, optionally after a previous deploy. Returns the warnings. */
async function deploy(
  name: string,
  files: Readonly<Record<string, string>>,
  {
    previousDeploy,
    now = new Date(),
  }: { readonly previousDeploy?: string; readonly now?: Date } = {},
): Promise<readonly string[]> {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(siteDirectory(name), file)), { recursive: true });
    writeFileSync(path.join(siteDirectory(name), file), text);
  }
  const warnings: string[] = [];
  const warn = (line: string) => warnings.push(line);
  const previous =
    previousDeploy === undefined
      ? undefined
      : await readPreviousDeploy(siteDirectory(previousDeploy), { log: warn });
  const retained =
    previous === undefined
      ? new Map<string, string>()
      : await retainAssets(siteDirectory(name), previous.copy, { now, onWarning: warn });
  const deployChanges = await compareWithPreviousDeploy(previous, rerun);
  const builders = describeThisBuilder({ before: manifest, comparisons: [] });
  await publish(siteDirectory(name), rerun, {
    startedOn: new Date(0),
    since: deployChanges,
    builders,
    retained,
    own: await collectSiteExtras(new Map()),
  });
  return warnings;
}

const readExecution = (name: string) =>
  decodeExecution(readFileSync(path.join(siteDirectory(name), "execution.json"), "utf8"));
/** Lists the files in a deploy's asset directories. */
const listAssets = (name: string) =>
  listBuiltFiles(siteDirectory(name)).filter((file) => /^(_astro|database)\//.test(file));

/** Edits the entry for one file in a published `execution.json`. */
function editListedFile(name: string, file: string, change: (entry: object) => object): void {
  const reportPath = path.join(siteDirectory(name), "execution.json");
  const report = JSON.parse(readFileSync(reportPath, "utf8"));
  const entries = report.files.map((each: { name: string }) =>
    each.name === file ? change(each) : each,
  );
  writeFileSync(reportPath, JSON.stringify({ ...report, files: entries }));
}

beforeAll(async () => {
  await deploy("first", {
    "_astro/same.A.js": "1",
    "_astro/page.B.js": 'import "./part.C.js";',
    "_astro/part.C.js": "",
    "database/engine-1.packed": "x",
    "en/index.html": "first",
    "icon.svg": "<svg/>",
  });
  await deploy(
    "second",
    { "_astro/same.A.js": "1", "_astro/page.D.js": "2" },
    { previousDeploy: "first" },
  );
  await deploy(
    "third",
    { "_astro/same.A.js": "1", "_astro/page.E.js": "3" },
    { previousDeploy: "second" },
  );
});

describe("the assets of earlier deploys", () => {
  test("are kept, unlike pages and icons, and execution.json records when each was last built", () => {
    expect(listAssets("third")).toEqual([
      "_astro/page.B.js",
      "_astro/page.D.js",
      "_astro/page.E.js",
      "_astro/part.C.js",
      "_astro/same.A.js",
      "database/engine-1.packed",
    ]);
    const [first, second] = ["first", "second"].map((name) => readExecution(name).finishedOn);
    const retentionTimes = readExecution("third").files.flatMap(({ name, keptFrom }) =>
      keptFrom === undefined ? [] : [[name, keptFrom]],
    );
    expect(Object.fromEntries(retentionTimes)).toEqual({
      "_astro/page.B.js": first,
      "_astro/part.C.js": first,
      "database/engine-1.packed": first,
      "_astro/page.D.js": second,
    });
    expect(listBuiltFiles(siteDirectory("third"))).not.toContain("en/index.html");
  });

  test("pass the audit and the site check", async () => {
    expect((await audit(await folderPlace(siteDirectory("third")))).problems).toEqual([]);
    expect(checkSite(siteDirectory("third"), "/", [])).toEqual([]);
  });

  test("are dropped after 30 days", async () => {
    await deploy(
      "late",
      { "_astro/page.F.js": "4" },
      { previousDeploy: "third", now: daysFromNow(29) },
    );
    expect(listAssets("late")).toContain("_astro/page.B.js");
    await deploy(
      "later",
      { "_astro/page.F.js": "4" },
      { previousDeploy: "third", now: daysFromNow(31) },
    );
    expect(listAssets("later")).toEqual(["_astro/page.F.js"]);
  });

  test("are dropped a whole deploy at a time, oldest first, when they exceed 40 MB", async () => {
    editListedFile("second", "_astro/part.C.js", (entry) => ({
      ...entry,
      bytes: 40 * 1024 * 1024,
    }));
    await deploy("bounded", { "_astro/page.G.js": "5" }, { previousDeploy: "second" });
    expect(listAssets("bounded")).toEqual([
      "_astro/page.D.js",
      "_astro/page.G.js",
      "_astro/same.A.js",
    ]);
  });

  test("never overwrite a file of the same name in the current build", async () => {
    await deploy("same name", { "_astro/page.E.js": "other" }, { previousDeploy: "third" });
    expect(readFileSync(path.join(siteDirectory("same name"), "_astro/page.E.js"), "utf8")).toBe(
      "other",
    );
  });

  test.for([
    ["a changed file", { digest: { sha256: "0".repeat(64) } }, "does not match its digest"],
    ["a missing file", { name: "_astro/nowhere.js" }, "_astro/nowhere.js is missing"],
  ] as const)("are skipped with a warning if the previous deploy has %s", async (testCase) => {
    const [name, change, message] = testCase;
    await deploy(`${name}, before`, { "_astro/old.H.js": "6" });
    editListedFile(`${name}, before`, "_astro/old.H.js", (entry) => ({ ...entry, ...change }));
    const warnings = await deploy(
      name,
      { "_astro/new.I.js": "7" },
      { previousDeploy: `${name}, before` },
    );
    expect(warnings).toEqual([expect.stringContaining(message)]);
    expect(listAssets(name)).toEqual(["_astro/new.I.js"]);
  });

  test("cannot use `..` to escape the asset directories", async () => {
    await deploy("sly", { "_astro/old.J.js": "8", "stray.js": "8" });
    editListedFile("sly", "_astro/old.J.js", (entry) => ({
      ...entry,
      name: "_astro/../stray.js",
    }));
    await deploy("safe", { "_astro/new.K.js": "9" }, { previousDeploy: "sly" });
    expect(listBuiltFiles(siteDirectory("safe"))).not.toContain("stray.js");
    expect(listAssets("safe")).toEqual(["_astro/new.K.js"]);
  });
});
