import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { addAttribute } from "astro/runtime/server/index.js";
import { expect, onTestFinished, test } from "vitest";
import { finishPages } from "./finish-pages.ts";

const title = '<h1 class="receipts-title">Rides</h1>';
const placeholder =
  '<template data-receipts-shown-on="/b/receipts/runs/rides/">Shown on</template>';
const figure = '<a href="/b/receipts/runs/rides/#total.json/all">7</a>';
const inputMark = JSON.stringify({ kind: "lines", run: "rides/all", input: "a.py" });

/** Finishes a site with these pages. */
function finishSite(pages: Readonly<Record<string, string>>) {
  const directory = mkdtempSync(path.join(tmpdir(), "finish-pages-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, html] of Object.entries(pages)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), html);
  }
  const shown = finishPages(directory, {
    base: "/b/",
    pageSuffix: "/",
    path: "receipts",
    languages: [{ code: "en", prefix: "" }],
  });
  return { directory, shown };
}

/** Finishes a site with these pages, and returns its `run.html`. */
function finish(pages: Readonly<Record<string, string>>): string {
  return readFileSync(path.join(finishSite(pages).directory, "run.html"), "utf8");
}

test.each([
  [
    "index.html",
    `<title>A | Site</title></head><h1>Site</h1><h1><b>A</b></h1>`,
    '<a href="/b/">A</a>',
  ],
  [
    "a b/index.html",
    "<title>$&amp; &lt;i&gt;</title></head>",
    '<a href="/b/a%20b/">$&amp; &lt;i&gt;</a>',
  ],
  ["a.html", "<svg><title>Icon</title></svg>", '<a href="/b/a.html">/b/a.html</a>'],
])("a run's page links once to %s, which shows the run twice", (name, start, link) => {
  expect(finish({ "run.html": placeholder, [name]: start + figure + figure })).toBe(
    `<dt>Shown on</dt><dd class="receipts-pages">${link}</dd>`,
  );
});

test("a run's page lists a page that shows the run with a marker", () => {
  const marker = "<!-- receipts rides total.json /all -->7<!-- /receipts -->";
  expect(finish({ "run.html": placeholder, "a.html": marker })).toContain('href="/b/a.html"');
});

test.each([
  ["shows another run", figure.replace("rides", "rides/all")],
  ["links to it only in its navigation", `<nav>${figure}</nav>`],
  ["is hidden from search engines", `<meta content="noindex" name="robots">${figure}`],
  ["is generated too", title + figure],
])("a run's page does not list a page that %s", (_, html) => {
  expect(finish({ "run.html": placeholder, "a.html": html })).toBe("");
});

test.each([
  ['<h1 id="top"> Rides </h1>', ""],
  ["<h1>My site</h1>", title],
  ["", title],
])("a generated page has its title once in a layout with the heading '%s'", (heading, rest) => {
  expect(finish({ "run.html": heading + title })).toBe(heading + rest);
});

test.each([
  ["a figure", figure, ["rides"]],
  ["a marker", "<!-- receipts rides/all a.json /n -->7<!-- /receipts -->", ["rides/all"]],
  [
    "a figure, but hidden from search engines",
    `<meta content="noindex" name="robots">${figure}`,
    ["rides"],
  ],
  [
    "a listing of an input",
    `<code${addAttribute(inputMark, "data-receipts-mark")}>`,
    ["rides/all"],
  ],
  ["the content of the run's page", placeholder, ["rides"]],
  ["a link in its navigation", `<nav>${figure}</nav>`, []],
  ["the generated list of runs", title + figure, []],
])("the runs that count as shown by a page with %s", (_, html, ids) => {
  const pages = { "receipts/runs/rides/index.html": title + placeholder, "a.html": html };
  expect([...finishSite(pages).shown]).toEqual(ids);
});
