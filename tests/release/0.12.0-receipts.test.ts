import { spawn } from "node:child_process";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { buildProject, forgePage, listResults } from "./project-site.ts";
import { readRecordings, restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.12.0");
const storedPath = (name: string) => fixturePath(`0.12.0/receipts/${name}`);
const notebooks = ["birds", "eggs", "nests", "rings"];

describe("a site published by release 0.12.0", () => {
  test("passes --rerun, which compares 21 figures, reproduces 3 runs and counts 2 as recorded", () => {
    const { receipts } = openProject();
    const report = JSON.parse(receipts("audit ../published --rerun --allow-partial --format json"));
    expect(report).toMatchObject({ figures: 21, reproduced: 3, recorded: 2, problems: [] });
  });

  test.for([
    ["inline value", "birds", ">9,451<", ">9,452<"],
    ["formula", "birds", "{617}", "{618}"],
    ["table", "eggs", ">523<", ">524<"],
    ["code", "nests", ">742<", ">743<"],
    ["output", "rings", "worn 64", "worn 46"],
  ] as const)(
    "fails the audit when a notebook's %s is changed, even with the page's new digest",
    ([, post, from, to]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), `posts/${post}/index.html`, from, to);
      const problems: { kind: string }[] = JSON.parse(
        receipts("audit ../published --format json", 1),
      ).problems;
      expect(new Set(problems.map(({ kind }) => kind))).toEqual(new Set(["wrong figure"]));
    },
  );
});

describe("a project with notebooks, created by release 0.12.0", () => {
  test("reruns, and keeps every script, driver, output and recording when accept runs", () => {
    const { inProject, receipts } = openProject();
    for (const command of ["status", "rerun", "accept"]) receipts(command);
    for (const name of ["accepted", "src", ...notebooks])
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(2);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
  });

  test("fails after unread inputs change only if the result changes", () => {
    const { inProject, receipts } = openProject();
    rmSync(inProject("sizes/notes.txt"));
    writeFileSync(inProject("sizes/wing.txt"), "plumage\n");
    receipts("rerun size");
    writeFileSync(inProject("sizes/wing.txt"), "down\n");
    receipts("rerun size", 1);
  });

  test("fails after a cell changes, until accept has executed it with the released driver", () => {
    const { inProject, receipts } = openProject();
    const post = inProject("src/posts/birds.mdx");
    writeFileSync(post, readFileSync(post, "utf8").replace('"least"', '"lightest"'));
    receipts("rerun", 1);
    receipts("accept");
    expect(readFileSync(inProject("accepted/birds/stdout.txt"), "utf8")).toContain("lightest");
    expect(readFileSync(inProject("birds/run_cells.py"))).toEqual(
      readFileSync(storedPath("project/birds/run_cells.py")),
    );
  });

  test("starts a cell's CommonJS worker and child as Node does, and reads no other file", () => {
    const { inProject, receipts } = openProject();
    writeFileSync(inProject("nests/package.json"), "{}");
    writeFileSync(
      inProject("order.cjs"),
      'Promise.resolve("promise").then(console.log); process.nextTick(console.log, "tick");',
    );
    appendFileSync(
      inProject("src/posts/nests.mdx"),
      `
~~~{ts}
import { fork } from "node:child_process";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
class Options { #stdin = true; get stdin() { return this.#stdin; } }
const worker = new Worker("../order.cjs", new Options());
if (worker.constructor !== Worker || !worker.stdin) throw new Error("not an ordinary worker");
await once(worker.stdout, "end");
await once(fork("../order.cjs"), "exit");
~~~
`,
    );
    receipts("accept nests");
    expect(readFileSync(inProject("accepted/nests/stdout.txt"), "utf8")).toContain(
      "tick\npromise\n".repeat(2),
    );
    expect(readFileSync(inProject("deploy-manifest.json"), "utf8")).not.toContain("package.json");
  });

  test("downloads again with --record, and gives the new data to the notebook", async () => {
    const { inProject, receipts } = openProject();
    const portFile = inProject("birds/port.txt");
    writeFileSync(portFile, "");
    const server = spawn(process.execPath, ["../serve.mjs", "5802"], { cwd: inProject(".") });
    onTestFinished(() => void server.kill());
    await expect.poll(() => readFileSync(portFile, "utf8")).not.toBe("");
    receipts("accept birds/download --record");
    receipts("accept");
    expect(readFileSync(inProject("accepted/birds/stdout.txt"), "utf8")).toContain("9,552");
  });

  test("gives its cells to a program that was written for the released types", () => {
    const outcome = { status: 0, stderr: "" };
    expect(compileAndRun(installed, openProject().inProject(".."), "cells")).toMatchObject(outcome);
  });

  test("builds the same files, outputs and figures, without the hidden code and output", async () => {
    const { inProject, receipts } = openProject();
    // A post may declare any name.
    appendFileSync(inProject("src/posts/birds.mdx"), "\nexport const receiptsShownCells = [];\n");
    const site = await buildProject(inProject("."), "/blog/");
    const files = readTree(site);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(inProject("../published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(Object.keys(files)).toEqual(expect.arrayContaining(released));
    expect(readTree(path.join(site, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    expect(JSON.parse(receipts("audit dist --format json"))).toMatchObject({ figures: 21 });
    for (const post of notebooks) {
      expect(listResults(site, post)).toEqual(listResults(storedPath("published"), post));
      expect(files[`posts/${post}/index.html`]).not.toMatch(
        /DictReader|_repr_latex_|unseen output/,
      );
    }
    expect(listResults(site, "birds")).toContain("9,451");
    expect(files["posts/eggs/index.html"]).toMatch(/alt="A rising line\.".*Eggs: by year/s);
  });
});
