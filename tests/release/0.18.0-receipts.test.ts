import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

async function openProject() {
  const project = restoreProject(installed, "0.18.0");
  await runScript(
    project.inProject("."),
    "git init -q && git add -A && git -c user.name=Test -c user.email=test@example.com commit -qm Start",
  );
  return project;
}

describe("a project with keyed digests, created by release 0.18.0", () => {
  test("fills an emptied table in the marker's encoding", async () => {
    const { inProject, receipts } = await openProject();
    const page = readFileSync(inProject("index.md"), "utf8");
    writeFileSync(inProject("index.md"), page.replaceAll(/^\|.*\n/gm, ""));
    receipts("accept");
    expect(readFileSync(inProject("index.md"), "utf8")).toBe(page);
  });

  test("keeps its recording, and changes no output, without the private file", async () => {
    const { inProject, receipts } = await openProject();
    const stored = readTree(inProject("accepted"));
    rmSync(inProject("staff.csv"));
    receipts("rerun doors");
    receipts("accept count", 1);
    expect(readTree(inProject("accepted"))).toEqual(stored);
  });

  test("publishes the count of a new private row only with consent", async () => {
    const { inProject, receipts } = await openProject();
    const readCount = () =>
      JSON.parse(readFileSync(inProject("accepted/count/count.json"), "utf8"));
    appendFileSync(inProject("staff.csv"), "Person40 Example,p40@example.com,Legal\n");
    receipts("rerun doors", 1);
    receipts("accept legal count", 1);
    expect(readCount()).toEqual({ people: 10 });
    receipts("accept legal count --publish count.json");
    expect(readCount()).toEqual({ people: 11 });
  });
});
