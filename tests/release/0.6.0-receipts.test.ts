import { hash } from "node:crypto";
import { globSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { deployProject, forgePage } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.6.0");
const storedPath = (name: string) => fixturePath(`0.6.0/receipts/${name}`);

describe("a site published by release 0.6.0", () => {
  test.each(["../published", "../published/receipts"])(
    "passes the audit of %s, which compares 11 figures",
    (directory) => {
      const report = JSON.parse(openProject().receipts(`audit ${directory} --format json`));
      expect(report).toMatchObject({ figures: 11, problems: [] });
    },
  );

  test("passes --rerun --allow-partial, which reruns two of its three runs", () => {
    const { receipts } = openProject();
    const report = JSON.parse(receipts("audit ../published --rerun --allow-partial --format json"));
    expect(report).toMatchObject({ runs: 3, reran: 2, problems: [] });
  });

  test("fails the audit when a figure is changed, even with the page's new digest", () => {
    const { inProject, receipts } = openProject();
    forgePage(inProject("../published"), "rides/index.html", ">1,975,307<", ">1,975,308<");
    const { problems } = JSON.parse(receipts("audit ../published --format json", 1));
    expect(problems).toHaveLength(1);
    expect(JSON.stringify(problems)).toContain("1,975,308");
  });
});

describe("a project created by release 0.6.0", () => {
  test("reproduces its results, and accept changes no output or figure", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun");
    receipts("accept");
    for (const name of ["accepted", "src"]) {
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    }
  });

  test("withholds a new file that matches its pattern", () => {
    const { inProject, receipts } = openProject();
    const row = "Bo Lind,4800";
    writeFileSync(inProject("private/bonus.csv"), `${row}\n`);
    receipts("add bonus -- grep -c , private/bonus.csv");
    receipts("accept");
    receipts("publish ../new-copy");
    const files = readTree(inProject("../new-copy"));
    expect(files["artifacts/bonus/stdout.txt"]).toBe("1\n");
    const secrets = [row, hash("sha256", `${row}\n`)];
    const leaks = Object.keys(files).filter((name) =>
      secrets.some((secret) => files[name]?.includes(secret)),
    );
    expect(leaks).toEqual([]);
  });

  test("passes its workflows with the current packages, and deploys the same pages and figures", async () => {
    const { inProject, receipts } = openProject();
    const served = await deployProject(inProject("."), "0.6.0", "/rides/");
    const listPages = (cwd: string) => globSync("**/index.html", { cwd }).sort();
    expect(listPages(served)).toEqual(
      [...listPages(storedPath("published")), "receipts/build-record/index.html"].sort(),
    );
    expect(JSON.parse(receipts(`audit ${served} --format json`))).toMatchObject({ figures: 11 });
  });
});
