import type { Browser, Page } from "playwright-core";
import { addressPlace, audit } from "receipts/audit/standalone/index.ts";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { startPreview } from "../../scripts/pages/preview.ts";
import { findNginx, serveWithNginx } from "../../scripts/servers/nginx.ts";
import { base, dist, listSiteFiles } from "../support/built-site.ts";
import { includesNightly, nightly } from "../support/nightly.ts";
import { getTestBrowserArgs, openBrowser } from "./support/browser.ts";
import { setUpSite } from "./support/site-fixture.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

// Serves the built site with a third-party web server in its packaged configuration.

const nginx = findNginx();

test("robots.txt is published only when the site is at the root of its host", () => {
  expect(listSiteFiles().includes("robots.txt")).toBe(base === "/");
});

test("the preview server names the encoding of raw files, but not for the page of an input", async () => {
  const { url, stop } = await startPreview(dist);
  onTestFinished(stop);
  const getType = async (name: string) => (await fetch(url + name)).headers.get("content-type");
  const rawFiles = listSiteFiles().filter((name) =>
    /^(?:sources|artifacts)\/.*(?<!\.svg)$/.test(name),
  );
  const samples = new Map(rawFiles.map((name) => [name.replace(/\/.*\./, " "), name]));
  expect(samples.size).toBeGreaterThan(4);
  for (const name of samples.values())
    expect(await getType(name), name).toMatch(/; charset=utf-8$/);
  expect(await getType("en/sources/content/demos/admission/batch-sample.json")).toMatch(
    /^text\/html/,
  );
});

test("the preview server redirects a page's address without its final slash, but not that of a file", async () => {
  const { url, stop } = await startPreview(dist);
  onTestFinished(stop);
  const follow = async (name: string) => (await fetch(url + name)).url.slice(url.length);
  expect(await follow("en/blog/races?q=1")).toBe("en/blog/races/?q=1");
  for (const name of ["en/blog/races/", "bench.json", "en/no-such-page"])
    expect(await follow(name)).toBe(name);
});

describe.skipIf(nginx === undefined)("on nginx", () => {
  let host: Awaited<ReturnType<typeof serveWithNginx>>;
  const site = setUpSite({ rendersFrames: false });
  beforeAll(async () => {
    if (nginx !== undefined) host = await serveWithNginx(nginx, dist, base);
  });
  afterAll(() => host?.stop());

  // A further host: `audit-page.test.ts` audits over HTTP, and `audit.test.ts` checks the note.
  if (includesNightly) {
    test("the site passes the audit, which notes that the host does not serve 404.html", async () => {
      const report = await audit(addressPlace(`${host.origin}${base}`));
      expect(report.problems).toEqual([]);
      expect(report.status).toBe(0);
      const notServedByHost = report.notChecked.filter(
        ({ gap: skipReason }) => skipReason === "kept by the host",
      );
      expect(notServedByHost.map(({ sentence: message }) => message)).toEqual([
        "404.html: this host does not serve it. Audit a directory to check it.",
      ]);
    });
  }

  test("the audit page loads its script, and every script is served with a JavaScript media type", async () => {
    const page = await site.browser.newPage();
    const scripts: string[] = [];
    page.on("response", async (response) => {
      if (response.request().resourceType() !== "script") return;
      scripts.push(`${response.headers()["content-type"]} ${new URL(response.url()).pathname}`);
    });
    await page.goto(`${host.origin}${base}en/audit/`);
    await page.locator("audit-here button.go").press("Enter");
    await page.locator("audit-here tr[data-row='admission/escrow']").waitFor({ state: "attached" });
    await page.close();
    expect(scripts.filter((script) => script.endsWith(`${base}audit.js`))).toHaveLength(1);
    expect(scripts.filter((script) => !/^\w+\/(x-)?javascript/.test(script))).toEqual([]);
  });
});

describe("over plain HTTP, as on a local network", () => {
  let host: SiteServer;
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    host = await serveSite(dist, base);
    // Localhost counts as a secure context, so use another name for this machine.
    browser = await openBrowser([
      ...getTestBrowserArgs({ rendersFrames: false }),
      "--host-resolver-rules=MAP lan.test 127.0.0.1",
    ]);
    page = await browser.newPage();
  });
  afterAll(async () => {
    await browser?.close();
    await host?.close();
  });

  test.for([
    ["en/audit/", "Audit the whole site"],
    ...nightly<readonly [string, string]>(
      ["en/demos/ledger-live/", "Open PostgreSQL"],
      ["en/runs/admission/escrow/", "Run it"],
    ),
    ["en/sources/content/demos/admission/batch-sample.json/", "Copy"],
  ] as const)(
    "on %s, the button %s explains that it cannot work over plain HTTP",
    async ([pagePath, label]) => {
      await page.goto(`${host.origin.replace("127.0.0.1", "lan.test")}${base}${pagePath}`);
      await page.locator("main").getByRole("button", { name: label }).first().press("Enter");
      await page.locator("main").getByText("This page was loaded over plain http").waitFor();
    },
  );
});
