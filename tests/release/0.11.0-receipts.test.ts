import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { buildProject, forgePage, listResults } from "./project-site.ts";
import { readRecordings, restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.11.0");
const storedPath = (name: string) => fixturePath(`0.11.0/receipts/${name}`);
const postFile = "posts/bees/index.html";

describe("a site published by release 0.11.0", () => {
  test("passes --rerun, which compares 20 figures, reproduces 4 runs and counts 1 as recorded", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({ figures: 20, reproduced: 4, recorded: 1, problems: [] });
  });

  test.for([
    ["figure", ">523<", ">524<"],
    ["block's code", ">742<", ">743<"],
    ["block's output", "seconds 64", "seconds 46"],
  ] as const)(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, from, to]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), postFile, from, to);
      const problems: { kind: string }[] = JSON.parse(
        receipts("audit ../published --format json", 1),
      ).problems;
      expect(new Set(problems.map(({ kind }) => kind))).toEqual(new Set(["wrong figure"]));
    },
  );
});

describe("a project with code blocks, created by release 0.11.0", () => {
  test("reruns, and keeps every script, output and recording when accept runs", () => {
    const { inProject, receipts } = openProject();
    for (const command of ["status", "rerun", "accept"]) receipts(command);
    for (const name of ["accepted", "src", "bees"])
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(1);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
    expect(readFileSync(inProject("deploy-manifest.json"), "utf8")).not.toContain("wasps");
  });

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

  test("builds the same files, outputs and figures, without the hidden code and output", async () => {
    const { inProject, receipts } = openProject();
    const site = await buildProject(inProject("."), "/blog/");
    const files = readTree(site);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(inProject("../published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(Object.keys(files)).toEqual(expect.arrayContaining(released));
    expect(readTree(path.join(site, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    expect(JSON.parse(receipts("audit dist --format json"))).toMatchObject({ figures: 20 });
    expect(listResults(site, "bees")).toEqual(expect.arrayContaining(["523", "417", "859"]));
    expect(listResults(site, "bees")).toEqual(listResults(storedPath("published"), "bees"));

    const post = files[postFile] ?? "";
    expect(post).toMatch(/<receipts-rerun .*<textarea/s);
    expect(post).not.toMatch(/DictReader|unseen output/);
  });
});
