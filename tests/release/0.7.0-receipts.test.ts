import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixtureLines, fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { deployProject, forgePage } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.7.0");
const storedPath = (name: string) => fixturePath(`0.7.0/receipts/${name}`);

describe("a site published by release 0.7.0", () => {
  test("passes --rerun, which compares 18 figures and reruns only the two runs that are not recorded", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({ figures: 18, runs: 9, reran: 2, problems: [] });
  });

  test.for([
    ["listing", "others", ">console<", ">context<", "old/padded"],
    ["transcript", "others", ">59</samp>", ">58</samp>", "laps"],
    ["table", "others", ">1250</td>", ">1251</td>", "rides/data"],
    ["marker", "rides", ">2000<", ">2001<", "rides/total"],
  ] as const)(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, post, from, to, run]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), `posts/${post}/index.html`, from, to);
      const { problems } = JSON.parse(receipts("audit ../published --format json", 1));
      expect(problems).toHaveLength(1);
      expect(JSON.stringify(problems)).toContain(run);
    },
  );
});

describe("a project created by release 0.7.0", () => {
  function readRecordings(manifest: string) {
    const runs: { recorded?: object }[] = JSON.parse(readFileSync(manifest, "utf8")).runs;
    return runs.flatMap(({ recorded }) => recorded ?? []);
  }

  test("reproduces its results, and accept changes no output, page or recording", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun");
    receipts("accept");
    for (const name of ["accepted", "src"]) {
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    }
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(7);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
  });

  test.each(fixtureLines("0.7.0/receipts/edits.txt").map((line) => line.split(" | ")))(
    "gives exit code %s for the recorded run %s after: %s",
    async (exitCode, id, edit) => {
      const { inProject, receipts } = openProject();
      await runScript(inProject("."), edit);
      receipts(`rerun ${id}`, Number(exitCode));
    },
  );

  test("passes its workflows with the current packages, and deploys the same files, without drafts or private data", async () => {
    const { inProject, receipts } = openProject();
    const served = await deployProject(inProject("."), "0.7.0", "/blog/");
    const files = readTree(served);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(storedPath("published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(released.filter((name) => !(name in files))).toEqual([]);
    expect(readTree(path.join(served, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    const unpublished = /Ann Rao|Bo Lind|Cy Moss|shows a draft/;
    expect(Object.keys(files).filter((name) => unpublished.test(files[name] ?? ""))).toEqual([]);
    expect(JSON.parse(receipts(`audit ${served} --format json`))).toMatchObject({ figures: 18 });
  });
});
