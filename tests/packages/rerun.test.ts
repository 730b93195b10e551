import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../site/support/browser.ts";
import { type SiteServer, serveSite } from "../site/support/static-server.ts";
import { createAstroProject } from "./astro-project.ts";
import { runScript } from "./pages-runner.ts";
import { createRefusalPage, findRefusal } from "./refusal-page.ts";

// One site below a base path, with no security policy, so only the component contains a script.

const createPage = (markup: string) => `---
import { Rerun, Transcript } from "@receipts/astro/components";
---
<meta charset="utf-8">${markup}
`;

const total = `
import { readFileSync, writeFileSync } from "node:fs";
const total = readFileSync("heights.txt", "utf8").trim().split("\\r\\n").reduce((a, b) => a + Number(b), 0);
console.log("</textarea><i>" + total + "</i>", new Date(0).getHours(), (1234.5).toLocaleString());
writeFileSync("total.json", JSON.stringify({ total }));
`;

const refusals = [
  [["Rerun", { run: "start" }], /<Rerun run="start">: .*"node:child_process" cannot be imported/],
  [["Rerun", { run: "private" }], /pay\.txt is withheld/],
  [["Rerun", { run: "shell" }], /not `node FILE/],
  [["Rerun", { run: "time" }], /it is recorded/],
  [["Rerun", { run: "total", edit: "total.json" }], /cannot edit total\.json/],
  [["Rerun", { run: "total", edit: true }], /edit must be the name of an input/],
] as const;

const files = {
  "astro.config.mjs": `import receipts from "@receipts/astro";
export default { base: "/notes/", i18n: { locales: ["en", "ja"], defaultLocale: "en" }, integrations: [receipts()] };
`,
  "total.mjs": total,
  "heights.txt": "\uFEFF12\r\n30\r\n",
  // Only a browser has this global.
  "varies.mjs": "console.log(typeof XMLHttpRequest);",
  "start.mjs": 'await import("node:child" + "_process");',
  "private.mjs": 'import fs from "node:fs"; console.log(fs.readFileSync("pay.txt").length);',
  "pay.txt": "51000\n",
  "src/pages/404.astro": "Not found",
  "src/pages/refusals.astro": createRefusalPage(refusals.map(([refusal]) => refusal)),
  "src/pages/plain.astro": createPage('<Transcript run="total" />'),
  "src/pages/index.astro": createPage('<Rerun run="total" edit="total.mjs" />'),
  "src/pages/ja/index.astro": createPage(
    '<Rerun run="total" edit="heights.txt" /><Rerun run="varies" />',
  ),
};

const project = fs.mkdtempSync(path.join(tmpdir(), "rerun-"));
const site = path.join(project, "site");
const run = (script: string) =>
  runScript(project, `exec 2>&1 </dev/null; PATH=$PWD/node_modules/.bin:$PATH\n${script}`);
const build = "node node_modules/astro/bin/astro.mjs build";
let buildLog = "";
let server: SiteServer;
let browser: Browser;

beforeAll(async () => {
  await createAstroProject(project, files);
  buildLog = await run(`git init --quiet; receipts init; git add -- *.mjs heights.txt
    for name in total varies start; do receipts add $name -- node $name.mjs; done
    receipts add private --publish private.mjs --withhold pay.txt -- node private.mjs; receipts accept private --publish stdout.txt
    receipts add shell -- echo 1
    receipts add time --recorded -- node varies.mjs
    receipts accept --publish heights.txt --publish '*.mjs'; ${build}; mv dist site`);
  [server, browser] = await Promise.all([serveSite(site, "/notes/"), openBrowser()]);
});

afterAll(async () => {
  await browser?.close();
  await server?.close();
  fs.rmSync(project, { recursive: true, force: true });
});

async function open(address = "", options: Parameters<Browser["newPage"]>[0] = {}) {
  const page = await browser.newPage(options);
  onTestFinished(() => page.close());
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(`${server.origin}/notes/${address}`);
  return { page, requests };
}

const start = (page: Page, index = 0) =>
  page.locator(".receipts-controls button:enabled:first-child").nth(index).press("Enter");

async function waitForResult(page: Page, index = 0) {
  const host = page.locator("receipts-rerun").nth(index);
  await host.and(page.locator(":not([data-state=running])")).waitFor();
  return `${await host.getAttribute("data-state")}: ${await host.locator(".receipts-outputs").textContent()}`;
}

/** Runs the page's script, or `text` in its place. Returns the state and the text of the outputs. */
async function rerun(page: Page, text?: string): Promise<string> {
  if (text !== undefined) await page.fill("textarea", text);
  await start(page);
  return waitForResult(page);
}

test("a reader in another locale and time zone gets the published bytes, and loads the runtime only then", async () => {
  const { page, requests } = await open("", { locale: "de-DE", timezoneId: "Asia/Tokyo" });
  const listLazy = () => requests.filter((url) => /rerun-(runtime|frame)|sources/.test(url));
  expect(await page.inputValue("textarea")).toBe(total);
  expect(listLazy()).toEqual([]);
  expect(await rerun(page)).toMatch(/^same: stdout\.txt · as published.*42<\/i> 0 1,234\.5/);
  expect(listLazy()).toHaveLength(4);
  expect(await page.locator("i, iframe").count()).toBe(0);
});

test("an edit is labelled as the reader's own, an error names its line, and Reset restores the text", async () => {
  const { page } = await open();
  await rerun(page);
  await page.fill("textarea", `${total}// A comment.`);
  expect(await page.textContent("[role=status]")).toBe("");
  expect(await rerun(page)).toMatch(/^edited: stdout\.txt · as published/);
  expect(await page.textContent("[role=status]")).toContain("not a published result");
  expect(await rerun(page, 'console.error("Oops"); process.exitCode = 2;')).toMatch(
    /^edited: stdout\.txt · not as published.*total\.json · not written.*Oops.*Exit code 2/s,
  );
  expect(await rerun(page, "\nnull.length;")).toMatch(/^failed: total\.mjs:2: TypeError/);
  await page.getByRole("button", { name: "Reset" }).press("Enter");
  expect(await rerun(page)).toMatch(/^same/);
});

