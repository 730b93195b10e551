import { describe, expect, test } from "vitest";
import { fixtureLines, listReleasesWith, readTree } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { forgePage } from "./project-site.ts";
import { restoreProject } from "./restored-project.ts";
import { listLeaks, storedProjects } from "./stored-projects.ts";
import { runScript } from "./support.ts";

const installed = installedPackages("receipts");

test("the table has every release that stored a project", () => {
  expect(storedProjects.map(({ release }) => release)).toEqual(
    listReleasesWith("receipts/project"),
  );
});

describe.for(storedProjects)("the project of release $release", (stored) => {
  const { release, commands = ["status", "rerun", "accept"], addedOutputs = [] } = stored;

  test("reproduces its results, and accept changes no file, run or recording", () => {
    const { inProject, receipts } = restoreProject(installed, release);
    const before = readProject(inProject("."));
    for (const command of commands) receipts(command);
    const after = readProject(inProject("."));
    expect(after.files).toEqual({
      ...before.files,
      ...Object.fromEntries(addedOutputs.map((name) => [name, expect.any(String)])),
    });
    expect(after.runs).toMatchObject(before.runs);
  });

  test.for(stored.forgeries ?? [])(
    "fails the audit when a %s is changed, even with the page's new digest",
    ([, page, from, to, named]) => {
      const { inProject, receipts } = restoreProject(installed, release);
      forgePage(inProject("../published"), page, from, to);
      const problems: { kind: string }[] = JSON.parse(
        receipts("audit ../published --format json", 1),
      ).problems;
      expect(new Set(problems.map(({ kind }) => kind))).toEqual(new Set(["wrong figure"]));
      if (named === undefined) return;
      expect(problems).toHaveLength(1);
      expect(JSON.stringify(problems)).toContain(named);
    },
  );
});

test.for(storedProjects.filter(({ report }) => report !== undefined))(
  "the published copy of release $release passes audit --rerun",
  ({ release, isPartial, report }) => {
    const { receipts } = restoreProject(installed, release);
    const flags = `--rerun${isPartial ? " --allow-partial" : ""} --format json`;
    const actual = JSON.parse(receipts(`audit ../published ${flags}`));
    expect(actual).toMatchObject({ ...report, problems: [] });
  },
);

test.for(storedProjects.filter(({ secrets }) => secrets !== undefined))(
  "the project of release $release is published again without its private data",
  ({ release }) => {
    const { inProject, receipts } = restoreProject(installed, release);
    const stored = readTree(inProject("../published"));
    // `publish` replaces its own earlier copy, but not a site that Astro has built.
    const copy = "execution.json" in stored ? "../published" : "../new-copy";
    receipts(`publish ${copy}`);
    const files = readTree(inProject(copy));
    expect(files["execution.json"]).not.toBe(stored["execution.json"]);
    expect(listLeaks(release, files)).toEqual([]);
    receipts(`audit ${copy}`);
  },
);

const edits = listReleasesWith("receipts/edits.txt").flatMap((release) =>
  fixtureLines(`${release}/receipts/edits.txt`).map((line) => [release, ...line.split(" | ")]),
);

test.for(edits)(
  "the project of release %s gives exit code %s for the recorded run %s after: %s",
  async ([release = "", exitCode, id, edit = ""]) => {
    const { inProject, receipts } = restoreProject(installed, release);
    await runScript(inProject("."), edit);
    receipts(`rerun ${id}`, Number(exitCode));
  },
);

/** Reads a project's own files and its runs. The manifest's text is left out, because it may gain fields. */
function readProject(directory: string) {
  const { "deploy-manifest.json": manifest = "", ...tree } = readTree(directory);
  const runs: { id: string; recorded?: { seal?: object } }[] = JSON.parse(manifest).runs;
  return {
    files: Object.fromEntries(
      Object.entries(tree).filter(([name]) => !/^\.(?:git|receipts)\//.test(name)),
    ),
    // A seal changes when the digests of withheld outputs get a key.
    runs: runs.map(({ id, recorded }) => [
      id,
      recorded && { ...recorded, seal: Boolean(recorded.seal) },
    ]),
  };
}
