import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createAstroProject } from "./astro-project.ts";

const imports = 'import { Chart, Source, Table, Transcript } from "@receipts/astro/components";\n';

const files = {
  "sorts.mjs": `import fs from "node:fs";
/* Counts the steps
   of <two> sorts. */
const results = ["heap", "merge"].flatMap((name, index) =>
  [1, 2, 4, 8].map((size) => ({ name, size, steps: size * (3.25 - index) })),
);
fs.writeFileSync("sorts.json", JSON.stringify({ results }));
for (const { name, size, steps } of results) console.log(name, size, steps);
console.log("see sorts.mjs:4, not other.mjs:1");
fs.writeFileSync("notes.csv", "name,size\\nheap,1,surplus\\n");
`,
  "days.txt":
    "day,place,rides\n2024-01-01,Central station north,12000\n2024-02-01,Harbour,-3100\n2024-03-15,University library,45000\n",
  "private.txt": "a private line\n",
  "src/pages/marked.md": `<!-- receipts sorts sorts.mjs --><!-- /receipts -->

<!-- receipts sorts sorts.json /results as table name, steps=Steps --><!-- /receipts -->
`,
  "src/pages/index.mdx": `${imports}
<Source run="sorts" file="sorts.mjs" lines="3-7" />
<Transcript run="sorts" lines="1-2" />
<Table run="sorts" at="/results" columns={{ name: "Sort", steps: "Steps" }} rows={3} />
<Chart run="sorts" at="/results" type="line" x="size" y="steps" series="name" xScale="log" alt="Merge sort takes fewer steps." />
<Chart run="sorts" at="/results" x="size" y="steps" series="name" alt="The same as bars." />
<Chart run="days" x="place" y="rides" alt="Rides by place." />
<Chart run="days" type="point" x="day" y="rides" columns={{ rides: "Rides" }} alt="Rides by day." />
`,
};

const project = fs.mkdtempSync(path.join(tmpdir(), "post-components-"));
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

beforeAll(async () => {
  await createAstroProject(project, files);
  const { status, stdout } = run(`git init -q; echo private.txt >>.gitignore; receipts init
    receipts add sorts -- node sorts.mjs
    receipts add days --recorded -- sh -c 'cat days.txt >days.csv; cat private.txt >/dev/null'
    receipts accept --publish sorts.mjs --publish days.txt --publish days.csv; ${build}; cp -r dist built`);
  expect(status, stdout).toBe(0);
});

afterAll(() => fs.rmSync(project, { recursive: true, force: true }));

test("a post shows a listing, a transcript, a table from JSON and charts without a script", () => {
  const page = read("built/index.html");
  expect(page).toMatch(/<span class="receipts-token-comment"> *of &lt;two&gt; sorts/);
  expect(page).toMatch(/>node sorts.mjs<\/kbd>\n<samp[^>]*>heap 1 3.25\nheap 2 6.5<\/samp>/);
  expect(page).toContain(">6.50</td>");
  expect(page.match(/<svg /g)).toHaveLength(8);
  expect(page.match(/class="receipts-recorded"/g)).toHaveLength(2);
  expect(page).not.toMatch(/<script| style=/);
});

test("each name in a chart's legend has the color of its series", () => {
  const [, chart = ""] = read("built/index.html").split(
    '<ul class="receipts-legend" data-type="bar">',
  );
  const legendAndDrawing = chart.slice(0, chart.indexOf("</svg>"));
  const styles = fs.readFileSync("integrations/astro/styles/charts.css", "utf8");
  const colorRules = styles.matchAll(/legend > :nth-child\((\d)\)[^}]*color: ([^;]+)/g);
  const colors = new Map(colorRules.map(([, position, color]) => [Number(position), color]));
  const names = [...legendAndDrawing.matchAll(/<li>(\w+)</g)].map(([, name]) => name);
  const bars = legendAndDrawing.match(/<rect[^>]*>/g) ?? [];
  const getTallestBar = (name: string) => {
    const color = colors.get(names.indexOf(name) + 1);
    const ownBars = bars.filter((bar) => bar.includes(` fill="${color}"`));
    return Math.max(...ownBars.map((bar) => Number(/ height="([\d.]+)"/.exec(bar)?.[1])));
  };
  // At size 8, heap takes 26 steps and merge takes 18.
  expect(getTallestBar("heap") / getTallestBar("merge")).toBeCloseTo(26 / 18, 1);
});

