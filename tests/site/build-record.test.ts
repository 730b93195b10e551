import { decodeExecution } from "@receipts/formats/engine/execution.ts";
import { expect, test } from "vitest";
import { readSiteFile } from "../support/built-site.ts";
import { createSharedTab, openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });
const openTab = createSharedTab(site);
const readExecution = () => decodeExecution(readSiteFile("execution.json").toString());

test.for([
  ["en", "Sandbox, libraries and duration", /Sandbox: .*Node’s permission model/],
  ["ja", "このビルドでのサンドボックス", /サンドボックス: .*Nodeのパーミッションモデル/],
] as const)("a run's page in %s links to its sandbox", async ([language, name, sandbox]) => {
  const page = await openTab();
  await page.goto(site.url(`${language}/runs/admission/escrow/`));
  const href = await page.getByRole("link", { name }).getAttribute("href");
  await page.goto(`${site.origin}${href}`);
  await expect.poll(() => page.locator(":target + dd").textContent()).toMatch(sandbox);
  const { runner, startedOn } = readExecution();
  const text = await page.locator("main").textContent();
  expect(text).toContain(runner.release);
  expect(text).toContain(startedOn);
});

test("the build record shows changes and other machines as text, and names a missing file", async () => {
  const page = await openTab();
  const differences = [{ pointer: "/total", before: "1", after: "<i>2</i>" }];
  const change = { part: "product", name: "a.json", before: "a", after: "b", differences };
  const runs = [{ id: "a/b", change: "changed", changes: [{ ...change, differing: 3 }] }];
  const builder = { system: "Darwin", release: "24", architecture: "arm64", node: "24.0.0" };
  const builders = [{ ...builder, log: "javascript:0", runs: [{ id: "a/b", verdict: "bad" }] }];
  await page.route("**/diff.json", (route) =>
    route.fulfill({ json: { before: {}, unchanged: 4, runs } }),
  );
  await page.route("**/builders.json", (route) => route.fulfill({ json: { builders } }));
  await page.route("**/execution.json", (route) => route.fulfill({ status: 404, body: "" }));
  await page.goto(site.url("en/build-record/"));
  await expect
    .poll(() => page.locator("[data-record]").allTextContents())
    .toEqual([
      expect.stringContaining("execution.json could not be loaded"),
      expect.stringMatching(/Changed runs: 1\..*\/total: 1 → <i>2<\/i>and 2 more/),
      expect.stringMatching(/^Darwin 24, arm64, Node 24\.0\.0reproduced: 0different: a\/b$/),
    ]);
});

test.for(["since", "machines"])(
  "without scripts, the audit page's anchor #%s leads to the record's files",
  async (anchor) => {
    const page = await openIsolatedTab(site, { javaScriptEnabled: false });
    await page.goto(site.url(`en/audit/#${anchor}`));
    expect(await page.locator(":target").count()).toBe(1);
    const href = await page.locator(`a[href$="build-record/#${anchor}"]`).getAttribute("href");
    await page.goto(`${site.origin}${href}`);
    expect(await page.getByRole("link", { name: "builders.json" }).count()).toBe(1);
  },
);
