import { readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { copyOfFixture, fixtureText } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";

const { run } = installedPackages("receipts");

/** Copies the project. Its .gitignore is stored under another name, so that git does not apply it here. */
function copyProject(): string {
  const project = copyOfFixture("0.2.0/receipts-project");
  renameSync(path.join(project, "gitignore"), path.join(project, ".gitignore"));
  return project;
}

function replaceInFile(file: string, from: string, to: string): void {
  const text = readFileSync(file, "utf8");
  expect(text).toContain(from);
  writeFileSync(file, text.replace(from, to));
}

describe("a project created by an earlier release", () => {
  test("reproduces its results, and its README and manifest stay unchanged", () => {
    const project = copyProject();
    const { status, stdout, stderr } = run("receipts", ["rerun", "--format", "json"], project);
    expect(status, stderr).toBe(0);
    expect(JSON.parse(stdout).runs).toMatchObject([
      { id: "cities/total", verdict: "good" },
      { id: "cities/table", verdict: "good" },
    ]);
    for (const name of ["README.md", "deploy-manifest.json"]) {
      const text = readFileSync(path.join(project, name), "utf8");
      expect(text).toBe(fixtureText(`0.2.0/receipts-project/${name}`));
    }
  });

  test.each([
    ["cities.csv", "1200", "1201"],
    ["README.md", "-->2000<", "-->2001<"],
  ])("fails its rerun when a number in %s changes", (name, from, to) => {
    const project = copyProject();
    replaceInFile(path.join(project, name), from, to);
    expect(run("receipts", ["rerun"], project).status).toBe(1);
  });
});

describe.each([
  {
    name: "receipts audit",
    audit: (copy: string) => run("receipts", ["audit", copy, "--format", "json"]),
  },
  {
    name: "the currently published audit.mjs",
    audit: (copy: string) => {
      const project = copyProject();
      expect(run("receipts", ["publish", "public"], project).status).toBe(0);
      return runNode([path.join("public", "audit.mjs"), copy, "--json"], project);
    },
  },
])("$name, run on a copy that an earlier release published", ({ audit }) => {
  test("finds no problem", () => {
    const { status, stdout } = audit(copyOfFixture("0.2.0/published"));
    expect(JSON.parse(stdout)).toMatchObject({ runs: 2, files: 23, problems: [] });
    expect(status).toBe(0);
  });

  test("names the file in which one byte changed", () => {
    const copy = copyOfFixture("0.2.0/published");
    const file = "artifacts/cities/total/total.json";
    replaceInFile(path.join(copy, file), "2000", "2001");
    const { status, stdout } = audit(copy);
    expect(JSON.stringify(JSON.parse(stdout).problems)).toContain(file);
    expect(status).toBe(1);
  });
});

test("receipts audit --rerun reproduces the results in a copy that an earlier release published", () => {
  const { status, stdout, stderr } = run("receipts", [
    "audit",
    copyOfFixture("0.2.0/published"),
    "--rerun",
  ]);
  expect(status, stdout + stderr).toBe(0);
});
