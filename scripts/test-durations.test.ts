import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { inRoot } from "./common/paths.ts";
import { formatSlowestFiles } from "./test-durations.ts";

test("the reporter writes a duration for every file of a real run, including one that fails to load", () => {
  const directory = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-durations-")));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(path.join(directory, "some.test.js"), 'test("passes", () => {});');
  writeFileSync(path.join(directory, "broken.test.js"), 'throw new Error("cannot load");');
  const args = [
    ...["run", "--globals", "--no-isolate", "--maxWorkers=1"],
    `--reporter=${inRoot("scripts", "test-durations.ts")}`,
    "--outputFile.durations=durations.json",
  ];
  const vitest = inRoot("node_modules", "vitest", "vitest.mjs");
  spawnSync(process.execPath, [vitest, ...args], { cwd: directory });
  expect(JSON.parse(readFileSync(path.join(directory, "durations.json"), "utf8"))).toEqual({
    "some.test.js": expect.any(Number),
    "broken.test.js": expect.any(Number),
  });
});

test("formatSlowestFiles lists the ten slowest files, slowest first", () => {
  const seconds = [3, 12, 1, 7, 100, 5, 9, 2, 11, 4, 6, 8];
  const lines = formatSlowestFiles(
    Object.fromEntries(seconds.map((each) => [`${each}.test.ts`, each * 1000 + 40])),
  );
  expect(lines.slice(0, 3)).toEqual([
    "Slowest test files:",
    "  100.0 s  100.test.ts",
    "   12.0 s  12.test.ts",
  ]);
  expect(lines.slice(10)).toEqual(["    3.0 s  3.test.ts"]);
});

test("formatSlowestFiles prints no heading if no file ran", () => {
  expect(formatSlowestFiles({})).toEqual([]);
});
