import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.11.0");

describe("a project with code blocks, created by release 0.11.0", () => {
  test("fails after a block changes, until accept has written its script", () => {
    const { inProject, receipts } = openProject();
    const post = inProject("src/posts/bees.mdx");
    writeFileSync(post, readFileSync(post, "utf8").replace('print("total"', 'print("sum"'));
    receipts("rerun", 1);
    receipts("accept");
    expect(readFileSync(inProject("bees/total.block.py"), "utf8")).toContain('print("sum"');
    receipts("rerun");
  });

  test("keeps a block's script that was edited by hand", () => {
    const { inProject, receipts } = openProject();
    const script = inProject("bees/lines.block.sh");
    appendFileSync(script, "echo by hand\n");
    receipts("accept", 2);
    expect(readFileSync(script, "utf8")).toContain("echo by hand");
  });
});
