import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { newRepository } from "../git/repository.testing.ts";
import { parseMarkdown } from "../markdown/markdown-layout.ts";
import { inRoot, root } from "../project.ts";
import { write } from "../runs/discovery/project.testing.ts";

const notebook = "---\ntitle: Tea\ndate: 2026-03-04\n---\n\n```{python}\nopen('cups.csv')\n```\n";
const target = "src/posts/tea/index.mdx";

const receipts = (...args: readonly string[]) => runReceipts(root, args);
const read = (name: string) => fs.readFileSync(inRoot(name), "utf8");
const listFiles = (directory: string) =>
  fs.readdirSync(inRoot(directory), { recursive: true }).sort();

function newBlog(files: Readonly<Record<string, string>>): void {
  newRepository({
    "receipts.config.mjs": 'export const codeBlocks = ["src/posts", "notes"];',
    ...files,
  });
}

test("the manual's example gives the post and the report that it shows", async () => {
  const manual = fs.readFileSync(
    new URL("../../docs/receipts/convert.md", import.meta.url),
    "utf8",
  );
  const [before = "", , after, report] = parseMarkdown(manual).flatMap((node) =>
    node.type === "code" ? `${node.value}\n` : [],
  );
  newBlog({});
  write("../old-blog/posts/tea/index.qmd", before);
  expect(await receipts("convert", "../old-blog/posts/tea/index.qmd")).toMatchObject({
    status: 0,
    output: report,
  });
  expect(read(target)).toBe(after);
});

test.each([
  ["old/_quarto.yml", ["2-a-b.png", "a-b.png", "index.mdx"]],
  ["old/other.yml", ["a-b.png", "index.mdx"]],
])(
  "beside %s, only the visible pictures of the old site are copied, and data is listed",
  async (settings, written) => {
    const pictures =
      "![](a%20b.png) ![](<../A B.png>) ![](../../outside.png) ![](link.png) ![](cups.csv) <!-- ![](hidden.png) -->";
    const names = [
      "old/tea/a b.png",
      "old/A B.png",
      "outside.png",
      "old/tea/cups.csv",
      "old/tea/hidden.png",
    ];
    newBlog({
      [settings]: "",
      "old/tea/index.qmd": notebook + pictures,
      ...Object.fromEntries(names.map((name) => [name, name])),
    });
    fs.symlinkSync("../../outside.png", inRoot("old/tea/link.png"));
    const { output } = await receipts("convert", "old/tea/index.qmd");
    expect(listFiles("src/posts/tea")).toEqual(written);
    expect(read("src/posts/tea/a-b.png")).toBe("old/tea/a b.png");
    expect(output).toContain("index.qmd:9: the picture link.png is outside old/");
    expect(output).toContain("index.qmd:7: if the cell reads cups.csv, copy it to tea/cups.csv");
  },
);

test.each([
  ["posts", { "old/posts/_metadata.yml": "\ufeffdraft: true\r\n" }, true],
  ["posts", { "old/_quarto.yml": "metadata-files: [a.yml]", "old/a.yml": "draft: true" }, true],
  ["posts", { "old/_quarto.yml": "website: {drafts: [posts/tea.qmd]}" }, true],
  ["posts", { "old/_quarto.yml": 'project: {render: ["*.qmd", "!posts/"]}' }, true],
  ["posts", { "old/_quarto.yml": "project: {render: [about.qmd]}" }, true],
  ["posts", { "old/_quarto.yml": "project: {render: [tea.qmd]}" }, true],
  ["posts", { "old/.gitignore": "tea.qmd" }, true],
  ["_drafts", {}, true],
  ["posts", { "old/_quarto.yml": 'project: {render: ["*.qmd"]}' }, false],
])("in %s/ with %j, the new post is a draft: %s", async (directory, files, isDraft) => {
  newBlog({ [`old/${directory}/tea.qmd`]: notebook, ...files });
  await receipts("convert", `old/${directory}/tea.qmd`);
  expect(read(target).includes("\ndraft: true\n")).toBe(isDraft);
});

test.each(["old", "old/posts"])(
  "%s/_metadata.yml wins over _quarto.yml, so its hidden code stays hidden",
  async (directory) => {
    newBlog({
      "old/_quarto.yml": "execute: {echo: true}",
      [`${directory}/_metadata.yml`]: "execute: {echo: false}",
      "old/posts/tea.qmd": notebook,
    });
    await receipts("convert", "old/posts/tea.qmd");
    expect(read(target)).toContain("#| echo: false\n");
  },
);

test.each([
  ["2021-05-04-tea.qmd", "2021-05-04"],
  ["2021-5-4_tea/index.qmd", "2021-05-04"],
  ["2020-01-01/2021-05-04-tea.qmd", "2021-05-04"],
  ["2021-04-31-tea.qmd", undefined],
  ["tea-2021-05-04.qmd", undefined],
  ["2021-05-04/notes/tea.qmd", undefined],
])("the post %s, which has no date, gets the date %s", async (name, date) => {
  newBlog({ [name]: "Tea." });
  const { output } = await receipts("convert", name, "--id", "tea");
  expect(/^date: "(.*)"/m.exec(read(target))?.[1]).toBe(date);
  expect(output.includes("the post has no date")).toBe(date === undefined);
});

