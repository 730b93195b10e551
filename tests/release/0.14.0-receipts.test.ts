import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts", "@receipts/astro");
const openProject = () => restoreProject(installed, "0.14.0");
const readJson = (file: string) => JSON.parse(readFileSync(file, "utf8"));
const edit = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, "utf8").replace(from, to));

describe("a project with corrections and retired runs, created by release 0.14.0", () => {
  test("fails its rerun if a retired cell changes", () => {
    const { inProject, receipts } = openProject();
    edit(inProject("src/posts/wax.mdx"), "900 + 58", "900 + 59");
    receipts("rerun", 1);
  });

  test("does not execute the {psql} code in the prose of a post that has no cells", () => {
    const { inProject, receipts } = openProject();
    const post = "---\nreceipt: syntax\n---\nSome tools write `{psql} QUERY`.\n";
    writeFileSync(inProject("src/posts/syntax.mdx"), post);
    receipts("accept");
    expect(readFileSync(inProject("deploy-manifest.json"), "utf8")).not.toContain("syntax");
  });

  test("does not take an author's run_cells.sh for a generated file", () => {
    const { inProject, receipts } = openProject();
    mkdirSync(inProject("own"));
    writeFileSync(inProject("own/run_cells.sh"), "echo 1\n");
    installed.run("receipts", ["add", "own", "--", "sh", "run_cells.sh"], inProject("own"));
    rmSync(inProject("src/posts/wax.mdx"));
    expect(receipts("remove own wax")).not.toContain("run_cells.sh");
  });

  test("keeps its two corrections beside a third", () => {
    const { inProject, receipts } = openProject();
    const read = () => readJson(inProject("accepted/honey/.corrections.json")).corrections;
    const stored = read();
    edit(inProject("honey/count.sh"), "446", "450");
    receipts("accept honey --correction Miscounted");
    expect(read()).toEqual([...stored, expect.objectContaining({ reason: "Miscounted" })]);
  });

  test("converts a fastpages notebook with its title and date, and without hidden cells", () => {
    const { inProject, receipts } = openProject();
    receipts("convert ../old-blog/2021-05-04-frost.ipynb");
    const posts = Object.entries(readTree(inProject("src/posts")));
    const [, post] = posts.find(([name]) => name.includes("frost")) ?? [];
    expect(post).toMatch(/^title: .*frost.*^date: "?2021-05-04/ims);
    expect(post).not.toContain("unseen");
  });

  test("compiles a program that was written for the released types", () => {
    const { status, stdout } = compileAndRun(installed, openProject().inProject(".."), "api");
    expect(status, stdout).toBe(0);
  });
});
