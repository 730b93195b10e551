import { hash } from "node:crypto";
import { appendFileSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixturePath, fixtureText, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.4.0");

describe("a project created by release 0.4.0", () => {
  test("reproduces its results, and accept changes no output, tracked output or figure", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun --twice");
    receipts("accept");
    for (const name of ["accepted", "docs"]) {
      expect(readTree(inProject(name))).toEqual(
        readTree(fixturePath(`0.4.0/receipts/project/${name}`)),
      );
    }
    for (const name of ["README.md", "counter.txt"]) {
      expect(readFileSync(inProject(name), "utf8")).toBe(
        fixtureText(`0.4.0/receipts/project/${name}`),
      );
    }
  });

  test("fails its rerun when a tracked output is edited", () => {
    const { inProject, receipts } = openProject();
    appendFileSync(inProject("docs/sales.txt"), "- West: 1\n");
    expect(receipts("rerun", 1)).toContain("docs/sales.txt");
  });

  test("fails its rerun when a link gets another target, and accept updates the tracked output", () => {
    const { inProject, receipts } = openProject();
    rmSync(inProject("data/latest.csv"));
    symlinkSync("2025.csv", inProject("data/latest.csv"));
    receipts("rerun", 1);
    receipts("accept");
    expect(readFileSync(inProject("docs/sales.txt"), "utf8")).toBe("- North: 1200\n");
  });

  test("republishes over its published copy without the content or the digest of a withheld file", () => {
    const { inProject, receipts } = openProject();
    receipts("publish ../published");
    const files = readTree(inProject("../published"));
    expect(files["execution.json"]).not.toBe(
      fixtureText("0.4.0/receipts/published/execution.json"),
    );
    const withheld = [
      fixtureText("0.4.0/receipts/project/staff.csv"),
      fixtureText("0.4.0/receipts/project/sealed.txt"),
      // The output interim.csv.
      "Ann Rao,5200\nBo Lind,4800\n",
    ];
    const secrets = withheld.flatMap((text) => [text.trimEnd(), hash("sha256", text)]);
    const leaks = Object.entries(files).filter(([, text]) =>
      secrets.some((secret) => text.includes(secret)),
    );
    expect(leaks.map(([name]) => name)).toEqual([]);
  });
});

test("a copy published by release 0.4.0 passes the audit, and passes --rerun only with --allow-partial, because two runs read withheld files", () => {
  const { receipts } = openProject();
  receipts("audit ../published");
  const { problems } = JSON.parse(receipts("audit ../published --rerun --format json", 2));
  const ids = JSON.stringify(problems).match(/\b(?:sales|staff|counter)\/\w+/g);
  expect([...new Set(ids)].sort()).toEqual(["staff/clean", "staff/mean"]);
  const partial = receipts("audit ../published --rerun --allow-partial --format json");
  expect(JSON.parse(partial)).toMatchObject({ runs: 5, reran: 3, problems: [] });
});
