import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterEach, expect, test } from "vitest";
import { checkSite } from "./check-site.ts";

const base = "/receipts/";
const runs = [{ id: "a/one", pages: ["demos/a"] }];
const link = (language: string) => `<a href="${base}${language}/runs/a/one/">one</a>`;

/** A small site with no problems. */
const validSite: Readonly<Record<string, string>> = {
  "index.html": `<a href="${base}en/demos/a/#here">en</a> <a href="mailto:a@b.example">mail</a>`,
  "en/demos/a/index.html": `<h1 id="here">a</h1> ${link("en")} <a href="#here">up</a>`,
  "ja/demos/a/index.html": `<h1 id="ここ">a</h1> ${link("ja")} <a href="#%E3%81%93%E3%81%93">up</a>`,
  "en/runs/a/one/index.html": `<script src="${base}_astro/page.js"></script>`,
  "ja/runs/a/one/index.html": `<img srcset="${base}a.png 1x, ${base}a.png 2x" src=${base}a.png>`,
  "a.png": "",
  "_astro/page.js": `import "./other.js"; new Worker(new URL("/receipts/_astro/other.js", a));`,
  "_astro/other.js": `const code = "<a href='/nowhere/'>";`,
  "_astro/style.css": `@font-face { src: url("./text.woff2") } a { background: url(data:image/png;base64,AA) }`,
  "_astro/text.woff2": "",
};

const directories: string[] = [];
afterEach(() => {
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
});

/** Checks the valid site with some files changed, or removed where the text is `null`, and returns the problems. */
function findProblems(changes: Readonly<Record<string, string | null>>): readonly string[] {
  const directory = mkdtempSync(path.join(os.tmpdir(), "receipts-site-"));
  directories.push(directory);
  for (const [name, text] of Object.entries({ ...validSite, ...changes })) {
    if (text === null) continue;
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  return checkSite(directory, base, runs).map(({ file, message }) => `${file} ${message}`);
}

const cases: readonly (readonly [string, Readonly<Record<string, string | null>>, string])[] = [
  [
    "a dead link",
    { "index.html": `<a href="${base}en/nowhere/">x</a>` },
    "index.html links to /receipts/en/nowhere/: en/nowhere/index.html does not exist",
  ],
  [
    "a missing anchor",
    { "index.html": `<a href="${base}en/demos/a/#there">x</a>` },
    "index.html links to /receipts/en/demos/a/#there: no element of en/demos/a/index.html has the id there",
  ],
  [
    "a link outside the base path",
    { "index.html": '<a href="/en/demos/a/">x</a>' },
    "index.html links to /en/demos/a/: the target is outside the base path /receipts/",
  ],
  [
    "a missing image in a srcset",
    { "index.html": `<img srcset="${base}a.png 1x, ${base}b.png 2x">` },
    "index.html links to /receipts/b.png: b.png does not exist",
  ],
  [
    "a missing font",
    { "_astro/text.woff2": null },
    "_astro/style.css loads ./text.woff2: _astro/text.woff2 does not exist",
  ],
  [
    "a script from another origin",
    { "index.html": '<script src="https://elsewhere.example/a.js"></script>' },
    "index.html loads https://elsewhere.example/a.js from another origin",
  ],
  [
    "a duplicate id",
    { "index.html": '<p id="a"><p id="b"><p id="a"><p id="a">' },
    "index.html has the id a on more than one element",
  ],
  [
    "a page that does not show a run whose manifest entry lists it",
    { "en/demos/a/index.html": '<h1 id="here">a</h1>', "en/index.html": link("en") },
    "en/demos/a/index.html does not show a/one, whose manifest entry lists this page",
  ],
  [
    "a run that no page shows except its own",
    { "ja/demos/a/index.html": "nothing" },
    "ja/runs/a/one/index.html is the page of a run that no other page shows",
  ],
  [
    "a run without a page",
    { "ja/runs/a/one/index.html": null, "ja/demos/a/index.html": "nothing" },
    "ja/runs/a/one/index.html is missing: every run needs its own page",
  ],
  [
    "a leftover page of a removed run",
    { "en/runs/a/two/index.html": "" },
    "en/runs/a/two/index.html is the page of a/two, which is not in the manifest",
  ],
  [
    "an article without a run",
    { "en/blog/b/index.html": "words" },
    "en/blog/b/index.html describes results, but shows no run",
  ],
];

test("checkSite finds no problem in a valid site", () => {
  expect(findProblems({})).toEqual([]);
});

test("checkSite accepts the redirect of a moved demo, which shows no run", () => {
  const redirect = '<!doctype html><title>Redirecting</title><meta http-equiv="refresh">';
  expect(findProblems({ "en/demos/break-it/index.html": redirect })).toEqual([]);
});

test("checkSite accepts a manifest entry that lists a deleted page", () => {
  const changes = { "ja/demos/a/index.html": null, "ja/audit/index.html": link("ja") };
  expect(findProblems(changes).filter((problem) => problem.startsWith("ja/demos/a/"))).toEqual([]);
});

test.each(cases)("checkSite reports %s, and names the file", (_, changes, problem) => {
  expect(findProblems(changes)).toContain(problem);
});

test("a missing script is reported for the pages and scripts that load it", () => {
  expect(findProblems({ "_astro/page.js": null, "_astro/other.js": null })).toEqual([
    "en/runs/a/one/index.html links to /receipts/_astro/page.js: _astro/page.js does not exist",
  ]);
  expect(findProblems({ "_astro/other.js": null })).toEqual([
    "_astro/page.js loads ./other.js: _astro/other.js does not exist",
    "_astro/page.js loads /receipts/_astro/other.js: _astro/other.js does not exist",
  ]);
});
