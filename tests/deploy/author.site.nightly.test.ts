import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { decodeEnvironments, sandboxesFileName } from "@receipts/formats/engine/sandboxes.ts";
import { getProgramPath } from "@receipts/formats/site/downloads.ts";
import type { Execution } from "receipts/runs/index.ts";
import { saveShard, sha256 } from "receipts/runs/index.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findOrInstallBrowser } from "../../scripts/install/browser.ts";
import type { AccessibilityReport } from "../../scripts/pages/accessibility-report.ts";
import { loadAcceptedExecution } from "../support/accepted-execution.ts";
import { base, listSiteFiles, readSiteFile } from "../support/built-site.ts";
import { nightly } from "../support/nightly.ts";
import { copyRepository, getInheritedEnv, readFileTree, root } from "../support/repository-copy.ts";
import {
  authorSettings,
  createDemoAndPost,
  createPythonPost,
  expectOriginalBundles,
} from "./author-steps.ts";

// Simulates an author who adds a demo, Python scripts and posts and then builds the site, in a checkout with a different directory,
// time zone and locale. In CI, `author.test.ts` follows these steps as far as the development server.

const { RECEIPTS_REPOSITORY } = process.env;
const copy = copyRepository("an author 著者", {
  ...authorSettings,
  RECEIPTS_BASE: base,
  CHROME_PATH: await findOrInstallBrowser(),
  ...(RECEIPTS_REPOSITORY === undefined ? {} : { RECEIPTS_REPOSITORY }),
});
afterAll(copy.remove);

const resolveInCopy = (name: string) => path.join(copy.directory, name);

function writeInCopy(name: string, text: string): void {
  mkdirSync(path.dirname(resolveInCopy(name)), { recursive: true });
  writeFileSync(resolveInCopy(name), text);
}

beforeAll(() => {
  cpSync(path.join(root, "artifacts"), resolveInCopy("artifacts"), { recursive: true });
  createDemoAndPost(copy);
  expect(copy.run("accept.ts", "fruit-shelf/sample").status).toBe(0);
});

/** Two Python scripts. The first writes a table and a binary file, and the second reads that table. */
const pythonRuns = {
  weights: {
    flags: ["--reads", "weights.py"],
    script: `open("weights.csv", "w").write("fruit,grams\\napple,182\\npear,178\\n")
open("chart.png", "wb").write(bytes([137, 80, 78, 71, 0, 255]))
`,
  },
  mean: {
    flags: ["--reads", "mean.py", "--reads", "weights.csv", "--tolerance", "1e-9"],
    script: `import csv, json
grams = [int(row["grams"]) for row in csv.DictReader(open("weights.csv"))]
json.dump({"unit": "g", "mean": sum(grams) / len(grams)}, open("mean.json", "w"))
`,
  },
};

test("receipts add and npm run new -- post create a post for each of two Python scripts", () => {
  for (const [name, run] of Object.entries(pythonRuns)) createPythonPost(copy, name, run);
});

