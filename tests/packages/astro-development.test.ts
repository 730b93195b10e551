import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "../site/support/browser.ts";
import { createAstroProject } from "./astro-project.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";

// Edits a project while `astro dev` runs. Each test continues from the one before.

const createPage = (markup: string) => `---
import { Figure, Rerun, Source, Transcript } from "@receipts/astro/components";
---
${markup}
`;

const files = {
  "astro.config.mjs": `import mdx from "@astrojs/mdx";
import receipts from "@receipts/astro";
export default { integrations: [mdx(), receipts()], devToolbar: { enabled: false } };
`,
  "receipts.config.mjs": 'export const codeBlocks = ["src/posts"];',
  "src/content.config.js": `import { defineCollection } from "astro:content";
import { glob } from "astro/loaders";
export const collections = { posts: defineCollection({ loader: glob({ base: "src/posts", pattern: "*.mdx" }) }) };
`,
  "src/pages/posts/[id].astro": `---
import { getCollection, render } from "astro:content";
import * as components from "@receipts/astro/components";
export const getStaticPaths = async () =>
  (await getCollection("posts")).map((post) => ({ params: { id: post.id }, props: { post } }));
const { Content } = await render(Astro.props.post);
---
<main><Content components={{ ...components }} /></main>
`,
  "src/posts/first.mdx": "The first post.\n",
  "src/posts/unopened.mdx": "---\nreceipt: unopened\n---\nIt has `{sh} cat count.txt` birds.\n",
  "unopened/count.txt": "1\n",
  "total.sh": "echo 41 >total.txt\n",
  "time.sh": "echo 7\n",
  "sum.mjs": "console.log(1 + 2);\n",
  "towns.csv": "people\n40\n",
  "src/pages/towns.astro": createPage(
    '<p><Figure run="sum" file="towns.csv" at="/0/people" /> people</p>',
  ),
  "days/1.txt": "rain\n",
  "notes/1.txt": "rain\n",
  "notes.sh": "find notes -type f -exec cat {} + | wc -l\nfind notes -mindepth 1 -type d | wc -l\n",
  "src/pages/notes.astro": createPage(
    '<p><Figure run="notes" at="/0" /> lines, <Figure run="notes" at="/1" /> directories</p>',
  ),
  "src/pages/total.astro": createPage('<p><Figure run="total" at="/0" /> trees</p>'),
  "src/pages/copy.astro": createPage('<p><Figure run="copy" at="/0" /> trees</p>'),
  "src/pages/time.astro": createPage('<p><Figure run="time" at="/0" /> ms</p>'),
  "src/pages/days.astro": createPage('<p><Figure run="days" at="/0" /> days</p>'),
  "src/pages/sum.astro": createPage('<Rerun run="sum" />'),
  // The rule of Tailwind's typography plugin.
  "src/pages/prose.astro": createPage(`<style is:global>
@layer utilities { .prose :where(pre) { color: #e5e7eb; background: #1f2937; } }
</style>
<article class="prose" style="color: #111"><Transcript run="days" /><Source run="time" /></article>`),
};

const project = fs.mkdtempSync(path.join(tmpdir(), "astro-development-"));
const write = (name: string, text: string) => fs.writeFileSync(path.join(project, name), text);
let [server, browser]: [ChildProcess?, Browser?] = [];
let tab: Page;
let url = "";
let output = "";
let isConnected = false;

