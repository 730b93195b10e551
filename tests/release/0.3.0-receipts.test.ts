import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.3.0");

describe("a project created by release 0.3.0", () => {
  test.each([
    ["a file that matches its glob", "data/2027.csv", "city,amount\nWest,10\n", "2519.75"],
    ["a file that was absent", "skip.txt", "South\n", "1709.75"],
  ] as const)(
    "detects the creation of %s, and accept updates the dependent results",
    (_, name, text, total) => {
      const { inProject, receipts } = openProject();
      writeFileSync(inProject(name), text);
      receipts("rerun", 1);
      // The project has a private file, so a new input needs a decision.
      receipts("accept", 1);
      receipts(`accept --publish ${name}`);
      const files = readTree(inProject("."));
      expect(files["accepted/sales/total/total.json"]).toContain(total);
      expect(files["README.md"]).toContain(`-->${total}<`);
    },
  );
});

describe("a copy published by release 0.3.0", () => {
  test("passes the audit until one byte changes", () => {
    const { inProject, receipts } = openProject();
    const published = inProject("../published");
    receipts("audit ../published");
    const file = "artifacts/sales/total/total.json";
    const text = readFileSync(path.join(published, file), "utf8");
    writeFileSync(path.join(published, file), text.replace("2509", "2508"));
    expect(receipts("audit ../published", 1)).toContain(file);
  });

  test("exits with code 2 from audit --rerun, because one run has a withheld input", () => {
    const report = openProject().receipts("audit ../published --rerun --format json", 2);
    const problems = JSON.stringify(JSON.parse(report).problems);
    expect([...new Set(problems.match(/\b(?:sales|staff)\/\w+/g))]).toEqual(["staff/bonus"]);
  });
});
