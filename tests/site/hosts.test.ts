import type { Browser, Page } from "playwright-core";
import { addressPlace, audit } from "receipts/audit/standalone/index.ts";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findNginx, serveWithNginx } from "../../scripts/servers/nginx.ts";
import { base, builtFiles, dist } from "../support/built-site.ts";
import { forShortVisits, openBrowser } from "./support/browser.ts";
import { type SiteServer, serveSite } from "./support/static-server.ts";

// The built site on a host of others, with the settings that its packages bring.

const nginx = findNginx();

test("robots.txt is there where crawlers read it, at the root of a host, and else left out", () => {
  expect(builtFiles().includes("robots.txt")).toBe(base === "/");
});

describe.skipIf(nginx === undefined)("on nginx", () => {
  let host: Awaited<ReturnType<typeof serveWithNginx>>;
  let browser: Browser;
  beforeAll(async () => {
    if (nginx !== undefined) host = await serveWithNginx(nginx, dist, base);
    browser = await openBrowser(forShortVisits({ draws: false }));
  });
  afterAll(async () => {
    await browser?.close();
    await host?.stop();
  });

  test("the site is an intact copy, and what the host keeps to itself is said", async () => {
    const report = await audit(addressPlace(`${host.origin}${base}`));
    expect(report.problems).toEqual([]);
    expect(report.status).toBe(0);
    const kept = report.notChecked.filter(({ gap }) => gap === "kept by the host");
    expect(kept.map(({ sentence }) => sentence)).toEqual([
      "404.html: this host does not serve it. Audit a directory to check it.",
    ]);
  });

  test("the audit page finds its program, and every script that pages load is one to the host", async () => {
    const page = await browser.newPage();
    const scripts: string[] = [];
    page.on("response", async (response) => {
      if (response.request().resourceType() !== "script") return;
      scripts.push(`${response.headers()["content-type"]} ${new URL(response.url()).pathname}`);
    });
    await page.goto(`${host.origin}${base}en/audit/`);
    await page.locator("audit-here button.go").press("Enter");
    await page.locator("audit-here tr[data-row='admission/escrow']").waitFor();
    await page.close();
    expect(scripts.filter((script) => script.endsWith(`${base}audit.js`))).toHaveLength(1);
    expect(scripts.filter((script) => !/^\w+\/(x-)?javascript/.test(script))).toEqual([]);
  });
});

describe("over plain http, as in a network of one's own", () => {
  let host: SiteServer;
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    host = await serveSite(dist, base);
    // Localhost counts as secure, so this machine gets another name.
    browser = await openBrowser([
      ...forShortVisits({ draws: false }),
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
    ["en/demos/ledger-live/", "Open PostgreSQL"],
    ["en/runs/admission/escrow/", "Run it"],
    ["en/sources/content/demos/admission/batch-sample.json/", "Copy"],
  ] as const)("%s says why it can't: %s", async ([address, label]) => {
    await page.goto(`${host.origin.replace("127.0.0.1", "lan.test")}${base}${address}`);
    await page.locator("main").getByRole("button", { name: label }).first().press("Enter");
    await page.locator("main").getByText("This page was loaded over plain http").waitFor();
  });
});