/** Returns the text of a page's paragraph, or of the failure in its place. */
async function read(name: string): Promise<string> {
  const html = await (await fetch(url + name)).text();
  return /<(p|pre)\b.*<\/\1>/s.exec(html)?.[0].replaceAll(/<(?:"[^"]*"|[^>])*>/g, "") ?? html;
}

const expectPage = (name: string, expected: RegExp) =>
  expect.poll(() => read(name)).toMatch(expected);

/** Runs an action that loads a page in the tab, and waits until that page listens for the next reload. */
async function load(action: () => unknown): Promise<void> {
  const loaded = tab.waitForEvent("framenavigated");
  await action();
  await loaded;
  await expect.poll(() => isConnected).toBe(true);
}

beforeAll(async () => {
  await createAstroProject(project, files);
  await runScript(
    project,
    `exec 2>&1 </dev/null; PATH=$PWD/node_modules/.bin:$PATH; git init --quiet; receipts init
    receipts add total -- sh -e total.sh; receipts accept
    receipts add sum --reads towns.csv -- node sum.mjs
    receipts add copy -- cat total.txt
    receipts add time --recorded -- sh time.sh
    receipts add days --reads 'days/*.txt' -- sh -c 'cat days/*.txt | wc -l'
    receipts add notes -- sh notes.sh
    receipts accept
    echo 2 >unopened/count.txt`,
  );
  const args = ["node_modules/astro/bin/astro.mjs", "dev", "--port", "0"];
  const started = spawn(process.execPath, args, { cwd: project, env: userEnvironment });
  server = started;
  url = await new Promise((resolve, reject) => {
    for (const stream of [started.stdout, started.stderr]) {
      stream.on("data", (chunk) => {
        output += chunk;
        const [address] = /http:\/\/localhost:\d+\//.exec(output) ?? [];
        if (address !== undefined) resolve(address);
      });
    }
    started.on("close", () => reject(new Error(output)));
  });
  // Astro asks for a reload once it has read the posts. Without this client, Vite would keep that for the first tab.
  await once(new WebSocket(url.replace("http", "ws"), "vite-hmr"), "open");
  await read("posts/first");
  browser = await openBrowser();
  tab = await browser.newPage();
  tab.on("framenavigated", () => {
    isConnected = false;
  });
  tab.on("console", (message) => {
    isConnected ||= message.text() === "[vite] connected.";
  });
});

afterAll(async () => {
  server?.kill();
  await browser?.close();
  fs.rmSync(project, { recursive: true, force: true, maxRetries: 5 });
});

test("listings have the article's text colour in a theme that gives every pre light text", async () => {
  await load(() => tab.goto(`${url}prose`));
  const colors = await tab
    .locator("pre > :is(kbd, samp, code)")
    .evaluateAll((elements) => elements.map((element) => getComputedStyle(element).color));
  expect(colors).toEqual(Array(3).fill("rgb(17, 17, 17)"));
});

test("a reader can rerun a script", async () => {
  await load(() => tab.goto(`${url}sum`));
  await tab.getByRole("button", { name: "Run in your browser" }).click();
  await tab.waitForSelector(".receipts-verdict");
  expect(await tab.textContent(".receipts-outputs")).toBe("stdout.txt · as published3\n");
});

test("an open page shows the script's error while its run fails, and other pages still render", async () => {
  await load(() => tab.goto(`${url}total`));
  expect(await tab.textContent("p")).toBe("41 trees");
  await load(() => write("total.sh", "ehco 42\necho 42 >total.txt\n"));
  expect(await tab.textContent("pre")).toMatch(/"total" has no current result.*ehco: .*not found/s);
  expect(await read("copy")).toMatch(/ehco: .*not found/);
  expect(await read("time")).toBe("7 ms");
  await load(() => write("total.sh", "echo 40 >total.txt\n"));
  expect(await tab.textContent("p")).toBe("40 trees");
  await tab.close();
});

test("a page follows a new helper file, although the first version of that file failed", async () => {
  write("settings.sh", "n=42; mistake\n");
  write("total.sh", ". ./settings.sh\necho $n >total.txt\n");
  await expectPage("total", /mistake: .*not found/);
  write("settings.sh", "n=42\n");
  await expectPage("total", /^42 trees$/);
  write("settings.sh", "n=43\n");
  await expectPage("total", /^43 trees$/);
  expect(await read("copy")).toBe("43 trees");
});

test("a page follows an edit that keeps the size of a large input", async () => {
  for (const people of ["41", "42"]) {
    write("towns.csv", `people,note\n${people},${"x".repeat(4_000_000)}\n`);
    await expectPage("towns", new RegExp(`^${people} people$`));
  }
});

test("a page follows a new file that matches a run's glob", async () => {
  write("days/2.txt", "snow\n");
  await expectPage("days", /^2 days$/);
});

test("a page follows the entries of a listed directory, although no glob matches them", async () => {
  const directory = path.join(project, "notes/old");
  expect(await read("notes")).toBe("1 lines, 0 directories");
  write("notes/2.md", "snow\n");
  await expectPage("notes", /^2 lines, 0 directories$/);
  fs.mkdirSync(directory);
  await expectPage("notes", /^2 lines, 1 directories$/);
  write("notes/old/3.md", "hail\n");
  await expectPage("notes", /^3 lines, 1 directories$/);
  fs.rmSync(directory, { recursive: true });
  await expectPage("notes", /^2 lines, 0 directories$/);
});

test.for([
  ["an output is not written", "total", "total.sh", "echo 44 >other.txt\n", /no longer written/],
  ["a recording is outdated", "time", "time.sh", "echo 8\n", /accept time --record/],
  ["the manifest is malformed", "days", "deploy-manifest.json", "{", /deploy-manifest\.json/],
] as const)("a page shows no number while %s", async ([, name, file, text, reason]) => {
  const [shown, original] = [await read(name), fs.readFileSync(path.join(project, file), "utf8")];
  write(file, text);
  await expectPage(name, reason);
  expect(await read(name)).not.toContain(shown);
  write(file, original);
  await expectPage(name, new RegExp(`^${shown}$`));
});

test("a post that is created during the project's first server appears without a restart", async () => {
  await expectPage("posts/first", /^The first post/);
  write("src/posts/plan.mdx", "A plan.\n");
  await expectPage("posts/plan", /^A plan/);
});

const writeDraft = (code: string) =>
  write(
    "src/posts/plan.mdx",
    `---\ndraft: true\n---\nIt is <Figure run="plan/size" at="/0" />.\n\n~~~ts receipt=plan/size\n${code}\n~~~\n\n<Rerun run="plan/size" />\n`,
  );

test("a saved block shows its error's line or its output, and the server logs its standard error", async () => {
  writeDraft("mistake;");
  await expectPage("posts/plan", /src\/posts\/plan\.mdx:7/);
  writeDraft('console.log(6 * 707 as number); console.error("Unsure");');
  await expectPage("posts/plan", /^It is 4242\./);
  await expect.poll(() => output).toMatch(/plan\.mdx:6: warning: .*\n +Unsure/);
});

test("a reader can rerun a draft's block, even after another command has cleared its preview", async () => {
  await runScript(project, "node_modules/.bin/receipts rerun --only sum || true");
  await expectPage("posts/plan", /^It is 4242\./);
  const page = await browser?.newPage();
  await page?.goto(`${url}posts/plan`);
  await page?.getByRole("button", { name: "Run in your browser" }).click();
  await page?.waitForSelector(".receipts-verdict");
  expect(await page?.textContent(".receipts-outputs")).toContain("as published4242\n");
});

test("a notebook is checked when its page is first opened, which shows its current result", async () => {
  expect(output).not.toContain("unopened/count.txt");
  expect(await read("posts/unopened")).toBe("It has 2 birds.");
  await expect.poll(() => output).toContain("unopened/count.txt");
});

test("a saved notebook shows its new value, or the line of its failed cell", async () => {
  for (const [code, shown] of [
    ["n=6", /^It is 42\./],
    ["echo more; n=7", /^It is 49\./],
    ["false", /cells\.mdx:4: the cell failed/],
  ] as const) {
    write(
      "src/posts/cells.mdx",
      `---\nreceipt: cells\n---\n~~~{sh}\n#| include: false\n${code}\n~~~\n\nIt is \`{sh} echo $((n * 7))\`.\n`,
    );
    await expectPage("posts/cells", shown);
  }
});

test("the log names a cell that never ends, and a waiting request gets its corrected result", async () => {
  const save = (code: string) =>
    write("src/posts/cells.mdx", `---\nreceipt: cells\n---\n~~~{sh}\n${code}\n~~~\n`);
  const logged = output.length;
  save("sleep 1000");
  await expect.poll(() => output.slice(logged)).toContain("Waiting for the run cells");
  const waiting = read("posts/cells");
  save("echo $((3 * 111))");
  expect(await waiting).toContain("333");
});

test("a saved post is updated in place, and keeps its scroll position through a slow cell and an error", async () => {
  const save = (code: string, prose = "") =>
    write(
      "src/posts/cells.mdx",
      `---\nreceipt: cells\n---\n${"A line.\n\n".repeat(80)}${prose}\n\n~~~{sh}\n${code}\n~~~\n\nThe end.\n`,
    );
  const draw = (width: number) =>
    `echo $((${width} * 111)); echo '<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="9"/>' >a.svg`;
  const picture = '<Picture run="cells" alt="A bar." />';
  save(draw(2), picture);
  await expectPage("posts/cells", /222/);
  const page = await browser?.newPage();
  if (page === undefined) throw new Error("no browser");
  const connected = page.waitForEvent("console", (it) => it.text() === "[vite] connected.");
  await page.goto(`${url}posts/cells`, { waitUntil: "networkidle" });
  await connected;
  // A reload would lose the name.
  await page.evaluate("document.body.dataset.name = 'kept'; scrollTo(0, 400)");
  const expectText = (selector: string, text: string) =>
    expect
      .poll(() => page.locator(selector).allTextContents())
      .toEqual([expect.stringContaining(text)]);
  save("mistake", picture);
  await expectText("html > [role=alert]", "mistake: not found");
  save("sleep 1000", picture);
  await expectText("html > [role=status]", "Running");
  save(draw(3), `A new sentence.\n\n${picture}`);
  await expectText("samp", "333");
  await expectText("main", "A new sentence.");
  await expect.poll(() => page.evaluate("document.images[0].naturalWidth")).toBe(3);
  await expect.poll(() => page.locator("html > [role]").count()).toBe(0);
  expect(await page.evaluate("[document.body.dataset.name, scrollY]")).toEqual(["kept", 400]);
  // A site's scripts may have to decorate a new listing.
  save(`${draw(3)}\n~~~\n\n~~~{sh}\necho again`, picture);
  await page.waitForFunction(
    "!document.body.dataset.name && document.body.textContent.includes('again')",
  );
  await page.close();
});
