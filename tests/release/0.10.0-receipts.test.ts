import { appendFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { buildProject, forgePage, listResults } from "./project-site.ts";
import { readRecordings, restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.10.0");
const storedPath = (name: string) => fixturePath(`0.10.0/receipts/${name}`);
const postFile = "posts/trees/index.html";

describe("a site published by release 0.10.0", () => {
  test("passes --rerun, which compares 12 figures, reproduces 1 run, counts 1 as recorded and names the commit", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({
      figures: 12,
      reproduced: 1,
      recorded: 1,
      commit: { sha: "eae817bb8c0dfc72137db29d18f71d5108b0dc02", clean: true },
      problems: [],
    });
  });

  test.for([
    ["figure of a selected record", ">717<", ">718<"],
    ["name in an object's table", ">spring<", ">summer<"],
    ["value in an object's table", ">41</td>", ">42</td>"],
    ["name in the table of an object's chart", ">north</th>", ">upper</th>"],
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

describe("a project created by release 0.10.0", () => {
  test("keeps every output, page and recording when accept runs", () => {
    const { inProject, receipts } = openProject();
    receipts("accept");
    for (const name of ["accepted", "src", "trees", "laps"])
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(1);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
  });

  test("gets its stored outputs from restoreOutputs, and a failed run from refreshPreview", () => {
    const { inProject } = openProject();
    symlinkSync(path.dirname(installed.directoryOf("receipts")), inProject("../node_modules"));
    const evaluate = (code: string) => {
      const program = `import { refreshPreview, restoreOutputs } from "receipts"; ${code}`;
      const { status, stdout, stderr } = runNode(
        ["--input-type=module", "--eval", program],
        inProject("."),
      );
      expect(status, stderr).toBe(0);
      return stdout;
    };
    evaluate("await restoreOutputs()");
    expect(readTree(inProject(".receipts/artifacts"))).toMatchObject(
      readTree(storedPath("published/receipts/artifacts")),
    );

    appendFileSync(inProject("trees/count.mjs"), "process.exit(1);\n");
    const preview = evaluate(`const preview = await refreshPreview({ allowUnavailable: true });
      console.log(JSON.stringify({ ...preview, outdated: [...preview.outdated.keys()] }));`);
    expect(JSON.parse(preview)).toMatchObject({
      error: expect.any(String),
      hasFailed: true,
      outdated: ["trees"],
      inputs: expect.arrayContaining([expect.stringMatching(/trees\/count\.mjs$/)]),
    });
  });

  test("builds the same files, outputs and figures, and a Rerun with an editor", async () => {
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
    expect(JSON.parse(receipts("audit dist --format json"))).toMatchObject({ figures: 12 });
    expect(listResults(site, "trees").slice(0, 4)).toEqual(["717", "405", "53", "58.25"]);
    expect(listResults(site, "trees")).toEqual(listResults(storedPath("published"), "trees"));

    const post = files[postFile] ?? "";
    expect(post).toMatch(/<receipts-rerun .*<textarea[^>]*>\s*oak,312/s);
    expect(Object.keys(files)).toContain(/_astro\/rerun-frame-\w+\.html/.exec(post)?.[0]);
  });
});
