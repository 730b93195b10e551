import { once } from "node:events";
import { readdirSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { decodeManifest, encodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, onTestFinished, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { commit, git, newRepository } from "../git/repository.testing.ts";
import { readCodeBlocks } from "../index.ts";
import { rerunForPreview } from "../preview.ts";
import { manifestPath, root } from "../project.ts";
import { listNames, read, runNamed, write } from "../runs/discovery/project.testing.ts";

const post = "posts/a.mdx";
const driver = "birds/run_cells.py";
const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };

/** Returns a post whose first cell starts in line 4. A cell of one line takes three. */
const notebook = (language: string, ...cells: string[]) =>
  `---\nreceipt: birds\n---\n${cells.map((code) => (code.startsWith("`") ? `${code}\n` : `~~~{${language}}\n${code}\n~~~\n`)).join("")}`;
const newBlog = (text: string, files = {}) => newRepository({ ...config, [post]: text, ...files });
const listIds = () => decodeManifest(read(manifestPath)).runs.map(({ id }) => id);

/** Runs a command, checks its exit code and that it advises no flag of `add`, and returns its output. */
async function receipts(command: string, expected = 0): Promise<string> {
  const { status, output } = await runReceipts(root, command.split(" "));
  expect(status, output).toBe(expected);
  if (!read(post).includes("receipt="))
    expect(output).not.toMatch(
      /--(?:exit|env|reads|writes|stderr|recorded|network|normalize)|block/,
    );
  return output;
}

test.for([
  ["python", "a = 1", "{}['k']", /a\.mdx:7: .*cell failed.*a\.mdx:8.*KeyError.*"#\| error: true"/s],
  ["python", "a = 1", "import absent", /a\.mdx:7: .*Install that library/s],
  ["python", "a = 1", "%time 1", /a\.mdx:7: .*Delete the lines that start with "%"/s],
  ["python", "a = 1", "`{python} b`", /a\.mdx:7: .*NameError.*Fix its code/s],
  ["js", "1", "null.a", /a\.mdx:7: .*a\.mdx:8.*TypeError.*"\/\/\| error: true"/s],
  ["js", "let a", "let a", /a\.mdx:8: .*give this a new name/s],
  ["js", "1", "process.exit(0)", /a\.mdx:7: .*the rest never ran/],
  ["sh", "echo fine", "cat absent.txt", /a\.mdx:7: .*cell failed:\ncat: absent\.txt/],
  ["sh", "echo fine", "`{sh} seq 2`", /a\.mdx:7: .*more than one line/],
  ["sh", "echo fine", "echo '[[cell 1]]'", /a\.mdx:7: .*out of place/],
  ["js", "let n = Math.random()", "`{js} n`", /a\.mdx:7: .*the inline value differs:\n +- 0/],
  ["sh", "echo fine", ': >"$(date +%N)"', /a file whose name varies/],
  [
    "sh",
    "echo fine",
    "date +%N",
    /a\.mdx:7: .* accepted: the cell's output differs.*birds recorded/s,
  ],
] as const)("a new %s notebook with %j and %j is refused", async ([name, first, second, error]) => {
  newBlog(notebook(name, first, second));
  expect(await receipts("accept", 1)).toMatch(error);
  expect(listIds()).toEqual([]);
});

test("a varying picture is reported first, at its cell and without its lines", async () => {
  const draw = (shape: string) =>
    `echo "<svg>${shape}</svg>" >cell-output-1.svg; echo "[[file cell-output-1.svg]]"`;
  const expectRefusal = async () => {
    write(post, notebook("sh", "echo 1", draw("$(date +%N)")));
    const output = await receipts("accept", 1);
    expect(/a\.mdx:\d+: .*/.exec(output)?.[0]).toMatch(/^a\.mdx:7: .*output.* differs/);
    expect(output).not.toContain("<svg");
  };
  newBlog("");
  await expectRefusal();
  write(post, notebook("sh", "echo 1", draw("")));
  await receipts("accept");
  await expectRefusal();
});

test("an edit that fails, exits or varies is refused at its cell, and changes no result", async () => {
  newBlog(notebook("sh", "echo 1", "echo 2"));
  await receipts("accept");
  commit();
  for (const [code, error] of [
    ["cat absent.txt", /a\.mdx:7: the cell failed:\n *cat: absent\.txt/],
    ["exit 0", /a\.mdx:7: the notebook ended in this cell/],
    ["date +%N", /a\.mdx:7: the cell's output (?:varies|differs)/],
  ] as const) {
    write(post, notebook("sh", "echo 1", code, "echo 3"));
    expect(await receipts("accept", 1)).toMatch(error);
    expect((await rerunForPreview({ reuse: true })).outdated.has("birds")).toBe(
      code !== "date +%N",
    );
  }
  expect(git("diff", manifestPath, "accepted")).toBe("");
});

test.for(["1", "0"])(
  "shell cells share their state and streams, and keep only data, with RECEIPTS_TRACE=%s",
  async (RECEIPTS_TRACE) => {
    const cells = ["mkdir demo; cd demo; n=2; echo a >a.csv", "echo 1; echo $n >&2; echo 3"];
    newRepository({ ...config, [post]: notebook("sh", ...cells) }, { RECEIPTS_TRACE });
    await receipts("accept");
    const more = [
      "#| error: true\ncd ..; echo a >kept.csv; : >new.db; false",
      "`{sh} echo 4 >&2; echo 5`",
    ];
    write(post, notebook("sh", ...cells, ...more));
    await receipts("accept");
    expect(read("accepted/birds/stdout.txt")).toMatch(
      /\n1\n2\n3\n.*\[exit status 1\].*3?\]\]\n5\n/s,
    );
    expect(listNames(runNamed("birds").products)).toEqual(["kept.csv"]);
    expect(runNamed("birds").temporary).toEqual(["birds/demo", "birds/new.db"]);
    await receipts("rerun");
  },
);