test("a Japanese page keeps the line ends of an edited file, and reports a result that differs", async () => {
  const { page } = await open("ja/");
  expect(await rerun(page)).toMatch(/^same: stdout\.txt · 公開済みの内容と同じ/);
  expect(await rerun(page, "1\n2\n")).toMatch(/^edited: .*<i>3<\/i>/);
  await start(page, 1);
  expect(await waitForResult(page, 1)).toMatch(/^different: .*異なるfunction/);
});

test("an input that the host has changed or lost is not executed", async () => {
  const { page } = await open();
  await page.route("**/heights.txt", (route) => route.fulfill({ body: "13\r\n29\r\n" }));
  expect(await rerun(page)).toMatch(/^failed: heights\.txt does not match its digest/);
  await page.route("**/heights.txt", (route) => route.fulfill({ status: 404 }));
  expect(await rerun(page)).toMatch(/^failed: .*heights\.txt could not be loaded/);
});

test("without JavaScript, the component has no controls, and links to the run's page", async () => {
  const { page } = await open("", { javaScriptEnabled: false });
  expect(await page.locator(":is(button, textarea):visible").count()).toBe(0);
  expect(await page.getAttribute("figcaption a", "href")).toBe("/notes/receipts/runs/total/");
});

describe("containment", () => {
  test("a script has an opaque origin, and neither storage nor a network", async () => {
    const received: string[] = [];
    const target = createServer((request, response) => {
      received.push(request.url ?? "");
      response
        .writeHead(200, { "access-control-allow-origin": "*", "content-type": "text/javascript" })
        .end();
    }).on("upgrade", (request, socket) => {
      received.push(request.url ?? "");
      socket.destroy();
    });
    await once(target.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void target.close());
    const url = `http://127.0.0.1:${(target.address() as AddressInfo).port}`;
    const { page } = await open();
    // The loop of timers keeps the job alive until the browser has answered each attempt.
    const script = `const attempts = {
      request() { const request = new XMLHttpRequest(); request.open("GET", "${url}/request", false); request.send(); },
      script: () => importScripts("${url}/script"),
      module: () => (0, eval)("imp" + "ort('${url}/module')"),
      socket: () => new Promise((onopen, onerror) => Object.assign(new WebSocket("${url.replace("http", "ws")}/socket"), { onopen, onerror })),
      storage: () => indexedDB.open("notes"),
    };
    let results;
    Promise.allSettled(Object.values(attempts).map(async (attempt) => attempt())).then((all) => (results = all));
    while (!results) await new Promise((resume) => setTimeout(resume));
    console.log(origin, typeof document, results.map(({ status }) => status).join());`;
    expect(await rerun(page, script)).toContain(`null undefined ${Array(5).fill("rejected")}`);
    await page.evaluate((address) => fetch(address), `${url}/page`);
    expect(received).toEqual(["/page"]);
  });

  test("the frame's file executes a job only inside a sandbox", async () => {
    const [frame] = fs.globSync("_astro/rerun-frame-*.html", { cwd: site });
    const listens = () => onmessage !== null;
    const { page } = await open(frame);
    expect(await page.evaluate(listens)).toBe(false);
    for (const [sandbox, expected] of [
      ["", false],
      ['sandbox="allow-scripts allow-same-origin"', false],
      ['sandbox="allow-scripts"', true],
    ] as const) {
      await page.goto(`${server.origin}/notes/plain/`);
      await page.setContent(`<iframe ${sandbox} src="/notes/${frame}"></iframe>`);
      expect(await page.frames()[1]?.evaluate(listens), sandbox).toBe(expected);
    }
  });

  test.for([
    ["the reader stops it", (page: Page) => start(page), "You stopped"],
    ["its time is over", (page: Page) => page.clock.fastForward(60_000), "after 60 seconds"],
  ] as const)("an endless script's worker ends when %s", async ([, stop, message]) => {
    const { page } = await open();
    await page.clock.install();
    await page.fill("textarea", "for (;;);");
    const [worker] = await Promise.all([page.waitForEvent("worker"), start(page)]);
    const closed = new Promise((resolve) => worker.once("close", resolve));
    await stop(page);
    expect(await waitForResult(page)).toMatch(new RegExp(`^failed: .*${message}`));
    await closed;
    expect(await rerun(page, total)).toMatch(/^same/);
  });

  test("long output is shortened, and endless output ends the script", async () => {
    const { page } = await open();
    expect(await rerun(page, 'console.log("x".repeat(30_000))')).toMatch(/x\n… 10001 more/);
    expect(await rerun(page, 'for (;;) console.log("x".repeat(9999));')).toMatch(
      /^failed: .*more than 5 MB/,
    );
  });
});

test("the site passes the audit, and its runtime has the licences of its libraries", async () => {
  expect(await run("receipts audit site")).toMatch(/^clean/m);
  const [runtime = ""] = fs.globSync(`${site}/_astro/rerun-runtime-*.js`);
  const notices = path.join(project, "node_modules/@receipts/astro/THIRD-PARTY.txt");
  for (const file of [runtime, notices])
    for (const name of ["buffer", "node-inspect-extracted", "pathe", "sucrase"])
      expect(fs.readFileSync(file, "utf8"), file).toMatch(new RegExp(`^${name} \\d`, "m"));
  expect(fs.readFileSync(`${site}/plain/index.html`, "utf8")).not.toMatch(/rerun/i);
});

test.for(refusals)("the build refuses %j, and names the cause", ([refusal, cause]) => {
  expect(findRefusal(buildLog, refusal)).toMatch(cause);
});
