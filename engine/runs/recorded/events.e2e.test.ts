import fs from "node:fs";
import { expect, test, vi } from "vitest";
import { runReceipts } from "../../command-line.testing.ts";
import { acceptWith, commit, git, newRepository } from "../../git/repository.testing.ts";
import { inRoot, manifestPath, root } from "../../project.ts";
import { added, read, shareProject, write } from "../discovery/project.testing.ts";

/** make lists the top directory, and the shell lists `data/`. */
const createBlog = shareProject(async () => {
  newRepository({
    ".gitignore": "node_modules\n.env\n",
    ".env": "KEY=1\n",
    Makefile: "bench:\n\t@mkdir -p out; cat *.tsv data/*.csv | node bench.js > out/time.txt\n",
    "README.md": "A blog\n",
    "a.tsv": "1\n",
    "bench.js": 'require("fast"); require("./sort.js"); console.log(performance.now());',
    "data/a.csv": "2\n",
    "node_modules/fast/index.js": "",
    "package-lock.json": '{"fast":"3.0.0"}',
    "package.json": '{"version":"1.0.0","dependencies":{"fast":"3.0.0"}}',
    "posts/first.md": "Text\n",
    "sort.js": "[2, 1].sort();",
  });
  write("scratch.txt", "");
  await added("bench", ["make", "bench"], { recorded: true });
  await acceptWith();
  commit();
});

const create = (name: string) => () => write(name, "4\n");
const remove = (name: string) => () => fs.rmSync(inRoot(name));
const edit = (name: string, from: string, to: string) => () =>
  write(name, read(name).replace(from, to));

function upgradeLibrary(): void {
  for (const name of ["package.json", "package-lock.json"]) edit(name, "3.0.0", "4.0.0")();
  write("node_modules/fast/index.js", "// Faster.");
}

function replaceWithClone(): void {
  git("clone", "--quiet", ".", "../clone");
  for (const name of fs.readdirSync(root)) fs.rmSync(inRoot(name), { recursive: true });
  fs.cpSync(inRoot("../clone"), root, { recursive: true });
}

test.each<[string, "passes" | "warns" | "fails", () => void, string]>([
  ["an edit of the measured code", "fails", edit("sort.js", "2", "3"), "sort.js differs"],
  ["an edit of the command", "fails", edit(manifestPath, '"make"', '"gmake"'), "was edited"],
  ["new data", "fails", create("data/b.csv"), "data/b.csv is new"],
  ["new data in the run's directory", "fails", create("b.tsv"), "b.tsv is new"],
  ["deleted data", "fails", remove("data/a.csv"), "data/a.csv is missing"],
  ["a deleted package.json", "fails", remove("package.json"), "package.json is missing"],
  ["a new top-level file", "warns", create("LICENSE"), "LICENSE is new"],
  ["a new top-level script", "warns", create("lint.config.js"), "lint.config.js is new"],
  ["a note beside the data", "warns", create("data/notes.md"), "data/notes.md is new"],
  ["a deleted top-level file", "warns", remove("scratch.txt"), "./ has lost an entry"],
  ["a version number", "warns", edit("package.json", "1.0.0", "1.1.0"), "package.json has changed"],
  ["a library upgrade", "warns", upgradeLibrary, "package-lock.json has changed"],
  ["a deleted lock file", "warns", remove("package-lock.json"), "package-lock.json has changed"],
  ["a new post", "passes", create("posts/second.md"), "1 recorded"],
  ["an edit of the README", "passes", edit("README.md", "A", "My"), "1 recorded"],
  ["a fresh clone", "passes", replaceWithClone, "1 recorded"],
])("after %s, the deploy of a blog with a benchmark %s", async (_, verdict, apply, message) => {
  await createBlog();
  apply();
  vi.stubEnv("RECEIPTS_DEPLOY", "1");
  const { status, output } = await runReceipts(root, ["rerun"]);
  expect(status, output).toBe(verdict === "fails" ? 1 : 0);
  expect(output.includes("warning:"), output).toBe(verdict === "warns");
  expect(output).toContain(message);
});
