import { existsSync, rmSync } from "node:fs";
import { expect, test } from "vitest";
import { editRuns } from "../../git/repository.testing.ts";
import { artifactsDirectory, inRoot, manifestPath } from "../../project.ts";
import { read, write } from "../../runs/discovery/project.testing.ts";
import { editScripts, newPipeline, readResult, receipts } from "../pipeline.testing.ts";

const newProject = () =>
  newPipeline({ copy: "cp data/a.csv data/b.csv", show: "cat data/*.csv", other: "echo 0" });

/** Runs a command, and returns the IDs of the runs that it executed. */
async function listExecuted(command: string): Promise<readonly string[]> {
  const readStarts = (): Record<string, { usage: unknown }> =>
    JSON.parse(read(`${artifactsDirectory}/reuse.json`)).runs;
  const before = readStarts();
  await receipts(command);
  const after = Object.entries(readStarts());
  return after
    .filter(([id, { usage }]) => JSON.stringify(usage) !== JSON.stringify(before[id]?.usage))
    .map(([id]) => id);
}

test.for([
  ["nothing has changed", () => {}, []],
  ["an input has changed", () => write("data/a.csv", "2\n"), ["copy", "show"]],
  ["a wildcard has a new match", () => write("data/c.csv", "3\n"), ["show"]],
  ["an accepted file is missing", () => rmSync(inRoot("accepted/other/stdout.txt")), ["other"]],
  ["a copy is missing", () => rmSync(inRoot("data/b.csv")), ["copy"]],
  [
    "a stored output is edited",
    () => write(`${artifactsDirectory}/other/stdout.txt`, "1\n"),
    ["other"],
  ],
  [
    "a command is edited",
    () => editRuns((run) => (run.id === "other" ? { ...run, command: ["sh", "./other.sh"] } : run)),
    ["other"],
  ],
] as const)("if %s, accept executes only the affected runs", async ([, change, expected]) => {
  await newProject();
  // A copied project has new files, so its cache is outdated.
  await receipts("accept");
  await change();
  expect(await listExecuted("accept")).toEqual(expected);
  await receipts("rerun --all");
});

test("accept executes a run that is named, and otherwise counts it as cached", async () => {
  await newProject();
  await receipts("accept");
  expect(await receipts("accept")).toContain("3 runs; 3 cached");
  expect(await listExecuted("accept other")).toEqual(["other"]);
});

test("accept --all skips no run", async () => {
  await newProject();
  await receipts("accept");
  const manifest = read(manifestPath);
  expect(await listExecuted("accept --all")).toEqual(["copy", "other", "show"]);
  expect(read(manifestPath)).toBe(manifest);
});

test("a changed result that rerun has cached is still executed twice, so that varying output is refused", async () => {
  await newProject();
  editScripts({ other: "head -c8 /dev/urandom | od -x" });
  await receipts("rerun", 1);
  await receipts("accept", 1);
  expect(readResult("other")).toBe("0");
});

test("a skipped run executes once another writes into its wildcard, and a dropped output is no longer stored", async () => {
  await newProject();
  await receipts("accept");
  editScripts({ copy: "echo 1", other: "echo 5 >data/c.csv" });
  await receipts("accept");
  expect(readResult("show")).toBe("1 5");
  expect(existsSync(inRoot(artifactsDirectory, "copy/data/b.csv"))).toBe(false);
});
