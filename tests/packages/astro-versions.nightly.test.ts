import { spawn } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import semver from "semver";
import { expect, onTestFinished, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { blockFiles, checkBlockPage } from "./block-page.ts";
import { getPackage } from "./packed.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";

// Astro comes from the registry. The other tests use the repository's version.

/** The first is the oldest version that the package allows. */
const versions = [
  { astro: "5.0.0", mdx: "4.0.0" },
  { astro: "5", mdx: "4" },
  { astro: "6", mdx: "5" },
];

const componentIndex = fs.readFileSync(inRoot("integrations/astro/components/index.ts"), "utf8");
const components = [...componentIndex.matchAll(/^import (\w+)/gm)].map(([, name]) => name);

const files = {
  ".gitignore": "dist/\nnode_modules\n.astro/\n*.tgz\n",
  "package.json": '{ "type": "module" }\n',
  "astro.config.mjs": `import mdx from "@astrojs/mdx";
import receipts from "@receipts/astro";
export default { integrations: [mdx(), receipts()] };
`,
  "trees.sh": `echo '{"elm": 31, "oak": 94}' >trees.json
echo '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>' >trees.svg
echo Counted
`,
  "receipts.config.mjs": 'export const codeBlocks = ["src/pages"];',
  ...blockFiles,
  "src/pages/cells.mdx":
    "---\nreceipt: cells\n---\n\n~~~{sh}\nn=6; echo $((n * 101))\n~~~\n\nIt is `{sh} echo $((n * 7))`.\n",
  "sum.mjs": "console.log(31 + 94);\n",
  "src/pages/index.mdx": `import { ${components.join(", ")} } from "@receipts/astro/components";

There are <Figure run="trees" row="oak" column="value" /> oaks.

<Table run="trees" />
<Chart run="trees" x="name" y="value" alt="Oaks lead." />
<Picture run="trees" alt="A tree" />
<Source run="trees" file="trees.sh" />
<Transcript run="trees" />
<Receipt run="trees" />
<Rerun run="sum" edit="sum.mjs" />
<RunIndex />
<RunPage run="trees" />
<BuildRecord />
`,
};

test.for(versions)(
  "pages with every component, a code block and a notebook build on Astro $astro, whose server follows a save",
  async ({ astro, mdx }) => {
    const project = fs.mkdtempSync(path.join(tmpdir(), "astro-versions-"));
    onTestFinished(() => fs.rmSync(project, { recursive: true, force: true }));
    const read = (name: string) => fs.readFileSync(path.join(project, name), "utf8");
    fs.mkdirSync(path.join(project, "src/pages"), { recursive: true });
    for (const [name, text] of Object.entries(files))
      fs.writeFileSync(path.join(project, name), text);
    fs.writeFileSync(path.join(project, "a.tgz"), (await getPackage("receipts")).bytes);
    fs.writeFileSync(path.join(project, "b.tgz"), (await getPackage("@receipts/astro")).bytes);
    const log = await runScript(
      project,
      `exec 2>&1 </dev/null; PATH=$PWD/node_modules/.bin:$PATH
    npm install astro@${astro} @astrojs/mdx@${mdx} ./a.tgz ./b.tgz
    git init --quiet; receipts init; receipts add trees -- sh trees.sh
    receipts add sum -- node sum.mjs; receipts accept
    astro build; receipts audit dist`,
    );
    expect(log).toMatch(/^clean/m);
    const page = read("dist/index.html");
    expect(page).toMatch(/>94<\/a> oaks\./);
    expect(page).toMatch(/>sh trees\.sh<\/kbd>\n<samp[^>]*>Counted<\/samp>/);
    expect(page).toContain('<span class="receipts-token-');
    expect(page).toMatch(/<textarea[^>]*>\nconsole\.log\(31 \+ 94\);\n<\/textarea>/);
    const [script = ""] = /_astro\/rerun-script-\w+\.js/.exec(page) ?? [];
    expect(read(`dist/${script}`)).toContain("receipts-rerun");

    expect(read("dist/cells/index.html")).toMatch(/>606<\/samp>.*It is <a[^>]*>42<\/a>\./s);

    await checkBlockPage(project, log);

    const url = await startServer(project);
    const readCells = async () => (await fetch(`${url}cells/`)).text();
    await expect.poll(readCells).toContain(">42</a>");
    const edited = files["src/pages/cells.mdx"].replace("n=6", "echo more; n=7");
    fs.writeFileSync(path.join(project, "src/pages/cells.mdx"), edited);
    await expect.poll(readCells).toContain(">49</a>");

    const { peerDependencies } = JSON.parse(read("node_modules/@receipts/astro/package.json"));
    expect(semver.minVersion(peerDependencies.astro)?.version).toBe(versions[0]?.astro);
    expect(components).not.toEqual([]);
    expect(
      components.filter((name) => !files["src/pages/index.mdx"].includes(`<${name} `)),
    ).toEqual([]);
  },
);

/** Runs `astro dev` until the test ends, and returns its URL. */
function startServer(cwd: string): Promise<string> {
  const args = ["node_modules/.bin/astro", "dev", "--port", "0"];
  const server = spawn(process.execPath, args, { cwd, env: userEnvironment });
  onTestFinished(() => void server.kill());
  let output = "";
  return new Promise((resolve, reject) => {
    for (const stream of [server.stdout, server.stderr]) {
      stream.on("data", (chunk) => {
        output += chunk;
        const [url] = /http:\/\/localhost:\d+\//.exec(output) ?? [];
        if (url !== undefined) resolve(url);
      });
    }
    server.on("close", () => reject(new Error(output)));
  });
}