test("a cell's files follow its edits, and remove deletes the script and the driver", async () => {
  const formula = "class F:\n    def _repr_latex_(self): return '$x$'\n";
  newBlog(notebook("python", `${formula}display(F(), F())`));
  await receipts("accept");
  write(post, notebook("python", `${formula}F()`));
  await receipts("accept");
  expect(readdirSync("accepted/birds")).toEqual(["cell-output-1.tex", "stdout.txt"]);
  commit();
  rmSync(".receipts", { recursive: true });
  write(post, "Prose.");
  expect(await receipts("accept", 2)).toContain("no post has its cells");
  await receipts("remove birds");
  expect(readdirSync("birds")).toEqual(["cell-output-1.tex"]);
});

test("another run_cells.py is refused, and an earlier or accepted driver is never replaced", async () => {
  newBlog(notebook("python", "6 * 7"), { [driver]: "print('Mine')\n" });
  expect(await receipts("accept", 2)).toMatch(/a\.mdx:4: .*another program/);
  expect(read(driver)).toBe("print('Mine')\n");
  rmSync(driver);
  await receipts("accept");
  const earlier = `${read(driver)}# An earlier release.\n`;
  write(driver, earlier);
  await receipts("accept");
  expect(read(driver)).toBe(earlier);
  rmSync(driver);
  expect(await receipts("rerun", 1)).toContain(`lacks ${driver}`);
});

test("a recorded notebook keeps its timing, and a failed recording names its cell", async () => {
  const recorded = (code: string) =>
    notebook("sh", "true", code).replace("birds", "birds recorded");
  newBlog(recorded("date +%N"));
  await receipts("accept");
  await receipts("rerun");
  write(post, recorded("exit 0"));
  expect(await receipts("accept birds --record", 2)).toMatch(/a\.mdx:7: the notebook ended/);
});