describe("a newly accepted demo in another checkout", () => {
  test("is rerun by bundled programs that are identical to those of the original checkout", async () => {
    // Rerun only one run of each program. The other runs were already executed in a varied directory, time zone and
    // locale when the site under test was built, so their results are passed in as a shard from another machine.
    const rerunIds = [
      "fruit-shelf/sample",
      "fruit-shelf/weights",
      "fruit-shelf/mean",
      "ledger/verify-clean",
    ];
    for (const [index, id] of rerunIds.entries()) {
      const { status, output } = copy.run(
        "rerun.ts",
        "--only",
        id,
        "--save",
        `build/shards/${index}`,
      );
      expect(output).toContain("1 run, 1 good");
      expect(status).toBe(0);
    }
    await expectOriginalBundles(copy, ["yichus", "evenly"]);

    const before = decodeManifest(readFileSync(resolveInCopy("deploy-manifest.json"), "utf8"));
    const executions = new Map<string, Execution>();
    const sandboxes = readFileSync(path.join(root, "artifacts", sandboxesFileName), "utf8");
    for (const run of before.runs.filter(({ id }) => !rerunIds.includes(id))) {
      executions.set(run.id, {
        ...(await loadAcceptedExecution(run)),
        ...decodeEnvironments(sandboxes).get(run.id),
      });
    }
    await saveShard(resolveInCopy("build/shards/others"), { executions, before });
  });

  test("builds with pages in both languages, and ignores stale artifacts and caches", () => {
    // Leftovers from an earlier build or a poisoned cache: a result, a run that was published earlier, and a page.
    writeInCopy("artifacts/admission/escrow/admission.json", "{}");
    writeInCopy("dist/artifacts/admission/yesterday/admission.json", "{}");
    writeInCopy(".astro/data-store.json", "[]");
    const { status, output } = copy.run(
      "build.ts",
      "--joined",
      "build/shards",
      ...nightly("--evidence"),
    );
    expect(output).toMatch(/^\d+ runs, \d+ good, 2 recorded(?:$|;)/m);
    expect(status, output).toBe(0);
    for (const page of ["demos/fruit-shelf", "blog/a-note", "runs/fruit-shelf/sample"]) {
      for (const language of ["en", "ja"]) {
        expect(existsSync(resolveInCopy(`dist/${language}/${page}/index.html`))).toBe(true);
      }
    }
  });

  // The report takes longer than the build. In CI, `accessibility-report.site.test.ts` creates it for one page.
  test.for(nightly("--evidence"))(
    "publishes the accessibility report of %s, with its digest",
    () => {
      const bytes = readFileSync(resolveInCopy("dist/evidence/accessibility.json"));
      const { pages }: AccessibilityReport = JSON.parse(bytes.toString());
      const variants = new Set(pages.map(({ page, colours }) => `${page.slice(0, 2)} ${colours}`));
      expect([...variants].sort()).toEqual(["en dark", "en light", "ja dark", "ja light"]);
      expect(
        pages.filter(({ passes, violations }) => passes === 0 || violations.length > 0),
      ).toEqual([]);
      expect(readFileSync(resolveInCopy("dist/execution.json"), "utf8")).toContain(sha256(bytes));
    },
  );

  test("shows the Python scripts' numbers, tools, binary output and inexact comparison", () => {
    const readPage = (page: string) =>
      readFileSync(resolveInCopy(`dist/${page}/index.html`), "utf8");
    for (const language of ["en", "ja"]) {
      expect(readPage(`${language}/blog/weights`)).toMatch(/class="receipts-figure"[^>]*>182</);
      expect(readPage(`${language}/blog/mean`)).toMatch(/class="receipts-figure"[^>]*>180\.0</);
    }
    const weightsPage = readPage("en/runs/fruit-shelf/weights");
    expect(weightsPage).toMatch(/<dd>python3 \(accepted with 3\.\d+\)</);
    expect(weightsPage).toContain(sha256(Buffer.of(137, 80, 78, 71, 0, 255)));
    expect(readPage("en/runs/fruit-shelf/mean")).toContain("not compared byte for byte");
    expect(readPage("en/sources/content/demos/fruit-shelf/weights.csv")).toContain("apple,182");
    expect(readPage("en/audit")).toContain("It also needs python3.");
  });

  test.for([
    // Its output is a PNG, which is compared by its pixels.
    ["weights", "reproduced, not compared byte for byte"],
    ["mean", "reproduced, not compared byte for byte"],
  ])("publishes an archive of the Python run %s, whose rerun reports: %s", ([name, lastLine]) => {
    const archive = `./archives/fruit-shelf/${name}.tgz`;
    const packages = [archive, `./${getProgramPath("receipts")}`];
    const { status, stdout, stderr } = spawnSync(
      "npx",
      [
        "--yes",
        "--offline",
        ...packages.map((file) => `--package=${resolveInCopy(`dist/${file}`)}`),
        "rerun",
      ],
      {
        cwd: path.dirname(copy.directory),
        encoding: "utf8",
        env: { ...getInheritedEnv(), npm_config_cache: resolveInCopy("../npm-cache") },
      },
    );
    expect([status, stdout.trimEnd().split("\n").at(-1)], stderr).toEqual([0, lastLine]);
  });

  test("leaves every other artifact identical to that of the original checkout", () => {
    const { runs } = decodeManifest(readFileSync(resolveInCopy("deploy-manifest.json"), "utf8"));
    const isShared = ([name]: readonly [string, string]) =>
      !name.startsWith("fruit-shelf/") &&
      // The standard error of an observed run is not a result, so it is not published.
      !runs.some(({ id, observed }) => observed && name === `${id}/stderr.txt`) &&
      !/^(?:(?:rerun|reuse|sandboxes)\.json|\.owned-\w+)$/.test(name);
    const ownArtifacts = [...readFileTree(path.join(root, "artifacts"))];
    for (const directory of ["artifacts", "dist/artifacts"]) {
      const files = [...readFileTree(resolveInCopy(directory))].filter(isShared);
      expect(new Map(files), directory).toEqual(new Map(ownArtifacts.filter(isShared)));
    }
  });

  test("leaves every page that does not list the demo unchanged, except for the run count", () => {
    const listingPages =
      /^(?:(?:en|ja)\/(?:blog\/.*|demos\/|audit\/|build-record\/|runs\/|search\/)?)?index\.html$/;
    const stripRunCount = (page: Buffer) => page.toString().replace(/<a class="tally .*?<\/a>/, "");
    const pages = listSiteFiles().filter(
      (name) => name.endsWith(".html") && !listingPages.test(name),
    );
    expect(pages).toContain("ja/demos/interleavings/index.html");
    const differs = (name: string) =>
      stripRunCount(readSiteFile(name)) !==
      stripRunCount(readFileSync(resolveInCopy(`dist/${name}`)));
    expect(pages.filter(differs)).toEqual([]);
  });

  test("changes only the lines for the manifest and the new demo's files in SHA256SUMS", () => {
    const ownLines = readSiteFile("SHA256SUMS").toString().trimEnd().split("\n");
    const copyLines = readFileSync(resolveInCopy("dist/SHA256SUMS"), "utf8").trimEnd().split("\n");
    const findMissing = (lines: readonly string[], others: readonly string[]) => {
      const otherLines = new Set(others);
      const names = lines.filter((line) => !otherLines.has(line)).map((line) => line.slice(66));
      // These bundles name their dependencies by relative path. Those paths differ in the copy, whose node_modules
      // contains only symlinks.
      const engineBundles = /^(?:programs\/receipts[-.]|archives\/site-audit\.tgz$)/;
      return names.filter((name) => !engineBundles.test(name));
    };
    expect(findMissing(ownLines, copyLines)).toEqual(["deploy-manifest.json"]);
    const addedFiles = findMissing(copyLines, ownLines);
    expect(addedFiles.filter((name) => !name.includes("/fruit-shelf/"))).toEqual([
      "deploy-manifest.json",
    ]);
    expect(addedFiles).toContain("artifacts/fruit-shelf/sample/admission.json");
  });
});