test("a run's page shows a CSV file as text if a row is longer than the header", () => {
  const page = read("built/receipts/runs/sorts/index.html");
  expect(page).toContain("heap,1,surplus");
  expect(page).not.toContain('<th scope="row"');
});

test("the audit compares every component and marker of the post", () => {
  const { status, stdout } = run("receipts audit built");
  expect(status, stdout).toBe(0);
  expect(stdout).toContain("11 figures compared");
});

test.for([
  ["index.html", "of &lt;two", "of &lt;ten", "line 3 of sorts sorts.mjs"],
  ["index.html", ">node sorts.mjs<", ">node other.mjs<", "line 1 of sorts command"],
  ["index.html", "heap 2 6.5<", "heap 2 6.4<", "line 2 of sorts stdout.txt"],
  ["index.html", ">18.00<", ">17.00<", "is 18.00; the page says 17.00"],
  ["marked/index.html", ">18.00<", ">17.00<", "is 18.00; the page says 17.00"],
  ["marked/index.html", "(3.25 - index)", "(3.75 - index)", '(3.25 - index) })),"; the page'],
] as const)("the audit of %s reports %s changed to %s", ([page, before, after, message]) => {
  run("rm -rf forged; cp -r built forged");
  write(`forged/${page}`, read(`built/${page}`).replace(before, after));
  expect(run("receipts audit forged").stdout).toContain(message);
});

test("neither a marker nor Source shows a withheld input", () => {
  write("notes.md", "<!-- receipts days private.txt --><!-- /receipts -->\n");
  expect(run("receipts accept").stdout).toContain("the input private.txt is withheld");
  expect(read("notes.md")).not.toContain("a private line");
  write("notes.md", "");
  write("src/pages/index.mdx", `${imports}\n<Source run="days" file="private.txt" />\n`);
  const { status, stdout } = run(build);
  expect(stdout).toContain("private.txt is withheld, so no page can show it");
  expect(status).not.toBe(0);
});

test("a site with its own build gets linked transcripts and grouped figures, which the audit compares", () => {
  const options = { componentsOnly: true, path: "", inputPages: "inputs", figureKind: "number" };
  const config = read("astro.config.mjs");
  write("astro.config.mjs", config.replace("receipts()", `receipts(${JSON.stringify(options)})`));
  write(
    "src/pages/index.mdx",
    `${imports.replace("Chart", "BuildRecord, Figure")}
<Transcript run="sorts" lines="9" />

It had <Figure run="days" at="/0/rides" /> rides.

<BuildRecord />
`,
  );
  const { status, stdout } = run(`rm -r dist; ${build}`);
  write("astro.config.mjs", config);
  expect(status, stdout).toBe(0);
  const page = read("dist/index.html");
  expect(page).toContain('see <a href="/inputs/sorts.mjs/#L4">sorts.mjs:4</a>, not other.mjs:1<');
  expect(page).toMatch(/receipts-recorded-figure"[^>]*>12,000<\/a> rides\.<\/p>/);
  expect(page).toContain('data-url="/execution.json"');
  expect(fs.readdirSync(path.join(project, "dist")).sort()).toEqual([
    "_astro",
    "index.html",
    "marked",
  ]);

  const audit = (html: string) => {
    write("dist/index.html", html);
    return run("rm -rf own; cp -r dist own; receipts publish own; receipts audit own");
  };
  const unchanged = audit(page);
  expect(unchanged.status, unchanged.stdout).toBe(0);
  expect(audit(page.replace(">sorts.mjs:4<", ">sorts.mjs:5<")).stdout).toContain("line 9 of sorts");
  expect(audit(page.replace('#L4"', '#L4" hidden')).stdout).toContain("contains other markup");
});