test.each([
  ["<i>More\n</i>", true, `${target}:6: this is invalid MDX (Expected a closing tag for \`<i>\``],
  ["<i>More\n</i>", false, undefined],
  ["$\\{a<b$ costs $3 or {4}.\n\n$$\\frac{1}{2 +}$$", true, undefined],
])(
  "for %j, with the blog's parser installed (%s), the report has the error %s",
  async (body, isInstalled, error) => {
    newBlog({ "tea.qmd": `---\ntitle: Tea\ndate: 2026-03-04\n---\n${body}` });
    if (isInstalled)
      fs.symlinkSync(`${import.meta.dirname}/../../node_modules`, inRoot("node_modules"));
    const { status, output } = await receipts("convert", "tea.qmd");
    expect(status).toBe(0);
    expect(/\S+ this is invalid MDX.*?`<i>`|invalid MDX/.exec(output)?.[0]).toBe(error);
  },
);

test.each([
  ["tea.qmd", `${target} exists`, { [target]: "" }],
  ["tea.qmd", "src/posts/tea.md exists", { "src/posts/tea.md": "" }],
  ["tea.qmd", "src/posts/tea/a.png exists", { "src/posts/tea/a.png": "other" }],
  ["tea.qmd", "tea exists", { "tea/cups.csv": "" }],
  [
    "tea.qmd",
    "another run or post has the ID tea",
    { "notes/a.mdx": notebook.replace("title: Tea", "receipt: tea") },
  ],
  ["tea.qmd", "_metadata.yml is invalid", { "_metadata.yml": "draft: [" }],
  ["tea.qmd", "no directory for posts", { "receipts.config.mjs": "" }],
  ["tea.qmd --id ../a", 'invalid ID "../a"', {}],
  ["tea.qmd --id public", "cannot be in public/", {}],
  ["お茶.qmd", "gives no ID", { "お茶.qmd": "" }],
  ["a.png", "Name a .qmd or .ipynb file", {}],
  ["missing.qmd", "missing.qmd cannot be read: no such file", {}],
])("convert %s fails with %j, and writes nothing", async (line, message, files) => {
  newBlog({ "tea.qmd": `${notebook}![](a.png)`, "a.png": "a", ...files });
  const before = listFiles(".");
  expect(await receipts("convert", ...line.split(" "))).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
  expect(listFiles(".")).toEqual(before);
});

test("a file above the size limit is refused by a process with a small heap and limited CPU time", () => {
  newBlog({ "tea.ipynb": "" });
  fs.truncateSync(inRoot("tea.ipynb"), 50_000_001);
  const args = [
    "--max-old-space-size=48",
    `${import.meta.dirname}/../receipts.mjs`,
    "convert",
    "tea.ipynb",
  ];
  const limited = ["-c", 'ulimit -t 30; exec "$0" "$@"', process.execPath, ...args];
  expect(spawnSync("sh", limited, { cwd: root, encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("larger than 50000000 bytes"),
  });
});

test("with --id, the report lists a cell that accept will refuse, at its line in the new post", async () => {
  newBlog({ "tea.qmd": notebook.replace("')", "')\n#| echo: false") });
  const { status, output } = await receipts("convert", "tea.qmd", "--id", "drinks/tea");
  expect(status).toBe(0);
  expect(output).toContain("src/posts/drinks/tea/index.mdx:7: an option follows the cell's code");
  expect(read("src/posts/drinks/tea/index.mdx")).toContain("receipt: drinks/tea\n");
});

test("accept points to convert until a source has a post, except for ignored files, checkpoints and inputs", async () => {
  newBlog({
    ".gitignore": "ignored.qmd",
    "src/posts/tea/index.qmd": "![](Cup.png) ![](pot.png)",
    "src/posts/tea/Cup.png": "a",
    "src/posts/tea/pot.png": "b",
    "notes/My Cups.ipynb": "",
    "notes/ignored.qmd": "",
    "notes/input.qmd": "",
    "notes/.ipynb_checkpoints/a-checkpoint.ipynb": "",
    "elsewhere.qmd": "",
  });
  await receipts("add", "input", "--reads", "notes/input.qmd", "--", "cat", "notes/input.qmd");
  const listNamed = async () => {
    const { status, output } = await receipts("accept");
    expect(status).toBe(0);
    return output.match(/(?<=move it away.*receipts convert ).*/g);
  };
  expect(await listNamed()).toEqual(["'notes/My Cups.ipynb'", "src/posts/tea/index.qmd"]);
  await receipts("convert", "src/posts/tea/index.qmd");
  expect(await listNamed()).toEqual(["'notes/My Cups.ipynb'"]);
});

test("the refusal of a Quarto option points to convert", async () => {
  newBlog({ [target]: "---\nreceipt: tea\n---\n\n```{python}\n#| fig-width: 4\n1\n```\n" });
  expect((await receipts("accept")).stderr).toMatch(
    /unknown option fig-width.*receipts convert FILE/,
  );
});
