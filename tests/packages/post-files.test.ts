import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { createAstroProject } from "./astro-project.ts";
import { createRefusalPage, findRefusal } from "./refusal-page.ts";

const imports =
  'import { Chart, Figure, Source, Table, Transcript } from "@receipts/astro/components";\n';

const refusals = [
  [["Table", { run: "hidden", file: "private.csv" }], "private.csv is withheld"],
  [["Source", { run: "hidden", file: "stdout" }], "stdout.txt is withheld"],
  [["Rerun", { run: "work" }], "it is recorded"],
] as const;

const files = {
  "work.sh": `# #region copy
cp towns.csv copy.csv
# #endregion
printf 'size,heap,merge\\n1,0.118,0.207\\n2,NA,0.331\\n'
echo 'line 4: unknown name' >&2
echo 'create table harbours;' >schema.sql
printf 'screen\\tsold\\n"27 wide\\t4\\n' >screens.tsv
cp prices.csv menu.csv
seq 60000 >long.csv
`,
  "towns.csv": "Towns;\nOrt;Einwohner\nAlbach;12.400\nBornau;950\n",
  "prices.csv": "Preis,EUR;Artikel\n12,50;Brot\n3,20;Milch\n",
  "private.csv": "a\nconfidential\n",
  "src/pages/refusals.astro": createRefusalPage(refusals.map(([refusal]) => refusal)),
  "src/pages/index.mdx": `${imports}
It took <Figure run="work" file="stdout" row={{ size: 1, merge: 0.207 }} column="heap" format={{ scale: 3 }} /> ms.

There are <Figure run="work" file="copy.csv" kind="count" headerLine={2} /> towns,
not <Figure run="work" file="copy.csv" kind="count" />.

Albach has <Figure run="work" file="towns.csv" at="/0/Einwohner" headerLine={2} decimalMark="," kind="number" />,
or {/* receipts work towns.csv /0/Einwohner with headerLine=2 decimalMark=, */}{/* /receipts */}.

We sell <Figure run="work" file="menu.csv" at="/0/Artikel" separator=";" />
and {/* receipts work menu.csv /1/Artikel with separator=; */}{/* /receipts */}.

It said <Figure run="work" file="stderr" at="/0" />.

<Table run="work" file="towns.csv" headerLine={2} decimalMark="," />
<Chart run="work" file="towns.csv" headerLine={2} x="Ort" y="Einwohner" alt="Towns." />
<Chart run="work" file="stdout" type="line" x="size" y={["heap", "merge"]} format={{ heap: { scale: 3 }, merge: { scale: 3 } }} alt="Times." />
<Source run="work" file="work.sh" region="copy" lang="plaintext" />
<Table run="work" file="stdout" format={{ maximumFractionDigits: 2 }} />
<Source run="work" file="schema.sql" />
<Transcript run="work" />
<Table run="work" file="menu.csv" separator=";" />
<Table run="work" file="prices.csv" />
<Table run="work" file="prices.csv" rows={1} />
`,
};

const project = fs.mkdtempSync(path.join(tmpdir(), "post-files-"));
const read = (name: string) => fs.readFileSync(path.join(project, name), "utf8");
const write = (name: string, text: string) => fs.writeFileSync(path.join(project, name), text);

function run(script: string) {
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, HOME, NODE_COMPILE_CACHE, ASTRO_TELEMETRY_DISABLED: "1" };
  const receipts = 'receipts() { node node_modules/receipts/bin/receipts.mjs "$@"; }';
  const command = ["-ec", `exec 2>&1; ${receipts}\n${script}`];
  return spawnSync("/bin/sh", command, { cwd: project, env, encoding: "utf8" });
}

const build = "node node_modules/astro/bin/astro.mjs build";

let log = "";

