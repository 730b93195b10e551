import { spawnSync } from "node:child_process";
import { afterEach, expect, test, vi } from "vitest";
import { inRoot } from "../common/paths.ts";
import { parseTestArguments } from "./test-arguments.ts";
import { selectFiles, toVitestFilters } from "./test-files.ts";

afterEach(() => vi.unstubAllEnvs());

const quick = "money/a.test.ts";
const nightly = "money/b.nightly.test.ts";
const page = "tests/site/money.test.ts";
const directory = [quick, nightly];

test.for([
  ["a directory selects no nightly file", ["money/"], undefined, [quick]],
  ["a word also selects files by their names", ["money"], undefined, [quick, page]],
  ["the root selects every file of CI", ["./"], undefined, [quick, page]],
  ["a path without matches adds no nightly file", ["money/", "none"], undefined, [quick]],
  ["TEST_ALL adds a directory's nightly files", ["money/"], "1", directory],
  ["a nightly file can be named beside another file", [quick, nightly], undefined, directory],
] as const)("%s", ([, paths, testAll, expected]) => {
  vi.stubEnv("TEST_ALL", testAll);
  vi.stubEnv("INIT_CWD", undefined);
  expect(selectFiles([quick, nightly, page], paths)).toEqual(expected);
});

test.for([
  ["--bail 1", "quick", "", "--bail 1"],
  ["ledger/", "quick e2e nightly", "ledger/", ""],
  ["--project quick ledger/", "quick", "ledger/", "--project quick"],
  ["race/ --project=e2e", "e2e", "race/", "--project=e2e"],
  ["-t money money --run lib", "quick e2e nightly", "money lib", "-t money --run"],
] as const)("npm test -- %s selects from the sets %s", ([line, ...expected]) => {
  vi.stubEnv("TEST_ALL", undefined);
  const { sets, paths, options } = parseTestArguments("quick", line.split(" "));
  expect([sets, paths, options].map((words) => words.join(" "))).toEqual(expected);
});

test("a line number reaches Vitest with its own file only", () => {
  expect(toVitestFilters([quick, page], [`${quick}:12`, `${quick}:30`, page])).toEqual([
    `${inRoot(quick)}:12`,
    `${inRoot(quick)}:30`,
    inRoot(page),
  ]);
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
  ["test-nightly.ts", undefined, true],
] as const)(
  "%s with a path and TEST_ALL=%s runs nightly cases: %s",
  ([script, TEST_ALL, expected]) => {
    const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(probe)}`;
    const { stdout } = spawnSync(process.execPath, [inRoot("scripts", script), "ledger/money/"], {
      encoding: "utf8",
      env: { ...process.env, NODE_OPTIONS, TEST_ALL },
    });
    expect(stdout).toContain(`nightly cases: ${expected}`);
  },
);
