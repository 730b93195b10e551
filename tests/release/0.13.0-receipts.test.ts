import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { compileAndRun, installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts", "@receipts/astro");
const openProject = () => restoreProject(installed, "0.13.0");
const storedPath = (name: string) => fixturePath(`0.13.0/receipts/${name}`);

describe("a project with converted posts, created by release 0.13.0", () => {
  test("converts the old posts again without their hidden parts, but never over a post", () => {
    const { inProject, receipts } = openProject();
    receipts("convert ../old-blog/posts/tea/index.qmd", 2);
    expect(readTree(inProject("src"))).toEqual(readTree(storedPath("project/src")));
    receipts("convert ../old-blog/posts/tea/index.qmd --id cups");
    receipts("convert ../old-blog/Untitled.ipynb");
    expect(Object.values(readTree(inProject("src/posts"))).join()).not.toContain("unseen");
    receipts("accept");
    expect(readFileSync(inProject("accepted/cups/stdout.txt"), "utf8")).toContain("1098");
    expect(readFileSync(inProject("accepted/untitled/stdout.txt"), "utf8")).toContain("731");
  });

  test("gives its folds to a program that was written for the released types", () => {
    const { status, stdout, stderr } = compileAndRun(
      installed,
      openProject().inProject(".."),
      "api",
    );
    expect(status, stdout + stderr).toBe(0);
  });
});

test("a backup of a replaced script, made by release 0.13.0, stays out of git and of the site", () => {
  const early = openProject().inProject("../early");
  for (const args of [["rerun"], ["publish", "build"]])
    expect(installed.run("receipts", args, early)).toMatchObject({ status: 0 });
  const readAll = (name: string) => Object.values(readTree(path.join(early, name))).join();
  expect(readAll(".receipts-backups")).toContain("private remark");
  expect(readAll("build")).not.toContain("private remark");
  const visible = execFileSync("git", ["ls-files", "--cached", "--others", "--exclude-standard"], {
    cwd: early,
    encoding: "utf8",
  });
  expect(visible).not.toContain(".receipts-backups");
});
