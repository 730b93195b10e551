import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeAll, expect, test } from "vitest";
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
    receipts add fetched --recorded --publish src/posts/a.md -- sh -c 'echo Fetched $(cat topic.txt) >src/posts/a.md'
    receipts add plain -- sh -c 'echo Plain $(cat topic.txt) >src/posts/b.md'
    receipts add timed --normalize 'pid \\d+' -- sh -c 'echo Timed $(cat topic.txt) pid 7 >src/posts/c.md'
    receipts accept; commit
    git clone --quiet . ../clone; cp -a ../node_modules ../clone`);
});

test("a fresh clone builds with an input from an earlier integration, and shows an ignored download", async () => {
  expect(await build()).toEqual({ reruns: ["4 runs, 3 good"], text: "2 laps: Fetched rain" });
});

test("a clone with an outdated input and outdated ignored posts shows the new results", async () => {
  await inClone("cp packed.txt laps.txt; receipts accept");
  await inAuthor(`echo 60 >>packed.txt; cp packed.txt laps.txt; echo snow >topic.txt
    receipts accept fetched --record; receipts accept; commit`);
  await inClone("git pull --quiet");
  expect(await build()).toEqual({
    reruns: ["4 runs, 3 good"],
    text: "3 laps: Fetched snow, Plain snow, Timed snow pid 7",
  });
});

test("the build fails if the earlier integration changes a result", async () => {
  await inClone("cp packed.txt laps.txt; echo 58 >>packed.txt");
  await expect(build()).rejects.toThrow(/4 runs, .*1 bad.*laps/s);
});
