import { createHash } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { copyOfFixture, fixturePath, fixtureText, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const { run } = installedPackages("receipts");

/**
 * Copies the project and its published copy. The fixture stores .gitignore and .gitattributes without the dot, so that
 * they do not apply to this repository.
 */
function openProject() {
  const directory = copyOfFixture("0.3.0/receipts");
  const project = path.join(directory, "project");
  for (const name of ["gitignore", "gitattributes"]) {
    renameSync(path.join(project, name), path.join(project, `.${name}`));
  }
  const receipts = (line: string, expectedStatus = 0) => {
    const { status, stdout, stderr } = run("receipts", line.split(" "), project);
    expect(status, `receipts ${line}: ${stdout}${stderr}`).toBe(expectedStatus);
    return stdout;
  };
  return { project, published: path.join(directory, "published"), receipts };
}

describe("a project created by release 0.3.0", () => {
  test("reproduces its results, and accept changes neither the results nor the figures in its README", () => {
    const { project, receipts } = openProject();
    receipts("rerun --twice");
    receipts("accept");
    expect(readTree(path.join(project, "accepted"))).toEqual(
      readTree(fixturePath("0.3.0/receipts/project/accepted")),
    );
    expect(readFileSync(path.join(project, "README.md"), "utf8")).toBe(
      fixtureText("0.3.0/receipts/project/README.md"),
    );
  });

  test.each([
    ["a file that matches its glob", "data/2027.csv", "city,amount\nWest,10\n", "2519.75"],
    ["a file that was absent", "skip.txt", "South\n", "1709.75"],
  ] as const)(
    "detects the creation of %s, and accept updates the dependent results",
    (_, name, text, total) => {
      const { project, receipts } = openProject();
      writeFileSync(path.join(project, name), text);
      receipts("rerun", 1);
      receipts("accept");
      const files = readTree(project);
      expect(files["accepted/sales/total/total.json"]).toContain(total);
      expect(files["README.md"]).toContain(`-->${total}<`);
    },
  );

  test("republishes over its published copy without leaking the withheld input or its digest", () => {
    const { project, published, receipts } = openProject();
    receipts("publish ../published");
    receipts("audit ../published");
    const withheld = readFileSync(path.join(project, "bonuses.csv"), "utf8");
    const digest = createHash("sha256").update(withheld).digest("hex");
    const files = readTree(published);
    expect(files["execution.json"]).not.toBe(
      fixtureText("0.3.0/receipts/published/execution.json"),
    );
    const leaks = Object.entries(files).filter(
      ([, text]) => text.includes(withheld) || text.includes(digest),
    );
    expect(leaks.map(([name]) => name)).toEqual([]);
  });
});

describe("a copy published by release 0.3.0", () => {
  test("passes the audit until one byte changes", () => {
    const { published, receipts } = openProject();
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
