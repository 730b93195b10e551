import { spawn } from "node:child_process";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixturePath } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.12.0");
const storedPath = (name: string) => fixturePath(`0.12.0/receipts/${name}`);

describe("a project with notebooks, created by release 0.12.0", () => {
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
});
