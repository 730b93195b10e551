import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { openBrowser } from "../site/support/browser.ts";
import { serveSite } from "../site/support/static-server.ts";
import { forgeFile } from "../support/forge-site.ts";
import { createAstroProject } from "./astro-project.ts";
import { blockFiles, checkBlockPage } from "./block-page.ts";
import { parseCodeBlocks } from "./code-blocks.ts";
import { runScript } from "./pages-runner.ts";

// Builds the examples of docs/receipts/notebooks.md and postgresql.md with the packed packages, and Debian's pandas and matplotlib.

const examples = parseCodeBlocks(fs.readFileSync(inRoot("docs/receipts/notebooks.md"), "utf8"));
const findExample = (text: string) => examples.find((it) => it.text.includes(text))?.text ?? "";

// Only the starter has formulas.
const birds = `${findExample("title: Penguins").replace("$\\bar{m}$ ", "")}
import { Chart } from "@receipts/astro/components";

${findExample("error: true")}
${findExample("<Chart")}
~~~{python}
#| code-fold: true
#| code-summary: <b>Count</b> the rows
folded = len(df)
~~~
`;

const sums = `---
receipt: sums
---
import { Rerun } from "@receipts/astro/components";

~~~{js}
//| include: false
//| code-fold: true
const hiddenRows = 6;
console.log("Unseen");
~~~

~~~{js}
//| code-fold: show
//| fig-alt: A total.
const total = hiddenRows * 7;
console.log("<b>Total</b>", total);
~~~

Twice that is
\`{js} total * 2\`
in all.

> ~~~{js}
> //| echo: false
> //| code-fold: true
> console.log(total + 1);
> ~~~

<Rerun run="sums" edit="post.cells.mjs" />
`;

const ferryExamples = parseCodeBlocks(
  fs.readFileSync(inRoot("docs/receipts/postgresql.md"), "utf8"),
);
const ferries = [
  ...ferryExamples.filter(({ language }) => language === "mdx").map(({ text }) => text),
  'import { Chart } from "@receipts/astro/components";\n',
].join("\n");

const quartoPost = `Boxes hold {20, 40} bags.^[Of <3 g.] <!-- Unseen -->

::: {.callout-note}
~~~{python}
#| fig-width: 4
%matplotlib inline
3 * 366
~~~
:::
`;

const project = fs.mkdtempSync(path.join(tmpdir(), "notebooks-"));
const site = path.join(project, "dist");
const read = (name: string) => fs.readFileSync(path.join(site, name, "index.html"), "utf8");
const run = (script: string) =>
  runScript(project, `exec 2>&1 </dev/null; PATH=$PWD/node_modules/.bin:$PWD/bin:$PATH; ${script}`);

let buildLog = "";
beforeAll(async () => {
  await createAstroProject(project, {
    "receipts.config.mjs": 'export const codeBlocks = ["src/pages"];',
    "birds/birds.csv": findExample("species,flipper"),
    "public/404.html": "Not found",
    "src/pages/birds.mdx": birds,
    "src/pages/sums.mdx": sums,
    "src/pages/ferries.mdx": ferries,
    "ferries/trips.csv": ferryExamples[0]?.text ?? "",
    "tea.qmd": quartoPost,
    ...blockFiles,
  });
  buildLog = await run(`mkdir bin; ln -s /usr/bin/python3 bin/; echo bin >>.gitignore
    git init --quiet; receipts init; receipts convert tea.qmd; receipts accept; astro build`);
});
afterAll(() => fs.rmSync(project, { recursive: true, force: true }));

