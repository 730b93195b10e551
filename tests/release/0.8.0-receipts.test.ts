import { cpSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixtureLines, fixturePath, readTree, scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { buildProject, deployProject, forgePage, listResults } from "./project-site.ts";
import { readRecordings, restoreProject } from "./restored-project.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.8.0");
const storedPath = (name: string) => fixturePath(`0.8.0/receipts/${name}`);

describe("a site published by release 0.8.0", () => {
  test("passes --rerun, which compares 18 figures and reruns only the run that is not recorded", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({ figures: 18, runs: 4, reran: 1, recorded: 3, problems: [] });
  });

  test.for([
    ["figure from a CSV input", "components", ">7,440.5<", ">7,440.6<"],
    ["scaled figure", "components", ">237 ms<", ">238 ms<"],
    ["table with a scaled column", "components", ">62.5</td>", ">62.6</td>"],
    ["chart's table of printed CSV", "components", ">9708</td>", ">9709</td>"],
    ["listing of an input", "components", "> 10,31,25<", "> 10,31,26<"],
    ["listing of an output", "components", "> 4711<", "> 4712<"],
    ["transcript", "components", "0.118}</samp>", "0.119}</samp>"],
    ["table marker in MDX", "components", "<td>Brig</td>", "<td>Bern</td>"],
    ["marker with CSV options", "markers", ">12400<", ">12401<"],
    ["marker of stderr", "markers", ">0.118<", ">0.119<"],
    ["marker with a shortened file name", "markers", ">0.237<", ">0.238<"],
    ["table marker of printed CSV", "markers", ">542</td>", ">543</td>"],
  ] as const)(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, post, from, to]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), `posts/${post}/index.html`, from, to);
      const { problems } = JSON.parse(receipts("audit ../published --format json", 1));
      expect(problems).toHaveLength(1);
      expect(JSON.stringify(problems)).toContain("towns");
    },
  );
});

describe("a project created by release 0.8.0", () => {
  test("reproduces its results, and accept changes no output, page or recording", () => {
    const { inProject, receipts } = openProject();
    receipts("rerun");
    receipts("accept");
    for (const name of ["accepted", "src"]) {
      expect(readTree(inProject(name))).toEqual(readTree(storedPath(`project/${name}`)));
    }
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(3);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
  });

  test.each(fixtureLines("0.8.0/receipts/edits.txt").map((line) => line.split(" | ")))(
    "gives exit code %s for the recorded run %s after: %s",
    async (exitCode, id, edit) => {
      const { inProject, receipts } = openProject();
      await runScript(inProject("."), edit);
      receipts(`rerun ${id}`, Number(exitCode));
    },
  );

  test("deploys the same files and figures without its unread input, and --against finds a changed word", async () => {
    const { inProject, receipts } = openProject();
    const served = await deployProject(inProject("."), undefined, "/blog/");
    const files = readTree(served);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(storedPath("published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(released.filter((name) => !(name in files))).toEqual([]);
    expect(readTree(path.join(served, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    expect(files["receipts/artifacts/notes/stdout.txt"]).toBe("73\n");
    expect(Object.keys(files).filter((name) => files[name]?.includes("Ann Rao"))).toEqual([]);
    expect(JSON.parse(receipts(`audit ${served} --format json`))).toMatchObject({ figures: 18 });
    expect(listResults(served)).toHaveLength(13);
    expect(listResults(served)).toEqual(listResults(storedPath("published")));

    const copy = scratchDirectory();
    cpSync(served, copy, { recursive: true });
    forgePage(copy, "posts/components/index.html", "people live there", "people work there");
    const { rebuild } = JSON.parse(receipts(`audit ${copy} --against ${served} --format json`, 1));
    expect(rebuild).toMatchObject({ differing: 1, reproduced: 1, hints: [] });
  });

  test("shows its own text for the message digestsInManifest on the page of a run with many inputs", async () => {
    const { inProject, receipts } = openProject();
    const config = readFileSync(inProject("astro.config.mjs"), "utf8");
    const option = 'messages: { en: { digestsInManifest: "See the list." } },';
    writeFileSync(inProject("astro.config.mjs"), config.replace("receipts({", `$& ${option}`));
    await runScript(
      inProject("."),
      "mkdir days; for day in {1..201}; do echo $day >days/$day.txt; done; git add days",
    );
    receipts("add days --reads days/*.txt -- echo done");
    receipts("accept");
    await buildProject(inProject("."), "/");
    expect(readFileSync(inProject("dist/receipts/runs/days/index.html"), "utf8")).toContain(
      ">See the list.<",
    );
  });
});
