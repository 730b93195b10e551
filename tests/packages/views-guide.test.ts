import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { getPackageFileName } from "@receipts/formats/site/downloads.ts";
import { parseHTML } from "linkedom";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../site/support/browser.ts";
import { type SiteServer, serveSite } from "../site/support/static-server.ts";
import { listCommandBlocks } from "../support/page-commands.ts";
import { followGuide } from "./follow-guide.ts";
import { getPackage } from "./packed.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";
import { readBlocks, writePost } from "./starter-site.ts";

// Follows docs/receipts/admission-and-ledger.md with the packed packages.

const scratch = mkdtempSync(path.join(tmpdir(), "views-guide-"));
const site = path.join(scratch, "site");
const postFile = path.join(site, "dist/posts/theatre/index.html");

beforeAll(async () => {
  mkdirSync(site);
  for (const name of ["receipts", "@receipts/astro", "yichus", "evenly"] as const)
    writeFileSync(path.join(site, getPackageFileName(name)), (await getPackage(name)).bytes);
  followGuide(readBlocks("receipts/admission-and-ledger"), {
    directory: site,
    environment: userEnvironment,
  });
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test("the post shows the verdicts and the ledger, without an id", () => {
  const html =
    parseHTML(readFileSync(postFile, "utf8")).document.querySelector("article")?.innerHTML ?? "";
  const text = html.replaceAll(/\s*(?:<[^>]*>\s*)+/g, " ");
  for (const part of [
    "Friday has 3 seats left",
    "o3 Saturday 2 deferred",
    "Violated: not oversold.",
    "Bea owed € 100.00 for the hall",
    "Ann is owed €61.8",
    "Posters, edited",
    "Ann forgives Bea",
    "No findings",
  ])
    expect(text).toContain(part);
  expect(text).not.toMatch(/[\da-f]{8}-[\da-f]{4}-/);
});

test("only the page with views loads their styles", async () => {
  const script =
    'cd dist; for page in posts/*/index.html; do cat $page $(grep -o "_astro/[^\\"]*\\.css" $page) | grep -q band-picture && echo $page; done; true';
  expect((await runScript(site, script)).trim()).toBe("posts/theatre/index.html");
});

test("the audit compares a quoted balance, and one of a step, with the book", async () => {
  const original = readFileSync(postFile, "utf8");
  onTestFinished(() => writeFileSync(postFile, original));
  writeFileSync(
    postFile,
    original.replace(">100.00<", ">958.10<").replace(">+200.00<", ">+777.00<"),
  );
  const report = await runScript(site, "npx --no -- receipts audit dist || true");
  expect(report).toMatch(/958\.10.*book\.json|book\.json.*958\.10/);
  expect(report).toContain("+777.00");
});

test("a reviewer repeats the admission with the commands on its page", async () => {
  const { origin, close } = await serveSite(path.join(site, "dist"), "/");
  onTestFinished(close);
  const page = readFileSync(path.join(site, "dist/receipts/runs/tickets/index.html"), "utf8");
  const reviewer = mkdtempSync(path.join(scratch, "reviewer-"));
  await runScript(reviewer, listCommandBlocks(page).join("\n"), { SITE: origin });
  expect(readFileSync(path.join(reviewer, "admission.json"), "utf8")).toBe(
    readFileSync(path.join(site, "accepted/tickets/admission.json"), "utf8"),
  );
});

test("a reviewer repeats every run with the commands on the audit page, without a clone", async () => {
  const { origin, close } = await serveSite(path.join(site, "dist"), "/");
  onTestFinished(close);
  const page = readFileSync(path.join(site, "dist/receipts/audit/index.html"), "utf8");
  const [, install, audit] = listCommandBlocks(page);
  // npm puts this repository's own programs on PATH.
  const PATH = userEnvironment.PATH.split(":")
    .filter((it) => !it.endsWith("/.bin"))
    .join(":");
  const reviewer = mkdtempSync(path.join(scratch, "auditor-"));
  const environment = { PATH, SITE: origin, TMPDIR: scratch };
  expect(await runScript(reviewer, `${install}\n${audit}`, environment)).toMatch(
    /reruns +passed +5 of 6 runs reproduced \(1 recorded\)/,
  );
});

test("add refuses a script that fills a stored ledger, and names --commands", async () => {
  const script = `set -e; data=$(mktemp -d)/ledger
evenly group add Flat Ann Bea --yes --data "$data"
evenly verify-ledger --data "$data" --book stored.json`;
  writeFileSync(path.join(site, "stored.sh"), script);
  expect(
    await runScript(site, "npx --no -- receipts add stored -- sh stored.sh 2>&1 || true"),
  ).toContain("pass `--commands FILE`");
});

test("the page of the race names PostgreSQL", () => {
  const page = readFileSync(path.join(site, "dist/receipts/runs/last-seat/index.html"), "utf8");
  expect(page).toMatch(/PostgreSQL \(accepted with \d+\)/);
});

describe("in a browser, under a policy without inline scripts or styles", () => {
  let server: SiteServer;
  let browser: Browser;

  beforeAll(async () => {
    const served = path.join(scratch, "served");
    cpSync(path.join(site, "dist"), served, { recursive: true });
    writeFileSync(
      `${served}/_headers`,
      "/posts/*\n  Content-Security-Policy: default-src 'self'\n",
    );
    [server, browser] = await Promise.all([serveSite(served, "/"), openBrowser()]);
  });
  afterAll(() => Promise.all([browser?.close(), server?.close()]));

  async function open(options: Parameters<Browser["newPage"]>[0] = {}) {
    const page = await browser.newPage(options);
    onTestFinished(() => page.close());
    const errors: string[] = [];
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    page.on("pageerror", (error) => errors.push(String(error)));
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await page.goto(`${server.origin}/posts/theatre/`);
    return { page, errors, requests };
  }

  const reach = (host: Locator, state: string) =>
    host.and(host.page().locator(`[data-state=${state}]`)).waitFor();

  const readText = async (page: Page, selector: string) =>
    (await page.innerText(selector)).replaceAll(/\s+/g, " ");

  test("the views follow each edit, from the first one on, and the published ones stay intact", async () => {
    const { page, errors } = await open();
    const host = page.locator("receipts-rerun").first();
    const editor = host.getByRole("textbox");
    const published = await page.innerHTML(".receipts-published");
    const orders = await editor.inputValue();
    const edit = async (text: string, state: string) => {
      await editor.fill(text);
      await reach(host, state);
      return readText(page, "receipts-rerun");
    };
    await reach(host, "idle");
    const own = await edit(orders.replace("o3,Saturday,2", "<i>o3,Saturday,1"), "edited");
    expect(own).toContain("<i>o3 Saturday 1 admitted");
    expect(own.match(/own result/g)).toHaveLength(1);
    expect(await page.isVisible(".receipts-published")).toBe(false);
    expect(await page.locator(".receipts-own :is(a, i)").count()).toBe(0);
    expect(await page.innerHTML(".receipts-own")).not.toContain("data-receipt");

    expect(await edit(`${orders}o5,Friday,many`, "failed")).toMatch(/"many".*own result.*<i>o3/);
    expect(await page.locator("receipts-rerun[data-stale]").count()).toBe(1);

    const rows = Array.from({ length: 497 }, (_, index) => `n${index},Friday,1`).join("\n");
    expect(await edit(orders + rows, "edited")).toMatch(/more than 500 .* write round/);

    await edit(orders.replace("o4,Friday,3", "o4,Friday,7"), "edited");
    await host.getByRole("tab", { name: "orders.csv" }).press("ArrowRight");
    expect(await edit("show,seats\nFriday,11\nSaturday,7\n", "edited")).toMatch(
      /o3 Saturday 2 admitted.*o4 Friday 7 admitted/,
    );

    await host.getByRole("button", { name: "Reset" }).press("Enter");
    expect(await readText(page, "receipts-rerun")).toContain("o3 Saturday 2 deferred");
    expect(await page.isVisible(".receipts-own")).toBe(false);
    expect(await page.innerHTML(".receipts-published")).toBe(published);
    await host.getByRole("button", { name: "Run in your browser" }).press("Enter");
    await reach(host, "same");
    expect(errors).toEqual([]);
  });

  test("a ledger is downloaded only after a click, and then follows each edit in one worker", async () => {
    const { page, errors, requests } = await open({ viewport: { width: 375, height: 800 } });
    const host = page.locator("receipts-rerun").last();
    const editor = host.getByRole("textbox");
    const commands = await editor.inputValue();
    const edit = async (text: string, state: string) => {
      await editor.fill(text);
      await reach(host, state);
      return (await host.innerText()).replaceAll(/\s+/g, " ");
    };
    const listDownloads = () => requests.filter((url) => /rerun-(ledger|frame)/.test(url));
    await reach(host, "idle");
    expect(await editor.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
    expect(await edit(`${commands}undo`, "idle")).toContain("Select the button");
    expect(listDownloads()).toEqual([]);

    await host.getByRole("button", { name: /downloads \d+ MB/ }).press("Enter");
    await reach(host, "edited");
    expect(await host.getByRole("radio", { name: "Ann forgives Bea, undone" }).isChecked()).toBe(
      true,
    );
    expect(await edit(commands.replace("Hall 300", '"<i>Hall" 150'), "edited")).toMatch(
      /add "<i>Hall" 150 .* paid \+150\.00 share −50\.00 \+100\.00/,
    );
    expect(await host.locator(".receipts-own :is(a, i)").count()).toBe(0);
    expect(await edit(`${commands}pay Cy Dov 1`, "failed")).toMatch(/costs\.txt:11: .*Dov/);
    await edit(commands, "same");
    expect(listDownloads()).toHaveLength(2);
    expect(errors).toEqual([]);
  });

  test("a reader plays the race to a verdict, which the board states once", async () => {
    const { page, errors } = await open();
    const board = page.locator("receipts-race");
    expect((await board.innerText()).match(/Violated/g)).toHaveLength(1);
    await board.getByRole("button", { name: "Your turn" }).press("Enter");
    for (const lane of [0, 0, 0, 1, 1, 1])
      await board.locator(`button[data-does="go ${lane}"]`).press("Enter");
    expect(await readText(page, "receipts-race .says")).toMatch(/^Holds: not oversold/);
    await board.getByLabel("serializable").check();
    expect(await readText(page, "receipts-race .fact")).toMatch(/^None of the/);
    expect(errors).toEqual([]);
  });

  test("a race whose result the host has changed is not played", async () => {
    const { page } = await open();
    const result = readFileSync(path.join(site, "accepted/last-seat/race.json"), "utf8");
    await page.route("**/race.json", (route) => route.fulfill({ body: `${result} ` }));
    await page.getByRole("button", { name: "Your turn" }).press("Enter");
    await page.getByText("race.json could not be loaded").waitFor();
    expect(await page.locator("receipts-race .your-turn").count()).toBe(1);
  });

  test("without JavaScript, the post has the published views and a finished board", async () => {
    const { page } = await open({ javaScriptEnabled: false });
    expect(await readText(page, "article")).toMatch(/o3 Saturday 2 deferred.*Violated/);
    expect(await page.locator(":is(button, textarea):visible").count()).toBe(0);
    const heading = page.getByRole("columnheader", { name: "Write-off" });
    expect(await heading.isVisible()).toBe(false);
    await page.getByRole("radio", { name: "Ann forgives Bea" }).check();
    expect(await heading.isVisible()).toBe(true);
  });
});

test("the build refuses what a reader could not play, and names the line of a view without its document", async () => {
  const cases = [
    ['<Rerun run="last-seat" />', "use <Race>"],
    ['<Rerun run="tickets" edit={["seats.csv", "seats.csv"]} />', "seats.csv twice"],
    ['<JournalTable run="costs" about={["expense:", "none:"]} />', "begins with none:"],
    ['<JournalTable run="costs" about={5} />', "<JournalTable>: The option about must be"],
    ['<JournalTable run="costs" folded="false" />', "folded must be {true} or {false}"],
    ['<Verdicts run="tickets" names={{ tickets: 1 }} />', "names must be an object of labels"],
    ['<Balance run="costs" member="Ann" after={2} />', "after must be the first words"],
    ['<Balance run="costs" member="Ann" format={{ currency: "USD" }} />', "the balance is in EUR"],
    ['<Rerun run="last-seat"><Verdicts run="tickets" /></Rerun>', 'shows the run "tickets"'],
    ['<Rerun run="tickets"><Race run="last-seat" /></Rerun>', "Move other views outside"],
    ['<Race run="last-seat" level="snapshot" />', 'no level "snapshot"'],
    ['<Figure run="costs" file="book.json" at="/groups/0/balances/0/minor" />', "scale: -2"],
  ] as const;
  // An uncaught error would end the build, so each case would need its own.
  writeFileSync(
    path.join(site, "src/attempt.astro"),
    `---
await Astro.slots.render("default").catch((error) => console.log("case", Astro.props.n, error.message));
---`,
  );
  writeFileSync(
    path.join(site, "src/pages/attempts.astro"),
    `---
import { Figure, Rerun } from "@receipts/astro/components";
import { Balance, JournalTable } from "@receipts/astro/evenly";
import { Race, Verdicts } from "@receipts/astro/yichus";
import Attempt from "../attempt.astro";
---
${cases.map(([markup], n) => `<Attempt n="${n}">${markup}</Attempt>`).join("\n")}`,
  );
  const body = 'import { Verdicts } from "@receipts/astro/yichus";\n\n<Verdicts run="costs" />';
  writePost(site, "wrong.mdx", "date: 2026-01-01", body);
  const log = await runScript(site, "npm run build -- --outDir failed 2>&1 || true");
  for (const [n, [, message]] of cases.entries())
    expect(log.split(`case ${n} `)[1]?.split("\n")[0], log).toContain(message);
  expect(log).toContain(
    'src/posts/wrong.mdx:8: <Verdicts run="costs">: the run "costs" publishes no yichus.admission document',
  );
});
