import { spawnSync } from "node:child_process";
import { afterEach, expect, test, vi } from "vitest";
import { inRoot } from "../common/paths.ts";
import { selectFiles } from "./test-files.ts";

afterEach(() => vi.unstubAllEnvs());

const quick = "a.test.ts";
const nightly = "b.nightly.test.ts";
const directory = [quick, nightly];

test.for([
  ["a directory selects no nightly file", [directory], undefined, [quick]],
  ["a path without matches adds no nightly file", [directory, []], undefined, [quick]],
  ["TEST_ALL adds a directory's nightly files", [directory], "1", directory],
  ["a nightly file can be named beside another file", [[quick], [nightly]], undefined, directory],
] as const)("%s", ([, matchesByPath, testAll, expected]) => {
  vi.stubEnv("TEST_ALL", testAll);
  expect(selectFiles(matchesByPath)).toEqual(expected);
});

// Prints what the tests would see, and ends Vitest before it loads them.
const probe = `if (process.argv[1].endsWith("vitest.mjs")) {
  const { includesNightly } = await import("${import.meta.resolve("../../tests/support/nightly.ts")}");
  console.log("nightly cases: " + includesNightly);
  process.exit(0);
}`;

test.for([
  ["test-unit.ts", undefined, false],
  ["test-unit.ts", "1", true],
  ["test.ts", undefined, false],
] as const)(
  "%s with a path and TEST_ALL=%s runs nightly cases: %s",
  ([script, TEST_ALL, expected]) => {
    const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(probe)}`;
    const { stdout } = spawnSync(
      process.execPath,
      [inRoot("scripts", script), "money/split.test.ts"],
      {
        encoding: "utf8",
        env: { ...process.env, NODE_OPTIONS, TEST_ALL },
      },
    );
    expect(stdout).toContain(`nightly cases: ${expected}`);
  },
);