test("the manual's notebook shows its table, plot, value, error and chart in order", () => {
  const page = read("birds");
  expect(page).toMatch(
    /groupby.*<td[^>]*>5100\.0<\/td>.*<img[^>]*alt="Mass rises.*>4,300<\/a> g\..*Gentoos are heaviest/s,
  );
  expect(page.replaceAll("&#39;", "'")).toContain(`>${findExample("ValueError").trim()}</samp>`);
  expect(page).not.toMatch(/scatter|Axes|\[\[(?:cell|value|file|end)|#\|/);
});

test("the manual's psql cells show their table, value, chart and second client", () => {
  expect(read("ferries")).toMatch(
    /North \| +17.*>3<\/a> trips.*South has the most.*DELETE 3\n.* 3\n/s,
  );
  expect(read("ferries")).not.toMatch(/CREATE TABLE|--\|/);
});

test("the build warns about fig-alt only on the cell that shows no picture", () => {
  expect(buildLog.match(/\w+\.mdx:\d+(?=.*has fig-alt)/g)).toEqual(["sums.mdx:13"]);
});

test("a converted Quarto post is accepted and built without an edit", () => {
  expect(read("tea")).toMatch(/\{20, 40\} bags.*<blockquote.*>1098<.*Of &lt;3 g/s);
  expect(read("tea")).not.toContain("Unseen");
});

test("a page shows its code blocks except a hidden one, and an audit checks their code", () =>
  checkBlockPage(project, buildLog));

test("a page hides and folds what the options say, names its output once, and reruns without announcements", async () => {
  const [browser, server] = [await openBrowser(), await serveSite(site, "/")];
  onTestFinished(async () => void (await Promise.all([browser.close(), server.close()])));
  const page = await browser.newPage();
  await page.goto(`${server.origin}/sums/`);
  const listText = (selector: string) => page.locator(selector).allTextContents();
  expect(await listText(".receipts-cell samp")).toEqual(["<b>Total</b> 42", "43"]);
  expect(await listText(".receipts-cell pre > code")).toEqual([
    expect.stringMatching(/^const total/),
  ]);
  expect(await listText(".receipts-cell summary")).toEqual(["Code"]);
  expect(await page.isVisible(".receipts-cell pre > code")).toBe(true);
  expect(await listText(".receipts-cell figcaption a")).toEqual(["stdout.txt"]);
  expect(await page.textContent("p")).toMatch(/^Twice that is\s\u206084\sin all\.$/);

  const script = await page.inputValue("textarea");
  expect(script).not.toContain("[[");
  for (const [text, state, output] of [
    [script, "same", "Unseen\n<b>Total</b> 42\n84\n43\n"],
    [script.replace("6", "1"), "edited", "Unseen\n<b>Total</b> 7\n14\n8\n"],
  ] as const) {
    await page.fill("textarea", text);
    await page.getByRole("button", { name: "Run in your browser" }).click();
    await page.waitForSelector(`receipts-rerun[data-state=${state}]`);
    expect(await page.textContent(".receipts-outputs pre")).toBe(output);
  }

  const plain = await browser.newPage({ javaScriptEnabled: false });
  await plain.goto(`${server.origin}/birds/`);
  const folded = plain.locator(".receipts-cell details code");
  expect(await folded.isVisible()).toBe(false);
  await plain.getByText("<b>Count</b> the rows").press("Enter");
  expect(await folded.isVisible()).toBe(true);
});

test("an audit checks a notebook's code, output, table and value", async () => {
  const audit = () => run("receipts audit dist || true");
  expect(await audit()).toMatch(/^clean/m);
  const changes = [
    ["birds.csv", "bards.csv"],
    ["folded", "forged"],
    [">ValueError", ">IndexError"],
    [">5100.0<", ">5200.0<"],
    [">4,300<", ">4,400<"],
  ] as const;
  for (const name of ["birds/index.html", "receipts/execution.json"]) {
    const before = fs.readFileSync(path.join(site, name));
    onTestFinished(() => fs.writeFileSync(path.join(site, name), before));
  }
  for (const [from, to] of changes)
    forgeFile(site, ["number", "birds/index.html", from, to], "receipts");
  const report = await audit();
  for (const [, to] of changes) expect(report).toContain(to.replaceAll(/[<>]/g, ""));
});
