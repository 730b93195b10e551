import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.6.0");

describe("a site published by release 0.6.0", () => {
  test.each(["../published", "../published/receipts"])(
    "passes the audit of %s, which compares 11 figures",
    (directory) => {
      const report = JSON.parse(openProject().receipts(`audit ${directory} --format json`));
      expect(report).toMatchObject({ figures: 11, problems: [] });
    },
  );
});

describe("a project created by release 0.6.0", () => {
  test("withholds a new file that matches its pattern", () => {
    const { inProject, receipts } = openProject();
    const row = "Bo Lind,4800";
    writeFileSync(inProject("private/bonus.csv"), `${row}\n`);
    receipts("add bonus -- grep -c , private/bonus.csv");
    receipts("accept bonus --publish stdout.txt");
    receipts("publish ../new-copy");
    const files = readTree(inProject("../new-copy"));
    expect(files["artifacts/bonus/stdout.txt"]).toBe("1\n");
    const secrets = [row, hash("sha256", `${row}\n`)];
    const leaks = Object.keys(files).filter((name) =>
      secrets.some((secret) => files[name]?.includes(secret)),
    );
    expect(leaks).toEqual([]);
  });
});
