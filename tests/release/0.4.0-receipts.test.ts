import { appendFileSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.4.0");

describe("a project created by release 0.4.0", () => {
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
    receipts("accept --publish data/2025.csv");
    expect(readFileSync(inProject("docs/sales.txt"), "utf8")).toBe("- North: 1200\n");
  });
});

test("a copy published by release 0.4.0 exits with code 2 from audit --rerun, because two runs read withheld files", () => {
  const { receipts } = openProject();
  const { problems } = JSON.parse(receipts("audit ../published --rerun --format json", 2));
  const ids = JSON.stringify(problems).match(/\b(?:sales|staff|counter)\/\w+/g);
  expect([...new Set(ids)].sort()).toEqual(["staff/clean", "staff/mean"]);
});
