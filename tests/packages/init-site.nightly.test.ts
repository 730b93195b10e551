import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../site/support/browser.ts";
import { type Forgery, forgeFile } from "../support/forge-site.ts";
import { followGuide } from "./follow-guide.ts";
import { type Host, runScript, runWorkflow, userEnvironment } from "./pages-runner.ts";
import {
  commit,
  copyStarter,
  createHost,
  findPlanPictures,
  followAuditPage,
  getPostFile,
  installStarter,
  planExtensions,
  readBlocks,
  startHost,
  startPreview,
  writePlans,
  writePost,
} from "./starter-site.ts";

// Further builds and deploys of the starter. `init-site.test.ts` follows the blog guide.

const scratch = mkdtempSync(path.join(tmpdir(), "init-site-"));
const starter = path.join(scratch, "starter");

beforeAll(async () => {
  await installStarter(starter);
  for (const name of ["examples", "later"]) copyStarter(starter, path.join(scratch, name));
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test("the components' examples in the reference and in the guide to showing results build", async () => {
  const directory = path.join(scratch, "examples");
  const listExamples = (page: string) =>
    readBlocks(page).filter(({ language }) => language === "mdx");
  const data = readBlocks("receipts/components").filter(
    ({ attributes }) => attributes.get("file") === "towns.csv",
  );
  const shell = { directory, environment: userEnvironment };
  followGuide([...listExamples("receipts/markdown"), ...data], shell);
  // The starter has no runs of yichus or evenly. views-guide.test.ts covers their components.
  const body = listExamples("receipts/components")
    .map(({ text }) => text)
    .filter((text) => !/run="(?:tickets|last-seat|costs|credits)"/.test(text))
    .join("\n");
  writeFileSync(
    `${directory}/src/posts/all.mdx`,
    `---\ntitle: All\ndate: 2026-01-01\n---\n\n${body}`,
  );
  const addRunAndBuild = `cp node_modules/receipts/example/{people.py,cities.csv} .
npx --no -- receipts add cities/people -- python3 people.py cities.csv
npx --no -- receipts add towns -- wc -l towns.csv
npx --no -- receipts accept
npm run build`;
  await runScript(directory, addRunAndBuild);
  expect(readFileSync(`${directory}/dist/cities/index.html`, "utf8")).toContain("3688575");
  const page = readFileSync(`${directory}/dist/posts/all/index.html`, "utf8");
  expect(page).toContain("78,498");
  expect(page).toContain(">10%</a> of all gaps");
});

test("a build has no trace of a draft's picture, even if an earlier build had the post", async () => {
  for (const extension of planExtensions)
    onTestFinished(() => rmSync(getPostFile(starter, `plan-${extension}`), { recursive: true }));
  for (const draft of [false, true]) {
    writePlans(starter, { draft });
    await runScript(starter, "npm run build");
    expect(await findPlanPictures(starter)).toEqual(draft ? [] : planExtensions);
  }
});

test.for([
  ["date: 2026-04-31", /date: .*YYYY-MM-DD/],
  ["date: 2026-01-01\nimage: /missing.png", /image: .*one in public/],
] as const)("the front matter %j fails the build", async ([fields, message]) => {
  writePost(starter, "odd.md", fields, "A post.");
  await expect(runScript(starter, "npm run build")).rejects.toThrow(message);
});

test("a build that fails after an edit gives advice without a stack trace", async () => {
  const file = path.join(starter, "primes/sieve.mjs");
  const original = readFileSync(file, "utf8");
  onTestFinished(() => writeFileSync(file, original));
  writeFileSync(file, `${original}// An edit.\n`);
  const output = await runScript(starter, "! npm run build 2>&1");
  expect(output).toContain("receipts accept primes/time --record");
  expect(output).not.toMatch(/Stack trace:|Location:/);
});

test.for(["odd.mdx", "odd.md"])("a formula with an error in %s fails the build", async (name) => {
  writePost(starter, name, "date: 2026-01-01", "It is $$\\unknown$$.");
  await expect(runScript(starter, "npm run build")).rejects.toThrow(/odd\.mdx?: KaTeX.*unknown/);
});

test("the starter's development server shows a draft", async () => {
  const url = await startPreview("npm run dev", starter);
  expect(await (await fetch(`${url}posts/next-post/`)).text()).toContain("Your next post");
});

test("the build refuses a .md post with a component that has an expression, and names it", async () => {
  const body = '<Table run="primes/count" columns={["a", "b"]} />';
  writePost(starter, "plain.md", "date: 2026-01-01", body);
  await expect(runScript(starter, "npm run build")).rejects.toThrow(
    /<Table> .* to src\/posts\/plain\.mdx/,
  );
});

describe("the starter, deployed by its workflow from a fresh clone, below a base path and behind a redirect", () => {
  const addAssets = `mkdir -p public/.well-known; echo did:example:wren > public/.well-known/atproto-did
echo 'let total = 5;' > public/total.js; echo '<svg width="5"/>' > public/bar.svg
printf '\\nAll 5 trials agree on $x^2$.\\n\\n~~~js\\nMath.max(1, 2);\\n~~~\\n' >> src/posts/primes.mdx`;
  let host: Host;
  let log = "";

  beforeAll(async () => {
    const { close, ...served } = await createHost(scratch);
    host = served;
    const proxy = createServer((request, response) => {
      response.writeHead(301, { location: host.url.origin + request.url }).end("Moved");
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const url = new URL(
      host.url.pathname,
      `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    );
    await runScript(starter, `${addAssets}; git init --quiet; ${commit}`);
    log = await runWorkflow(starter, "receipts-pages.yml", { ...host, url }).finally(() =>
      proxy.close(),
    );
    return close;
  });

  test("passes the workflow's audit, and has its hidden files", () => {
    expect(log).toMatch(/^clean: .* you trust$/m);
    expect(readFileSync(`${host.served}/.well-known/atproto-did`, "utf8")).toBe(
      "did:example:wren\n",
    );
  });

  test("has working links at both widths", async () => {
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    const generated = ["receipts/", "receipts/runs/primes/count/", "receipts/audit/"];
    for (const address of ["", "posts/primes/", ...generated]) {
      await page.goto(new URL(address, host.url).href);
      for (const width of [390, 1280]) {
        await page.setViewportSize({ width, height: 800 });
        expect(
          await page.evaluate(() => document.documentElement.scrollWidth),
          address,
        ).toBeLessThanOrEqual(width);
      }
      const links = (await page.content()).match(/(?<=(?:href|src)=")\/(?!\/)[^"]*/g) ?? [];
      expect(links).toContain(host.url.pathname);
      for (const link of links)
        expect((await fetch(new URL(link, host.url))).status, link).toBe(200);
    }
    expect(await page.locator("main").textContent()).toContain("https://owner.invalid/my-site/");
  });

  test("passes the commands of its audit page on a slow machine, and the rebuild exposes forgeries with matching digests", async () => {
    // The repository is ahead of the site.
    await runScript(starter, `echo 'More follows.' >> src/posts/primes.mdx; ${commit}`);
    const clone = await followAuditPage(host, starter);
    const audit = (options: string) =>
      runScript(clone, `npx --no -- receipts audit ${host.url} ${options} 2>&1 || echo "exit $?"`);

    const forgeries: readonly Forgery[] = [
      ["word", "tags/mathematics/index.html", "primes below", "primes above"],
      ["number", "posts/primes/index.html", "All 5 trials", "All 8 trials"],
      ["script", "total.js", "5", "8"],
      ["picture", "bar.svg", "5", "8"],
    ];
    for (const forgery of forgeries) forgeFile(host.served, forgery, "receipts");
    expect(await audit("")).not.toMatch(/^exit \d$/m);
    const report = await audit("--against dist");
    for (const [kind, file] of forgeries)
      expect(report, kind).toMatch(new RegExp(`${file}.*^exit 1$`, "ms"));
  });
});

test("the starter's pull request check passes in a fresh clone", async () => {
  await runScript(starter, `git init --quiet; ${commit}`);
  expect(await runWorkflow(starter, "receipts-check.yml", await startHost(scratch))).toContain(
    "3 runs, 2 good, 1 recorded",
  );
});

test("a Python run that is added after init --site deploys from a fresh clone, and its page names the requirements", async () => {
  const site = path.join(scratch, "later");
  const addRun = `git init --quiet; ${commit}
touch requirements.txt
python3 -m venv --without-pip .venv; . .venv/bin/activate
npx --no -- receipts add isolated -- python -c 'import sys; print(sys.prefix != sys.base_prefix)'
npx --no -- receipts accept
${commit}`;
  await runScript(site, addRun);
  expect(await runScript(site, "git ls-files")).not.toContain(".venv");
  const host = await startHost(scratch);
  expect(await runWorkflow(site, "receipts-pages.yml", host)).toMatch(/^clean: .* you trust$/m);
  for (const address of ["receipts/runs/isolated/", "receipts/audit/"]) {
    const page = await fetch(new URL(address, host.url));
    expect(await page.text(), address).toContain("listed in requirements.txt");
  }
});
