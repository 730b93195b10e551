import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import semver from "semver";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { hasBubblewrap } from "../../engine/runs/starting/bubblewrap.ts";
import { astroPackage } from "../../scripts/pack/astro-package.ts";
import { enginePackage } from "../../scripts/pack/engine-package.ts";
import { inRoot } from "../../scripts/paths.ts";
import { openBrowser } from "../site/support/browser.ts";

// The example, in a folder outside of the repository, with the engine and the integration from their packages.

let folder = "";
beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "astro-example-"));
  cpSync(inRoot("examples", "astro"), folder, {
    recursive: true,
    filter: (file) => !/\/(node_modules|dist|artifacts|\.receipts|\.astro)$/.test(file),
  });
  writeFileSync(path.join(folder, "receipts-astro.tgz"), (await astroPackage()).bytes);
  writeFileSync(path.join(folder, "receipts.tgz"), (await enginePackage()).bytes);
  // Astro is the one that is installed here: the example locks nothing, so a registry would give others each day.
  const { dependencies, ...rest } = manifestIn(folder);
  writeFileSync(path.join(folder, "package.json"), JSON.stringify(rest));
  const options = ["--offline", "--legacy-peer-deps", "--no-audit", "--no-fund"];
  const args = ["install", ...options, "./receipts.tgz", "./receipts-astro.tgz"];
  execFileSync("npm", args, { cwd: folder, stdio: "ignore" });
  for (const [name, version] of Object.entries(dependencies)) {
    expect(manifestIn(inRoot("node_modules", name)).version, name).toBe(version);
    mkdirSync(path.dirname(installed(name)), { recursive: true });
    symlinkSync(inRoot("node_modules", name), installed(name));
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const installed = (name: string) => path.join(folder, "node_modules", name);
const manifestIn = (home: string) =>
  JSON.parse(readFileSync(path.join(home, "package.json"), "utf8"));

test("has each package that the integration asks to stand beside", () => {
  const asked = Object.entries<string>(manifestIn(installed("@receipts/astro")).peerDependencies);
  const met = asked.filter(([name, range]) =>
    semver.satisfies(manifestIn(installed(name)).version, range),
  );
  expect(met.map(([name]) => name)).toEqual(["astro", "receipts"]);
  expect(met).toEqual(asked);
});

function build(cwd = folder, ...args: readonly string[]) {
  const bin = installed("astro/bin/astro.mjs");
  // Of the test runner's own variables, Astro would take some for its own.
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, HOME, NODE_COMPILE_CACHE, ASTRO_TELEMETRY_DISABLED: "1" };
  const options = { cwd, encoding: "utf8", env } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [bin, "build", ...args], options);
  return { status, said: `${stdout}${stderr}` };
}

function receipts(...args: readonly string[]): void {
  const { PATH, HOME } = process.env;
  const bin = installed("receipts/bin/receipts.mjs");
  execFileSync(process.execPath, [bin, ...args], { cwd: folder, env: { PATH, HOME } });
}

const built = (name: string) => readFileSync(path.join(folder, "dist", name));

// Like @astrojs/vercel, this adapter copies the site in an integration that it appends.
const variedConfig = `import { cpSync } from "node:fs";
import example from "./astro.config.mjs";
const copy = { "astro:build:done": ({ dir }) => cpSync(dir, new URL("./deployed", import.meta.url), { recursive: true }) };
const hooks = {
  "astro:config:setup": ({ updateConfig }) => void updateConfig({ integrations: [{ name: "copy", hooks: copy }] }),
  "astro:config:done": ({ setAdapter }) =>
    setAdapter({ name: "adapter", adapterFeatures: { buildOutput: "static" }, supportedAstroFeatures: { staticOutput: "stable" } }),
};
export default { ...example, base: "/docs", build: { format: "preserve" }, adapter: { name: "adapter", hooks } };`;

const captions = `---
layout: ../layouts/page.astro
---
import { Picture, Table } from "@receipts/astro/components";

<Picture run="pendulum/gravity" alt="A plot"><em>Six lengths</em></Picture>

<Table run="pendulum/gravity"><em>All values</em></Table>
`;

