import path from "node:path";
import { describe, expect, test } from "vitest";
import { fixturePath, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { deployProject, forgePage, listResults } from "./project-site.ts";
import { readRecordings, restoreProject } from "./restored-project.ts";

const installed = installedPackages("receipts");
const openProject = () => restoreProject(installed, "0.9.0");
const storedPath = (name: string) => fixturePath(`0.9.0/receipts/${name}`);

describe("a site published by release 0.9.0", () => {
  test("passes --rerun, which compares 5 figures, reproduces 2 runs and names the 3 recorded ones", () => {
    const report = JSON.parse(openProject().receipts("audit ../published --rerun --format json"));
    expect(report).toMatchObject({ figures: 5, runs: 5, reproduced: 2, recorded: 3, problems: [] });
    const notChecked: { run?: string }[] = report.notChecked;
    expect(notChecked.flatMap(({ run }) => run ?? []).sort()).toEqual([
      "laps/best",
      "laps/time",
      "notes",
    ]);
  });

  test.for([
    ["recorded figure", "laps/time", ">61.5<", ">61.6<"],
    ["table with one format", "sorts", ">1.25<", ">1.26<"],
    ["chart's table with one format", "sorts", ">1.255<", ">1.256<"],
  ] as const)(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, run, from, to]) => {
      const { inProject, receipts } = openProject();
      forgePage(inProject("../published"), "posts/components/index.html", from, to);
      const { problems } = JSON.parse(receipts("audit ../published --format json", 1));
      expect(problems).toMatchObject([{ kind: "wrong figure" }]);
      expect(JSON.stringify(problems)).toContain(run);
    },
  );
});

describe("a project created by release 0.9.0", () => {
  test("keeps every output, page and recording when accept runs", () => {
    const { inProject, receipts } = openProject();
    receipts("accept");
    expect(readTree(inProject("accepted"))).toEqual(readTree(storedPath("project/accepted")));
    expect(readTree(inProject("src"))).toMatchObject(readTree(storedPath("project/src")));
    const recordings = readRecordings(inProject("deploy-manifest.json"));
    expect(recordings).toHaveLength(3);
    expect(recordings).toMatchObject(readRecordings(storedPath("project/deploy-manifest.json")));
  });

  test("deploys the same files and figures from a fresh clone, with the post that git ignores", async () => {
    const { inProject, receipts } = openProject();
    const served = await deployProject(inProject("."), undefined, "/blog/");
    const files = readTree(served);
    // The names in _astro/ contain digests.
    const released = Object.keys(readTree(storedPath("published"))).filter(
      (name) => !name.startsWith("_astro/"),
    );
    expect(released.filter((name) => name.startsWith("tags/"))).toHaveLength(4);
    expect(released.filter((name) => !(name in files))).toEqual([]);
    expect(readTree(path.join(served, "receipts/artifacts"))).toEqual(
      readTree(storedPath("published/receipts/artifacts")),
    );
    expect(JSON.parse(receipts(`audit ${served} --format json`))).toMatchObject({ figures: 5 });
    expect(listResults(served)).toHaveLength(5);
    expect(listResults(served)).toEqual(listResults(storedPath("published")));
    expect(files["posts/notebook/index.html"]).toContain("It has 4711 rows.");
    expect(files["sitemap-0.xml"]).toContain("/blog/posts/notebook/");

    const post = files["posts/components/index.html"];
    expect(post?.match(/<a [^>]*receipts-recorded-figure[^>]* data-recorded=/g)).toHaveLength(3);
    expect(post).toContain('class="receipts-baseline"');
    expect(post).toContain('<a href="/blog/posts/notebook/"');
    expect(post).toContain('<img src="/blog/favicon.svg"');
  });
});
