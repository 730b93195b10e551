import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import type { WorkflowStep } from "../../scripts/workflow/workflow-file.ts";
import { createAstroProject } from "./astro-project.ts";
import { runScript } from "./pages-runner.ts";

// Deploys a fresh clone of a site whose pages are written by runs.

/** The output of each run that copies `sum.md`. */
const outputs = {
  route: "src/pages/sum.md",
  post: "src/posts/sum.md",
  mdx: "src/posts/more.mdx",
  copied: "public/sum.html",
  draft: "src/posts/draft.md",
  hidden: "src/pages/_sum.md",
};

const downloads = ["src/pages/fetched.md", "src/posts/fetched.md", "public/fetched.txt"];

const files = {
  ".gitignore":
    ".receipts/\ndist/\nnode_modules\n.astro/\n*.tgz\n/src/*/fetched.*\n/public/*.txt\n",
  "package.json": JSON.stringify({ type: "module", scripts: { build: "astro build" } }),
  "sum.md": "The sum is 5.\n",
  "src/content.config.js": `import { defineCollection } from "astro:content";
import { glob } from "astro/loaders";
export const collections = { posts: defineCollection({ loader: glob({ base: "src/posts", pattern: "*.{md,mdx}" }) }) };
`,
  "src/pages/posts/[id].astro": `---
import { getCollection, render } from "astro:content";
export async function getStaticPaths() {
  const posts = await getCollection("posts", ({ id }) => id !== "draft");
  return posts.map((post) => ({ params: { id: post.id }, props: { post } }));
}
const { Content } = await render(Astro.props.post);
---
<Content />
`,
};

const scratch = fs.mkdtempSync(path.join(tmpdir(), "generated-posts-"));
const [project, clone] = [path.join(scratch, "project"), path.join(scratch, "clone")];
const read = (name: string) => fs.readFileSync(path.join(clone, name), "utf8");

/** Runs the steps of the Pages workflow that can execute runs. */
function deploy(): Promise<string> {
  const { env, steps } = parse(read(".github/workflows/receipts-pages.yml")).jobs.build;
  const commands = steps
    .map(({ run = "" }: WorkflowStep) => run)
    .filter((run: string) => /receipts (?:rerun|publish)|run build/.test(run));
  const variables = { ...env, ORIGIN: "https://owner.invalid", BASE_PATH: "/site" };
  return runScript(clone, `exec 2>&1\n${commands.join("\n")}`, variables);
}

let log = "";

beforeAll(async () => {
  await createAstroProject(project, files);
  const additions = Object.entries(outputs).map(
    ([id, file]) => `receipts add ${id} -- cp sum.md ${file}`,
  );
  const published = downloads.map((file) => `--publish ${file}`).join(" ");
  await runScript(
    project,
    `PATH=$PWD/node_modules/.bin:$PATH; ln -s ../astro/bin/astro.mjs node_modules/.bin/astro
    git init --quiet; mkdir public src/posts; receipts init --site
    ${additions.join("\n")}
    receipts add download --recorded --network --reads sum.md ${published} -- sh -c 'echo Fetched | tee ${downloads.join(" ")}'
    receipts accept
    git add --all; git -c user.name=Test -c user.email=test@example.org commit --quiet --message Site
    git clone --quiet . ../clone; mv node_modules ../clone`.replaceAll(
      /^ *receipts add.*/gm,
      "$& </dev/null",
    ),
  );
  expect(downloads.filter((name) => fs.existsSync(path.join(clone, name)))).toEqual([]);
  log = await deploy();
});

afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

test("the Pages workflow of an Astro site executes the runs once", () => {
  expect(log.match(/\d+ runs, .*/g)).toEqual(["7 runs, 6 good, 1 recorded"]);
});

test.for(["fetched/index.html", "posts/fetched/index.html", "fetched.txt"])(
  "an ignored download reaches %s in a fresh clone",
  (name) => {
    expect(read(`dist/${name}`)).toContain("Fetched");
  },
);

test("a run counts as shown only if its output became a page", () => {
  for (const name of ["sum/index.html", "posts/sum/index.html", "posts/more/index.html"])
    expect(read(`dist/${name}`)).toContain("The sum is 5.");
  const unshown = /No page shows the runs (.*?), but/.exec(log)?.[1]?.split(", ");
  expect(unshown?.sort()).toEqual(["draft", "hidden"]);
});

test("the deploy of a changed result fails before it writes a site", async () => {
  await runScript(clone, "rm -r dist; echo 'The sum is 6.' > sum.md");
  const error = await deploy().then(String, String);
  expect(error).toMatch(/Command failed.*The sum is 6/s);
  expect(error).not.toMatch(/Stack trace:|Location:/);
  expect(fs.existsSync(path.join(clone, "dist"))).toBe(false);
});
