import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeAll, expect, test } from "vitest";
import { forgePage } from "./project-site.ts";
import { createAstroProject, createTemporaryDirectory, runScript } from "./support.ts";

// Release 0.8.0 let an earlier integration prepare an input, and 0.9.0 let an ignored output reach its page.
// This site needs both. Release 0.9.0 also let a collection load a stored output.

const files = {
  ".gitignore": ".receipts/\ndist/\nnode_modules\n.astro/\n*.tgz\n/laps.txt\n/src/posts/\n",
  "packed.txt": "61\n59\n",
  "topic.txt": "rain\n",
  "astro.config.mjs": `import { copyFileSync, existsSync } from "node:fs";
import receipts from "@receipts/astro";
const unpack = { name: "unpack", hooks: { "astro:build:start": () => copyFileSync("packed.txt", "laps.txt") } };
const keepCache = { name: "keep-cache", hooks: { "astro:config:done": () => {
  const cache = ".receipts/artifacts/reuse.json";
  if (process.env.CI && existsSync(cache)) copyFileSync(cache, "../early.json");
} } };
export default { integrations: [unpack, receipts(), keepCache] };
`,
  "src/content.config.js": `import { defineCollection } from "astro:content";
import { file, glob } from "astro/loaders";
const parser = (text) => [{ id: "text", text: text.trim() }];
const load = (name) => defineCollection({ loader: file(".receipts/artifacts/" + name, { parser }) });
export const collections = {
  posts: defineCollection({ loader: glob({ base: "src/posts", pattern: "*.md" }) }),
  laps: load("laps/stdout.txt"),
  fetched: load("fetched/src/posts/a.md"),
  timed: load("timed/src/posts/c.md"),
  close: load("close/stdout.txt"),
  hidden: load("hidden/stdout.txt"),
  kept: load("kept/stdout.txt"),
};
`,
  "src/pages/stored.astro": `---
import { getCollection } from "astro:content";
const collections = await Promise.all(["laps", "fetched", "timed", "close", "hidden"].map((name) => getCollection(name)));
---
<p>{collections.map(([entry]) => entry?.data.text).join(", ")}</p>
`,
  "src/pages/kept.astro": `---
import { getCollection } from "astro:content";
const [entry] = await getCollection("kept");
---
<p>[{entry?.data.text}]</p>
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

const read = (name: string) => readFileSync(path.join(scratch, name), "utf8");
const readText = (page: string) =>
  /<p>.*<\/p>/s.exec(read(`clone/dist/${page}`))?.[0].replaceAll(/<[^>]*>/g, "");
let log = "";

/** Builds the clone, and returns the report of each rerun and the text of the page. */
async function build(environment = "-u CI") {
  log = await inClone(`env ${environment} node node_modules/astro/bin/astro.mjs build`);
  return { reruns: log.match(/\d+ runs, \d+ good/g), text: readText("index.html") };
}

beforeAll(async () => {
  await createAstroProject(path.join(scratch, "author"), files);
  await inAuthor(`mv node_modules ..; git init --quiet; cp packed.txt laps.txt; mkdir src/posts; receipts init
    receipts add laps -- grep -c . laps.txt
    receipts add trees -- cp trees.txt trees.json
    receipts add fetched --recorded --publish src/posts/a.md -- sh -c 'echo Fetched $(cat topic.txt) >src/posts/a.md'
    receipts add plain -- sh -c 'echo Plain $(cat topic.txt) >src/posts/b.md'
    receipts add timed --normalize 'pid \\d+' -- sh -c 'echo Timed $(cat topic.txt) pid 7 >src/posts/c.md'
    receipts add close --tolerance 0.1 -- sh -c 'echo $(grep -c . laps.txt).0$(date +%N)'
    receipts add hidden --withhold stdout.txt -- sed 's/^/Hidden /' topic.txt
    receipts add late --withhold stdout.txt -- sed 's/^/Lap /' laps.txt
    receipts add kept --recorded --withhold stdout.txt -- cat topic.txt
    receipts accept laps close --publish stdout.txt
    receipts accept --publish topic.txt --publish trees.txt; commit
    git clone --quiet . ../clone; cp -a ../node_modules ../clone`);
});

test("a fresh clone builds with an input from an earlier integration, and shows an ignored download", async () => {
  expect(await build("CI=1")).toEqual({ reruns: ["9 runs, 7 good"], text: "2 laps: Fetched rain" });
});

/** Returns the text that the page of stored outputs must have. */
function formatStored(laps: number, topic: string): string {
  const [timed, close] = ["timed/src/posts/c.md", "close/stdout.txt"].map((name) =>
    read(`author/accepted/${name}`).trim(),
  );
  return `${laps}, Fetched ${topic}, ${timed}, ${close}, Hidden ${topic}`;
}

test("collections in a fresh clone load the stored outputs", () => {
  expect(readText("stored/index.html")).toBe(formatStored(2, "rain"));
});

test("a build in CI executes only runs with withheld outputs early, and reuses a valid execution", () => {
  const early = JSON.parse(read("early.json")).runs;
  const last = JSON.parse(read("clone/.receipts/artifacts/reuse.json")).runs;
  // The input of `late` does not exist yet.
  expect(Object.keys(early)).toEqual(["hidden"]);
  expect(Object.keys(last)).toHaveLength(7);
  expect(last.hidden.usage).toEqual(early.hidden.usage);
});

test("a figure selects a JSON record by name, and a table shows a JSON object in the order of its file", () => {
  const page = readFileSync(path.join(scratch, "clone/dist/trees/index.html"), "utf8");
  const text = page.replaceAll(/<(?:"[^"]*"|[^>])*>/g, " ").replaceAll(/\s+/g, " ");
  expect(text).toContain(" 310 name value elm 31 2020 -2.50 oak 9400 fir ");
  expect(text).toContain(" name value elm 31 2020 -2.5 oak 9,400 fir ");
});

test.for([
  ["310<", "310<", /^clean/],
  [">310<", ">120<", /\/sizes\/1\/bytes is 310/],
  [">9,400<", ">9,500<", /the page says 9,500/],
  [">oak</th>", ">ash</th>", /is oak; the page says ash/],
] as const)("the audit checks that page with %s replaced by %s", async ([from, to, expected]) => {
  await inClone("rm -rf ../forged; cp -r dist ../forged");
  forgePage(path.join(scratch, "forged"), "trees/index.html", from, to);
  expect(await inClone("receipts audit ../forged || true")).toMatch(expected);
});

test("a clone with an outdated input and outdated ignored posts shows the new results", async () => {
  await inClone("cp -r ../author/.receipts/artifacts/.recordings .receipts/artifacts");
  await inClone("cp packed.txt laps.txt; receipts accept");
  await inAuthor(`echo 60 >>packed.txt; cp packed.txt laps.txt; echo snow >topic.txt
    receipts accept fetched --record; receipts accept kept --record
    receipts accept laps close --publish stdout.txt; receipts accept; commit`);
  await inClone("git pull --quiet");
  expect(await build()).toEqual({
    reruns: ["9 runs, 7 good"],
    text: "3 laps: Fetched snow, Plain snow, Timed snow pid 7",
  });
});

test("collections load the new stored outputs after a pull", () => {
  expect(readText("stored/index.html")).toBe(formatStored(3, "snow"));
});

test("the build warns about a withheld output whose input was prepared too late for a collection", () => {
  expect(log.match(/\S+(?= was written only now)/g)).toEqual([
    ".receipts/artifacts/late/stdout.txt",
  ]);
});

test("the build warns about an outdated withheld output that only its author has", () => {
  expect(log.match(/\S+(?= was outdated)/g)).toEqual([".receipts/artifacts/kept/stdout.txt"]);
});

test("as in release 0.9.0, a collection does not load that outdated output", () => {
  expect(readText("kept/index.html")).toBe("[]");
});

test("the build fails if the earlier integration changes a result", async () => {
  await inClone("cp packed.txt laps.txt; echo 58 >>packed.txt");
  await expect(build()).rejects.toThrow(/9 runs, .*3 bad.*laps/s);
});