test("a notebook that exceeds its time limit is refused, with advice for its cells", async () => {
  newBlog(notebook("sh", "true", "true"));
  await receipts("accept");
  write(post, notebook("sh", "true", "sleep 600"));
  const manifest = decodeManifest(read(manifestPath));
  const runSeconds = 3;
  const runs = manifest.runs.map((run) => ({ ...run, timeout: runSeconds }));
  write(manifestPath, encodeManifest({ ...manifest, runs }));
  expect(await receipts("accept", 1)).toMatch(/a\.mdx:\d: the cell had not ended.*Shorten its/s);
});

test("a block with network downloads once, for the cells of its post", async () => {
  const server = createServer((_, response) => response.end("18")).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const download = `~~~python receipt=birds/download network
import urllib.request
urllib.request.urlretrieve("${url}", "n.txt")
~~~`;
  newBlog(notebook("sh", "cat n.txt") + download);
  await receipts("accept");
  server.close();
  await receipts("rerun");
  expect(read("accepted/birds/stdout.txt")).toContain("\n18\n");
  expect(runNamed("birds/download").recorded?.network).toBe(true);
});

test.for([
  [post, "~~~{sh}\necho 1\n~~~\n", `${post}:1: the cell is shown as plain code`],
  ["notes/a.mdx", notebook("sh", "echo 1"), "notes/a.mdx:4: the notebook birds is shown as plain"],
] as const)(
  "the cells of %s in %j are not executed, with a warning",
  async ([file, text, warning]) => {
    newBlog("Prose.", { [file]: text });
    await receipts("accept");
    const warnings: string[] = [];
    expect(await readCodeBlocks(file, text, (line) => warnings.push(line))).toEqual([]);
    expect([listIds(), warnings]).toEqual([[], [expect.stringContaining(warning)]]);
  },
);

test("a post that cannot be a notebook passes, with a warning that says why", async () => {
  const withField = (value: string) => notebook("sh", "echo listed").replace("birds", value);
  const posts = [
    ["posts/run.mdx", withField("a/b"), "the run a/b exists"],
    ["posts/plain.md", withField("birds"), "only in an MDX post"],
    ["posts/file.mdx", withField("Lunch.pdf"), "invalid ID"],
    ["posts/false.mdx", withField("false"), "not a string"],
    ["posts/r.mdx", notebook("r", "1"), "language must be"],
  ] as const;
  newBlog("~~~sh receipt=a/b\necho 1\n~~~\n");
  await receipts("accept");
  for (const [file, text] of posts) write(file, text);
  const outputs = [await receipts("accept"), await receipts("rerun")];
  expect(listIds()).toEqual(["a/b"]);
  for (const [file, text, reason] of posts) {
    const warnings: string[] = [];
    expect(await readCodeBlocks(file, text, (line) => warnings.push(line))).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(`^${file}:4: .*${reason}`)]);
    for (const output of outputs) expect(output).toContain(warnings[0]);
  }
});

test("an accepted notebook fails if its post can no longer be one", async () => {
  const text = notebook("sh", "echo 1");
  newBlog(text);
  await receipts("accept");
  write(post, text.replace("birds", "false"));
  expect(await receipts("rerun", 1)).toContain("birds: no post has its cells");
  write("posts/a.md", text);
  expect(await receipts("rerun", 1)).toContain("birds: no post has its cells");
});

test("eval: false stops a notebook before it runs, also one that is in the manifest", async () => {
  const disable = (text: string) => text.replace("birds", "birds\nexecute:\n  eval: false");
  newBlog(disable(notebook("sh", "echo first")));
  expect(await receipts("accept", 2)).toMatch(/a\.mdx:6: .*turns the cells off/);
  expect((await rerunForPreview({})).outdated.get("birds")).toContain("turns the cells off");
  expect(readdirSync(root)).not.toContain("birds");

  write(post, `${notebook("sh", "echo first")}The faces are {2, 4, 6}.`);
  expect(await receipts("accept")).toContain("a.mdx:7: warning: MDX shows only the last item");
  write(post, disable(notebook("sh", "echo second")));
  expect(await receipts("accept", 2)).toMatch(/a\.mdx:6: .*turns the cells off/);
  expect(read("accepted/birds/stdout.txt")).toContain("first");
});
