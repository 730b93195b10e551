import { execFileSync } from "node:child_process";
import { describe, expect, test, vi } from "vitest";
import { publish } from "./commands/publish.ts";
import { remove } from "./commands/remove.ts";
import { rerunProject } from "./commands/rerun.ts";
import { status } from "./commands/status.ts";
import { acceptWith, commit, git, newRepository, readAllBelow } from "./git/repository.testing.ts";
import { inRoot } from "./project.ts";
import { runInProject } from "./runs/discovery/machines.testing.ts";
import {
  added,
  listNames,
  printed,
  read,
  rerunReport,
  write,
} from "./runs/discovery/project.testing.ts";

const publishSite = (allowUnavailable = false) =>
  printed(() => publish(inRoot("../site"), { allowUnavailable }));
const rerun = () =>
  printed(() => rerunProject(undefined, { all: false, twice: false, json: false }));
const auditSite = () => execFileSync(process.execPath, [inRoot("../site/audit.mjs")]);

test("a bump in package.json executes the run again, which fails only with a changed result or source", async () => {
  const script = 'import count from "units"; console.log(count);';
  const getPackage = (version: string) => JSON.stringify({ type: "module", version });
  newRepository({
    ".gitignore": "node_modules\n",
    "node_modules/units/index.js": "module.exports = 9;",
    "package.json": getPackage("1.0.0"),
    "count.js": script,
  });
  await added("a/count", ["node", "count.js"]);
  await acceptWith();
  write("package.json", getPackage("1.0.10"));
  expect((await printed(() => status({ json: false }))).output).toContain("1 unverified");
  expect(await rerun()).toEqual({ result: 0, output: expect.not.stringContaining("cached") });
  await publishSite();
  expect(read("../site/sources/package.json")).toBe(getPackage("1.0.10"));
  expect(auditSite).not.toThrow();
  write("node_modules/units/index.js", "module.exports = 10;");
  expect(await rerunReport()).toMatch(/^bad.*package.json differs.*stdout changed/s);
  write("node_modules/units/index.js", "module.exports = 9;");
  write("count.js", `${script}\n`);
  expect(await rerunReport()).toMatch(/^bad.*count.js differs/s);
});

test("a workspace package is an input without the tracer and the sandbox, and the run passes with them", async () => {
  const files = {
    ".gitignore": "node_modules\n",
    "node_modules/three/index.js": "module.exports = 3;",
    "packages/units/package.json": '{"main":"main.cjs"}',
    "packages/units/main.cjs": 'exports.count = 3 * require("three");',
    "count.cjs": 'console.log(require("@a/units").count);',
  };
  newRepository(files, { RECEIPTS_TRACE: "0" });
  runInProject("mkdir node_modules/@a; ln -s ../../packages/units node_modules/@a/units");
  const { materials } = await added("a/count", ["node", "count.cjs"]);
  expect(listNames(materials)).toContain("packages/units/main.cjs");
  await acceptWith();
  vi.unstubAllEnvs();
  expect(await rerunReport()).toBe("good a/count");
});

const privately = { publish: ["value"], withhold: ["private"] };

test("accept names the outputs to commit, and rerun warns if one was left out", async () => {
  newRepository({ ".gitignore": "/ignored\n/private\n", value: "1" });
  await added("a/copy", "tee plot ignored private <value", privately);
  expect(await acceptWith()).toMatch(/\nCommit deploy-manifest.json, accepted\/, plot, with .*\n$/);
  runInProject("rm plot ignored");
  expect(await rerun()).toEqual({
    result: 0,
    output: expect.stringContaining("lacks plot, which"),
  });
});

test("the backup of a withheld output is never committed, published or deleted", async () => {
  newRepository({ value: "1" });
  write(".gitignore", "private\n");
  await added("a/copy", "cp value private", privately);
  write("private", "tried by hand");
  const [backup = ""] = /\.receipts\/backups\/\S+/.exec(await acceptWith()) ?? [];
  commit();
  expect(git("ls-files")).not.toContain("backups");
  expect((await publishSite()).result).toBe(0);
  expect(readAllBelow(inRoot("../site"))).not.toContain("tried by hand");
  await printed(() => remove(["a/copy"]));
  expect([backup, "private"].map(read)).toEqual(["tried by hand", "1"]);
});

test("runs that lack a withheld input are unavailable only on request, and only with unchanged sources", async () => {
  newRepository({
    ".gitignore": "*.csv\n",
    "staff.csv": "b\na\n",
    "sort.sh": "sort staff.csv >sorted.csv",
  });
  await added("a/sort", ["sh", "sort.sh"], { publish: ["sort.sh"] });
  await added("a/count", "wc -l <sorted.csv");
  await acceptWith({ publish: ["accepted/a/count/stdout.txt"] });
  runInProject("rm -r *.csv .receipts");
  expect(await rerunReport()).toMatch(/^fail.*--as recorded/s);
  expect((await publishSite()).result).toBe(1);
  expect(await publishSite(true)).toEqual({
    result: 0,
    output: expect.stringContaining("2 unavailable"),
  });
  expect(read("../site/artifacts/a/count/stdout.txt").trim()).toBe("2");
  write("sort.sh", "sort -r staff.csv >sorted.csv");
  expect(await publishSite(true)).toEqual({
    result: 1,
    output: expect.stringContaining("sort.sh differs"),
  });
  git("checkout", "sort.sh");
  vi.stubEnv("RECEIPTS_DEPLOY", "1");
  expect((await publishSite(true)).result).toBe(1);
});

describe("the accepted copies", () => {
  test("are hidden from a search, unlike the user's files beside them, unless the run names them", async () => {
    newRepository({ "accepted/paper.md": "mine\n" });
    await added("a/page", "echo page >page.md");
    await acceptWith();
    const search = "find . -name '*.md' | sort | xargs cat";
    await added("a/search", search);
    await added("a/named", search, { reads: ["accepted/a/page/page.md"] });
    const outputs = ["search", "named"].map((id) => read(`.receipts/artifacts/a/${id}/stdout.txt`));
    expect(outputs).toEqual(["mine\npage\n", "page\nmine\npage\n"]);
  });

  test("fail a rerun with the line for an ignore file after a formatter rewrote them", async () => {
    newRepository({});
    await added("a/list", "echo [1,2] >list.json");
    await acceptWith();
    write("accepted/a/list/list.json", "[1, 2]\n");
    expect(await rerunReport()).toMatch(/^bad.*formatter.*`accepted\/`.*\.prettierignore/s);
  });
});