beforeAll(async () => {
  await createAstroProject(project, files);
  const { status, stdout } = run(`git init -q; echo private.csv >>.gitignore; receipts init
    receipts add work --recorded --stderr --publish work.sh --publish towns.csv --publish prices.csv -- sh work.sh
    receipts add hidden --recorded -- wc -l private.csv
    receipts accept hidden --withhold stdout.txt
    receipts accept; ${build}; cp -r dist built; cp -r dist forged; receipts audit built`);
  expect(status, stdout).toBe(0);
  log = stdout;
});

afterAll(() => fs.rmSync(project, { recursive: true, force: true }));

test("a post marks a recorded figure, and shows only the lines of a region and columns as series", () => {
  const page = read("built/index.html");
  expect(page).toMatch(
    /receipts-recorded-figure" data-recorded="recorded"[^>]*>118<\/a> ms\.<\/p>/,
  );
  expect(page).toContain(">cp towns.csv copy.csv</code>");
  expect(page).toContain("<li>heap</li><li>merge</li>");
});

test("the build warns about a title and separators once, and only where they are not declared", () => {
  expect(log.match(/<\w+ .*: warning: .*/g)?.sort()).toEqual([
    expect.stringMatching(/^<Chart.*may mean 12400/),
    expect.stringMatching(/^<Figure.*may be a title/),
    expect.stringMatching(/^<Table.*prices.csv: the separator is ambiguous/),
  ]);
});

test("the build fails if receipts is of another release", () => {
  const packageFile = "node_modules/receipts/package.json";
  const original = read(packageFile);
  onTestFinished(() => write(packageFile, original));
  write(packageFile, JSON.stringify({ ...JSON.parse(original), version: "0.9.7" }));
  const { status, stdout } = run(build);
  expect(stdout).toMatch(/but receipts is release 0\.9\.7.*receipts-astro\.tgz/);
  expect(status).toBe(1);
});

test("a run's page shows a malformed table as text, and links to a long one", () => {
  const page = read("built/receipts/runs/work/index.html");
  expect(page).toContain(" wide\t4");
  expect(page).toMatch(/<p><a href="[^"]*long.csv">/);
});

test.for([
  ["a scaled figure", ">118</a>", ">1180</a>", "is 0.118 (118); the page says 1180"],
  ["a count with headerLine", ">2</a>", ">3</a>", "copy.csv is 2; the page says 3"],
  ["a figure with decimalMark", ">12,400<", ">12.400<", "(12,400); the page says 12.400"],
  ["a marker with declarations", "-->12400<", "-->12.400<", "is 12400; the page says 12.400"],
  ["a figure with separator", ">Brot</a>", ">Zopf</a>", "is Brot; the page says Zopf"],
  ["a figure from standard error", "name</a>", "type</a>", "work stderr.txt /0 is"],
  ["a table of an input", ">12400</td>", ">12.4</td>", "is 12400; the page says 12.4"],
  ["a chart's second y column", ">331</td>", ">133</td>", "stdout.txt /1/merge is 0.331"],
  ["a table with one format", ">0.21</td>", ">0.2</td>", "is 0.207 (0.21); the page says 0.2"],
  ["a region", ">cp towns", ">mv towns", "line 2 of work work.sh"],
  ["a listing of an output", "harbours", "ports", "line 1 of work schema.sql"],
  ["a transcript's standard error", "name</samp>", "type</samp>", "line 1 of work stderr.txt"],
] as const)("the audit reports a forged value in %s", ([, before, after, message]) => {
  write("forged/index.html", read("built/index.html").replace(before, after));
  const { status, stdout } = run("receipts audit forged");
  expect(stdout).toContain(message);
  expect(status).toBe(1);
});

test.for(refusals)("the build refuses %j, because %s", ([refusal, message]) => {
  expect(findRefusal(log, refusal)).toContain(message);
});

test("a site on which no page renders Rerun has nothing of it", () => {
  expect(fs.globSync("built/**/rerun-*", { cwd: project })).toEqual([]);
  expect(run("grep -rl receipts-rerun built")).toMatchObject({ status: 1, stdout: "" });
});