describe("a site built with --root, a copying adapter, base and the format preserve", () => {
  const deployed = (name: string) => path.join(folder, "deployed", name);
  beforeAll(() => {
    writeFileSync(path.join(folder, "varied.config.mjs"), variedConfig);
    const page = path.join(folder, "src/pages/captions.mdx");
    writeFileSync(page, captions);
    receipts("add", "steps/first", "--tolerance", "1e-9", "--", "sh", "-c", "echo 0.5 > x.txt");
    receipts("add", "steps/second", "--", "cat", "x.txt");
    receipts("accept", "steps/first", "steps/second");
    const { status, said } = build(tmpdir(), "--root", folder, "--config", "varied.config.mjs");
    rmSync(page);
    receipts("remove", "steps/first", "steps/second");
    expect(status, said).toBe(0);
  });

  test("deploys a file for every link, and passes its audit", () => {
    const links = globSync(deployed("**/*.html")).flatMap((page) =>
      [...readFileSync(page, "utf8").matchAll(/(?:href|src)="\/docs\/([^"#]*)/g)].map(
        ([, link = ""]) => link,
      ),
    );
    expect(links).toContain("receipts/runs/pendulum/gravity.html");
    expect(links.filter((link) => !existsSync(deployed(link)))).toEqual([]);
    const audit = [deployed("receipts/audit.mjs"), deployed("receipts")];
    expect(spawnSync(process.execPath, audit).status).toBe(0);
  });

  test("says that a run with a tolerance was not compared byte for byte, and links a pipeline", () => {
    const pageOf = (id: string) => readFileSync(deployed(`receipts/runs/steps/${id}.html`), "utf8");
    expect(pageOf("first")).toMatch(/reproduced \(not compared byte for byte\).*relative 1e-9/s);
    expect(pageOf("second")).toContain("output of steps/first");
    expect(pageOf("second")).not.toContain("byte for byte");
  });

  test("names the sandbox on the run's page, and in no reproducible file", () => {
    const page = readFileSync(deployed("receipts/runs/pendulum/gravity.html"), "utf8");
    expect(page).toContain(`<h2>Sandbox</h2><p>${hasBubblewrap() ? "bubblewrap." : "None."}`);
    expect(readFileSync(deployed("receipts/SHA256SUMS"), "utf8")).not.toContain("sandbox");
  });

  test("shows file links below their captions, and pictures on white in dark mode", async () => {
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ colorScheme: "dark" });
    await page.route("**/*", (route) =>
      route.fulfill({
        path: deployed(new URL(route.request().url()).pathname.slice("/docs".length)),
      }),
    );
    await page.goto("http://site.test/docs/captions.html");
    expect(await page.locator("figcaption").allInnerTexts()).toEqual([
      expect.stringMatching(/^Six lengths\n+gravity\.svg /),
      expect.stringMatching(/^All values\n+by-length\.csv /),
    ]);
    const paper = page.locator("img").evaluate((image) => getComputedStyle(image).backgroundColor);
    expect(await paper).toBe("rgb(255, 255, 255)");
  });
});

test("shows what the script wrote, and stops at a result that was not accepted", () => {
  appendFileSync(path.join(folder, ".gitignore"), "swings.csv\n");
  expect(build()).toMatchObject({ status: 0, said: expect.stringContaining("1 run, 1 good") });
  const page = built("index.html").toString();
  const { gravity } = JSON.parse(
    built("receipts/artifacts/pendulum/gravity/summary.json").toString(),
  );
  expect(page).toContain(`>${gravity}</a> m/s²`);
  const picture = built("receipts/artifacts/pendulum/gravity/gravity.svg");
  expect(page).toContain(createHash("sha256").update(picture).digest("hex"));
  expect(page).not.toContain("<script");
  const folderOf = path.join(folder, "dist", "receipts");
  const audit = spawnSync(process.execPath, [path.join(folderOf, "audit.mjs"), folderOf]);
  expect(audit.status).toBe(0);

  const swings = path.join(folder, "swings.csv");
  // Git ignores this input, so neither its content nor its digest is published.
  expect(() => built("receipts/sources/swings.csv")).toThrow("ENOENT");
  const runPage = built("receipts/runs/pendulum/gravity/index.html").toString();
  expect(runPage).toMatch(/swings\.csv\s*<span[^>]*>withheld/);
  const digest = createHash("sha256").update(readFileSync(swings)).digest("hex");
  expect(`${runPage}${built("receipts/deploy-manifest.json")}`).not.toContain(digest.slice(0, 6));
  expect(built("receipts/audit/index.html").toString()).toContain("read them: swings.csv");
  writeFileSync(swings, readFileSync(swings, "utf8").replace("20,10,9.0", "20,10,9.4"));
  expect(build()).toMatchObject({
    status: 1,
    said: expect.stringContaining(`/gravity: ${gravity} → `),
  });
});
