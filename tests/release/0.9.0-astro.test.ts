import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeAll, expect, test } from "vitest";
import { fixturePath } from "./fixture-files.ts";
import { forgePage } from "./project-site.ts";
import { createAstroProject, createTemporaryDirectory, runScript } from "./support.ts";

// Release 0.8.0 let an earlier integration prepare an input, and 0.9.0 let an ignored output reach its page.
// This site needs both.

const files = {
  ".gitignore": ".receipts/\ndist/\nnode_modules\n.astro/\n*.tgz\n/laps.txt\n/src/posts/\n",
  "packed.txt": "61\n59\n",
  "topic.txt": "rain\n",
  "astro.config.mjs": `import { copyFileSync } from "node:fs";
import receipts from "@receipts/astro";
const unpack = { name: "unpack", hooks: { "astro:build:start": () => copyFileSync("packed.txt", "laps.txt") } };
export default { integrations: [unpack, receipts()] };
`,
  "src/content.config.js": `import { defineCollection } from "astro:content";
import { glob } from "astro/loaders";
export const collections = { posts: defineCollection({ loader: glob({ base: "src/posts", pattern: "*.md" }) }) };
`,
  "trees.txt": `{"sizes": [{"name": "ash", "bytes": 120}, {"name": "elm", "bytes": 310}],
    "counts": {"elm": 31, "2020": -2.50, "oak": 9400, "fir": null}}`,
  "src/pages/trees.astro": `---
import { Chart, Figure, Table } from "@receipts/astro/components";
---
<Figure run="trees" at="/sizes" row="elm" column="bytes" />
<Table run="trees" at="/counts" />
<Chart run="trees" at="/counts" x="name" y="value" format={{ value: { useGrouping: true } }} alt="Oaks lead." />
`,
  "src/pages/index.astro": `---
import { getCollection } from "astro:content";
import { Figure } from "@receipts/astro/components";
const posts = (await getCollection("posts")).map(({ body }) => body.trim()).sort();
---
<p><Figure run="laps" file="stdout" at="/0" /> laps: {posts.join(", ")}</p>
`,
};

const scratch = createTemporaryDirectory(path.join(tmpdir(), "release-astro-"));
const prelude = `exec 2>&1 </dev/null; PATH=${scratch}/node_modules/.bin:$PATH
  commit() { git add --all; git -c user.name=Ann -c user.email=ann@example.com commit --quiet --message Post; }`;
const inAuthor = (script: string) =>
  runScript(path.join(scratch, "author"), `${prelude}\n${script}`);
const inClone = (script: string) => runScript(path.join(scratch, "clone"), `${prelude}\n${script}`);

/** Builds the clone, and returns the report of each rerun and the text of the page. */
async function build() {
  const log = await inClone("node node_modules/astro/bin/astro.mjs build");
  const page = readFileSync(path.join(scratch, "clone/dist/index.html"), "utf8");
  return {
    reruns: log.match(/\d+ runs, \d+ good/g),
    text: /<p>.*<\/p>/s.exec(page)?.[0].replaceAll(/<[^>]*>/g, ""),
  };
}

beforeAll(async () => {
  await createAstroProject(path.join(scratch, "author"), files);
  await inAuthor(`mv node_modules ..; git init --quiet; cp packed.txt laps.txt; mkdir src/posts; receipts init
    receipts add laps -- grep -c . laps.txt
    receipts add trees -- cp trees.txt trees.json
    receipts add fetched --recorded --publish src/posts/a.md -- sh -c 'echo Fetched $(cat topic.txt) >src/posts/a.md'
    receipts add plain -- sh -c 'echo Plain $(cat topic.txt) >src/posts/b.md'
    receipts add timed --normalize 'pid \\d+' -- sh -c 'echo Timed $(cat topic.txt) pid 7 >src/posts/c.md'
    receipts accept; commit
    git clone --quiet . ../clone; cp -a ../node_modules ../clone`);
});

test("a fresh clone builds with an input from an earlier integration, and shows an ignored download", async () => {
  expect(await build()).toEqual({ reruns: ["5 runs, 4 good"], text: "2 laps: Fetched rain" });
});

test("a figure selects a JSON record by name, and a table shows a JSON object in the order of its file", () => {
  const page = readFileSync(path.join(scratch, "clone/dist/trees/index.html"), "utf8");
  const text = page.replaceAll(/<(?:"[^"]*"|[^>])*>/g, " ").replaceAll(/\s+/g, " ");
  expect(text).toContain(" 310 name value elm 31 2020 -2.50 oak 9400 fir ");
  expect(text).toContain(" name value elm 31 2020 -2.5 oak 9,400 fir ");
});

test.for([
  ["0.9.0", "310<", "310<", /^clean/],
  ["0.8.0", "310<", "310<", /^clean/],
  ["0.9.0", ">310<", ">120<", /\/sizes\/1\/bytes is 310/],
  ["0.9.0", ">-2.50<", ">-2.60<", /\/counts\/2020 is -2.50/],
  ["0.9.0", ">9,400<", ">9,500<", /\/counts\/oak is 9400/],
  ["this release", "310<", "310<", /^clean/],
  ["this release", ">oak</th>", ">ash</th>", /is oak; the page says ash/],
] as const)("the audit of %s checks that page with %s replaced by %s", async (row) => {
  const [release, from, to, expected] = row;
  await inClone("rm -rf ../forged; cp -r dist ../forged");
  forgePage(path.join(scratch, "forged"), "trees/index.html", from, to);
  const audit =
    release === "this release"
      ? "receipts audit"
      : `node "${fixturePath(`${release}/receipts/published/receipts/audit.mjs`)}"`;
  expect(await inClone(`${audit} ../forged || true`)).toMatch(expected);
});

test("a clone with an outdated input and outdated ignored posts shows the new results", async () => {
  await inClone("cp packed.txt laps.txt; receipts accept");
  await inAuthor(`echo 60 >>packed.txt; cp packed.txt laps.txt; echo snow >topic.txt
    receipts accept fetched --record; receipts accept; commit`);
  await inClone("git pull --quiet");
  expect(await build()).toEqual({
    reruns: ["5 runs, 4 good"],
    text: "3 laps: Fetched snow, Plain snow, Timed snow pid 7",
  });
});

test("the build fails if the earlier integration changes a result", async () => {
  await inClone("cp packed.txt laps.txt; echo 58 >>packed.txt");
  await expect(build()).rejects.toThrow(/5 runs, .*1 bad.*laps/s);
});
