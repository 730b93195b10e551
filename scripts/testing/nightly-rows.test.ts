import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { selectNightlyTests } from "./nightly-rows.ts";
import { isNightly, listTestFiles } from "./test-files.ts";

const files = listTestFiles();
const selected = selectNightlyTests(files);

test.for([
  ["is a nightly file", (file: string) => isNightly(file)],
  ["marks its own rows", (file: string) => /\.\.\.nightly\(/.test(read(file))],
  ["takes its seeds from a helper", (file: string) => /support\/property\.ts";$/m.test(read(file))],
  ["calls a shared suite", (file: string) => /concurrency\.conformance\.ts";$/m.test(read(file))],
] as const)("test:nightly selects each file that %s", ([, matches]) => {
  const expected = files.filter(matches);
  expect(expected).not.toEqual([]);
  expect(expected.filter((file) => !selected.includes(file))).toEqual([]);
});

test("test:nightly leaves out a file without nightly rows", () => {
  const file = "scripts/testing/test-report.test.ts";
  expect([files.includes(file), selected.includes(file)]).toEqual([true, false]);
});

function read(file: string): string {
  return readFileSync(inRoot(file), "utf8");
}
