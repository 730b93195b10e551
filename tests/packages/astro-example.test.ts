import { execFile, execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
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
import { promisify } from "node:util";
import semver from "semver";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { findFigures } from "../../engine/audit/standalone/find-figures.ts";
import { hasBubblewrap } from "../../engine/runs/execution/sandbox/bubblewrap.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { openBrowser } from "../site/support/browser.ts";
import { serveSite } from "../site/support/static-server.ts";
import { listCommandBlocks } from "../support/page-commands.ts";
import { getPackage } from "./packed.ts";
import { createRefusalPage, findRefusal } from "./refusal-page.ts";

// Builds the Astro example outside the repository, with the engine and the integration installed from their packages.

let directory = "";
beforeAll(async () => {
  directory = mkdtempSync(path.join(tmpdir(), "astro-example-"));
  cpSync(inRoot("examples", "astro"), directory, {
    recursive: true,
    filter: (file) => !/\/(node_modules|dist|artifacts|\.receipts|\.astro)$/.test(file),
  });
  writeFileSync(
    path.join(directory, "receipts-astro.tgz"),
    (await getPackage("@receipts/astro")).bytes,
  );
  writeFileSync(path.join(directory, "receipts.tgz"), (await getPackage("receipts")).bytes);
  // Use the repository's Astro. The example has no lock file, so a registry could give different versions each day.
  const { dependencies, ...rest } = readPackageJson(directory);
  writeFileSync(path.join(directory, "package.json"), JSON.stringify(rest));
  const options = ["--offline", "--legacy-peer-deps", "--no-audit", "--no-fund"];
  const args = ["install", ...options, "./receipts.tgz", "./receipts-astro.tgz"];
  execFileSync("npm", args, { cwd: directory, stdio: "ignore" });
  for (const [name, version] of Object.entries(dependencies)) {
    expect(readPackageJson(inRoot("node_modules", name)).version, name).toBe(version);
    mkdirSync(path.dirname(installedPath(name)), { recursive: true });
    symlinkSync(inRoot("node_modules", name), installedPath(name));
  }
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const installedPath = (name: string) => path.join(directory, "node_modules", name);
const readPackageJson = (packageDirectory: string) =>
  JSON.parse(readFileSync(path.join(packageDirectory, "package.json"), "utf8"));

test("the example satisfies every peer dependency of the integration", () => {
  const peers = Object.entries<string>(
    readPackageJson(installedPath("@receipts/astro")).peerDependencies,
  );
  const satisfied = peers.filter(([name, range]) =>
    semver.satisfies(readPackageJson(installedPath(name)).version, range),
  );
  expect(satisfied.map(([name]) => name)).toEqual(["astro", "receipts"]);
  expect(satisfied).toEqual(peers);
});

function build(cwd = directory, ...args: readonly string[]) {
  const bin = installedPath("astro/bin/astro.mjs");
  // Astro would misread some of the test runner's environment variables.
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, HOME, NODE_COMPILE_CACHE, ASTRO_TELEMETRY_DISABLED: "1" };
  const options = { cwd, encoding: "utf8", env } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [bin, "build", ...args], options);
  return { status, output: `${stdout}${stderr}` };
}

function runReceipts(...args: readonly string[]): void {
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const bin = installedPath("receipts/bin/receipts.mjs");
  execFileSync(process.execPath, [bin, ...args], {
    cwd: directory,
    env: { PATH, HOME, NODE_COMPILE_CACHE },
  });
}

const readBuiltFile = (name: string) => readFileSync(path.join(directory, "dist", name));

// Like @astrojs/vercel, the adapter in this configuration adds an integration that copies the built site.
const adapterConfig = `import { cpSync } from "node:fs";
import example from "./astro.config.mjs";
const copy = { "astro:build:done": ({ dir }) => cpSync(dir, new URL("./deployed", import.meta.url), { recursive: true }) };
const hooks = {
  "astro:config:setup": ({ updateConfig }) => void updateConfig({ integrations: [{ name: "copy", hooks: copy }] }),
  "astro:config:done": ({ setAdapter }) =>
    setAdapter({ name: "adapter", adapterFeatures: { buildOutput: "static" }, supportedAstroFeatures: { staticOutput: "stable" } }),
};
export default { ...example, base: "/docs", build: { format: "preserve" }, adapter: { name: "adapter", hooks } };`;

const captionsPage = `---
layout: ../layouts/page.astro
---
import { Picture, Table } from "@receipts/astro/components";

<Picture run="pendulum/gravity" alt="A plot"><em>Six lengths</em></Picture>

<Table run="pendulum/gravity" format={{ "gravity in m/s²": { minimumFractionDigits: 5 } }}><em>All values</em></Table>
`;

const markersPage = `# Markers

Half is {/* receipts steps/second stdout.txt /0 */}{/* /receipts */}, and \`{/* receipts a/b c.txt */}\` is code.

| Value |
|---|
| {/* receipts steps/second stdout.txt /0 */}{/* /receipts */} |

{/* receipts steps/second stdout.txt */}{/* /receipts */}

{/* receipts pendulum/gravity by-length.csv as table
    gravity in m/s²=Gravity & error */}{/* /receipts */}
`;

describe('a site built with --root, an adapter that copies it, a base path and build.format "preserve"', () => {
  const deployedPath = (name: string) => path.join(directory, "deployed", name);
  const withheldTable = ["Table", { run: "steps/private" }] as const;
  let log = "";
  beforeAll(() => {
    writeFileSync(path.join(directory, "varied.config.mjs"), adapterConfig);
    const page = path.join(directory, "src/pages/captions.mdx");
    writeFileSync(page, captionsPage);
    const markers = path.join(directory, "src/pages/markers.mdx");
    writeFileSync(markers, markersPage);
    const refusals = path.join(directory, "src/pages/refusals.astro");
    writeFileSync(refusals, createRefusalPage([withheldTable]));
    // The test server needs these two files.
    mkdirSync(path.join(directory, "public"), { recursive: true });
    for (const name of ["404.html", "_headers"])
      writeFileSync(path.join(directory, "public", name), "");
    const writeRows = "printf 'name\\nPRIVATE-%s\\n' ROW > rows.csv";
    writeFileSync(path.join(directory, ".gitignore"), "/rows.csv\n", { flag: "a" });
    runReceipts("add", "steps/private", "--withhold", "rows.csv", "--", "sh", "-c", writeRows);
    runReceipts("add", "steps/first", "--tolerance", "1e-9", "--", "sh", "-c", "echo 0.5 > x.txt");
    runReceipts("add", "steps/second", "--", "cat", "x.txt");
    runReceipts("accept", "steps/private", "steps/first", "steps/second");
    const { status, output } = build(
      tmpdir(),
      "--root",
      directory,
      "--config",
      "varied.config.mjs",
    );
    log = output;
    for (const file of [page, markers, refusals]) rmSync(file);
    runReceipts("remove", "steps/private", "steps/first", "steps/second");
    expect(status, output).toBe(0);
  });

  test("has a file for every link, and passes its audit", () => {
    const links = globSync(deployedPath("**/*.html")).flatMap((page) =>
      [...readFileSync(page, "utf8").matchAll(/(?:href|src)="\/docs\/([^"#]*)/g)].map(
        ([, link = ""]) => link,
      ),
    );
    expect(links).toContain("receipts/runs/pendulum/gravity.html");
    expect(links.filter((link) => !existsSync(deployedPath(link)))).toEqual([]);
    const audit = [deployedPath("receipts/audit.mjs"), deployedPath("receipts")];
    expect(spawnSync(process.execPath, audit).status).toBe(0);
  });

  test("has the markers of an MDX page as figures, and lists that page on the run's page", () => {
    const figures = findFigures(readFileSync(deployedPath("markers.html"), "utf8"));
    const figure = { kind: "marker", target: { id: "steps/second" }, text: "0.5" };
    const table = { kind: "marker", text: expect.stringContaining("Gravity & error") };
    expect(figures).toMatchObject([figure, figure, figure, table]);
    expect(readFileSync(deployedPath("receipts/runs/steps/second.html"), "utf8")).toContain(
      '<a href="/docs/markers.html">',
    );
  });

  test("marks a run with a tolerance as not compared byte for byte, and names the run that produced an input", () => {
    const readRunPage = (id: string) =>
      readFileSync(deployedPath(`receipts/runs/steps/${id}.html`), "utf8");
    expect(readRunPage("first")).toMatch(
      /reproduced \(not compared byte for byte\).*relative 1e-9/s,
    );
    expect(readRunPage("second")).toContain("output of steps/first");
    expect(readRunPage("second")).not.toContain("not compared");
  });

  test("names a withheld output without its content, and refuses a component that shows it", () => {
    const runPage = readFileSync(deployedPath("receipts/runs/steps/private.html"), "utf8");
    expect(runPage).toMatch(/rows\.csv\s*<span[^>]*>withheld/);
    expect(spawnSync("grep", ["-r", "PRIVATE-ROW", deployedPath(".")]).status).toBe(1);
    expect(findRefusal(log, withheldTable)).toContain(
      "artifacts/steps/private/rows.csv is withheld",
    );
  });

  test("shows the sandbox with a script on the build record, to which the run's page links", async () => {
    const server = await serveSite(deployedPath("."), "/docs/");
    onTestFinished(() => server.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    await page.goto(`${server.origin}/docs/receipts/runs/pendulum/gravity.html`);
    await page.getByRole("link", { name: "Sandbox" }).click();
    await page.locator(":target + dd div").first().waitFor();
    expect(await page.locator(":target + dd").textContent()).toContain(
      `Sandbox: ${hasBubblewrap() ? "bubblewrap." : "None."}`,
    );
  });

  test("formats a table's column, and lists that page on the run's page, which links back to the site", () => {
    expect(readFileSync(deployedPath("captions.html"), "utf8")).toMatch(/>9\.\d{5}<\/td>/);
    const page = readFileSync(deployedPath("receipts/runs/pendulum/gravity.html"), "utf8");
    expect(page).toMatch(
      /Shown on<\/dt><dd[^>]*><a href="\/docs\/captions.html">.*?>Gravity on a string</,
    );
    expect(page).toContain('<a href="/docs/">Home</a>');
  });

  test("gives readers commands that repeat a run and audit the site, although its address is not configured", async () => {
    const server = await serveSite(deployedPath("."), "/docs/");
    onTestFinished(() => server.close());
    const cwd = mkdtempSync(path.join(directory, ".reader-"));
    const commands = ["runs/pendulum/gravity.html", "audit.html"]
      .map((name) => readFileSync(deployedPath(`receipts/${name}`), "utf8"))
      .flatMap(listCommandBlocks)
      // This reader has no clone, and init-site.test.ts covers the rebuild.
      .filter((command) => !/^git clone |astro build --base \/docs\/\n/.test(command))
      .join("\n");
    expect(commands).toContain("node audit.mjs");
    expect(commands).not.toContain("localhost");
    const env = { PATH: process.env["PATH"], SITE: `${server.origin}/docs` };
    await promisify(execFile)("sh", ["-ec", commands], { cwd, env });
    expect(readFileSync(path.join(cwd, "summary.json"))).toEqual(
      readFileSync(deployedPath("receipts/artifacts/pendulum/gravity/summary.json")),
    );
  });

  test("shows file links below their captions, images on a white background in dark mode, and a figure's source line on hover", async () => {
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ colorScheme: "dark" });
    await page.route("**/*", (route) =>
      route.fulfill({
        path: deployedPath(new URL(route.request().url()).pathname.slice("/docs".length)),
      }),
    );
    await page.goto("http://site.test/docs/captions.html");
    expect(await page.locator("figcaption").allInnerTexts()).toEqual([
      expect.stringMatching(/^Six lengths\n+gravity\.svg /),
      expect.stringMatching(/^All values\n+by-length\.csv /),
    ]);
    const background = page
      .locator("img")
      .evaluate((image) => getComputedStyle(image).backgroundColor);
    expect(await background).toBe("rgb(255, 255, 255)");
    await page.goto("http://site.test/docs/index.html");
    const figure = page.locator(".receipts-figure").first();
    await figure.hover();
    const source = await figure.evaluate((link) => getComputedStyle(link, "::after").content);
    expect(source).toMatch(/summary\.json.*lengths.*: 6/);
  });
});

/** Has the Vercel adapter's copy step, a minifier after the integration, and an integration that another one adds. */
const lateStepsConfig = `${adapterConfig
  .replace("cpSync", "appendFileSync, cpSync, writeFileSync")
  .replace('"copy"', '"astro:copy-vercel-output"')
  .replace("./deployed", "./.vercel")
  .replace('base: "/docs", build: { format: "preserve" }, ', "")}
const minifier = { name: "minifier", hooks: { "astro:build:done": ({ dir }) => appendFileSync(new URL("index.html", dir), " ") } };
const late = { name: "late", hooks: { "astro:build:done": ({ dir }) => writeFileSync(new URL("search.js", dir), "") } };
const adding = (name, added) => ({ name, hooks: { "astro:config:setup": ({ updateConfig }) => void updateConfig({ integrations: [added] }) } });
example.integrations.push(minifier, adding("theme", adding("plugin", late)));`;

describe("the example with an ignored input, the Vercel adapter and later build steps", () => {
  let result: ReturnType<typeof build> | undefined;
  beforeAll(() => {
    writeFileSync(path.join(directory, "late.config.mjs"), lateStepsConfig);
    const ignoreFile = path.join(directory, ".gitignore");
    const ignoreRules = readFileSync(ignoreFile, "utf8");
    writeFileSync(ignoreFile, `${ignoreRules}swings.csv\n`);
    const results = ["by-length.csv", "gravity.svg", "summary.json"];
    runReceipts("accept", ...results.flatMap((name) => ["--publish", name]));
    result = build(directory, "--config", "late.config.mjs");
    expect(result.status, result.output).toBe(0);
    return () => writeFileSync(ignoreFile, ignoreRules);
  });

  test("passes the audit of the adapter's copy, although a minifier follows the integration", () => {
    runReceipts("audit", ".vercel");
  });

  test("passes the audit of its own directory, which covers a file from an integration that another one adds, and compares the figures", () => {
    expect(result?.output).toContain("receipts publish dist");
    expect(readBuiltFile("receipts/execution.json").toString()).toContain('"search.js"');
    const audit = () =>
      spawnSync(process.execPath, ["dist/receipts/audit.mjs", "dist"], {
        cwd: directory,
        encoding: "utf8",
      });
    expect(audit().status).toBe(0);
    const page = readBuiltFile("index.html").toString();
    onTestFinished(() => writeFileSync(path.join(directory, "dist/index.html"), page));
    writeFileSync(
      path.join(directory, "dist/index.html"),
      page.replace(/>[\d.]+(?=<\/a> m\/s²)/, ">1.5"),
    );
    expect(audit().stdout).toMatch(
      /wrong figure: \/index.html: .* \/gravity is [\d.]+; the page says 1.5/,
    );
  });

  test("shows the script's outputs and withholds the input, and a changed result fails the build", () => {
    expect(result?.output).toContain("1 run, 1 good");
    const page = readBuiltFile("index.html").toString();
    const { gravity } = JSON.parse(
      readBuiltFile("receipts/artifacts/pendulum/gravity/summary.json").toString(),
    );
    expect(page).toContain(`>${gravity}</a> m/s²`);
    const image = readBuiltFile("receipts/artifacts/pendulum/gravity/gravity.svg");
    expect(page).toContain(createHash("sha256").update(image).digest("hex"));
    expect(page).not.toContain("<script");
    const receiptsDirectory = path.join(directory, "dist", "receipts");
    const audit = spawnSync(process.execPath, [
      path.join(receiptsDirectory, "audit.mjs"),
      receiptsDirectory,
    ]);
    expect(audit.status).toBe(0);

    const ignoredInputPath = path.join(directory, "swings.csv");
    // Git ignores this input, so neither its content nor its digest is published.
    expect(() => readBuiltFile("receipts/sources/swings.csv")).toThrow("ENOENT");
    const runPage = readBuiltFile("receipts/runs/pendulum/gravity/index.html").toString();
    expect(runPage).toMatch(/swings\.csv\s*<span[^>]*>withheld/);
    const digest = createHash("sha256").update(readFileSync(ignoredInputPath)).digest("hex");
    expect(`${runPage}${readBuiltFile("receipts/deploy-manifest.json")}`).not.toContain(
      digest.slice(0, 6),
    );
    expect(readBuiltFile("receipts/audit/index.html").toString()).toContain(
      "read them: swings.csv",
    );
    const swings = readFileSync(ignoredInputPath, "utf8");
    onTestFinished(() => writeFileSync(ignoredInputPath, swings));
    writeFileSync(ignoredInputPath, swings.replace("20,10,9.0", "20,10,9.4"));
    expect(build(directory, "--outDir", "changed")).toMatchObject({
      status: 1,
      output: expect.stringContaining(
        "summary.json changed (the run reads the withheld swings.csv",
      ),
    });
  });
});
