import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { openDiskCache } from "./cache.ts";

const directory = mkdtempSync(path.join(os.tmpdir(), "cache-"));
afterAll(() => rmSync(directory, { recursive: true }));

const getOrCompute = async (name: string, inputs: readonly string[], text: string) =>
  String(await openDiskCache(path.join(directory, name))(inputs, () => Buffer.from(text)));

test.each([
  ["the same inputs", ["a", "bc"], "first"],
  ["a different input", ["a", "bd"], "second"],
  ["the inputs in a different order", ["bc", "a"], "second"],
  ["the same characters split differently", ["ab", "c"], "second"],
  ["an additional empty input", ["a", "bc", ""], "second"],
])("a cache lookup with %s (%j) returns the %s value", async (name, inputs, expected) => {
  await getOrCompute(name, ["a", "bc"], "first");
  expect(await getOrCompute(name, inputs, "second")).toBe(expected);
});

test("a failed computation is not cached, and concurrent callers all get the result", async () => {
  const failing = openDiskCache(path.join(directory, "busy"))([], () =>
    Promise.reject(new Error("no")),
  );
  await expect(failing).rejects.toThrow("no");
  expect(await Promise.all([1, 2, 3].map(() => getOrCompute("busy", [], "x")))).toEqual([
    "x",
    "x",
    "x",
  ]);
});
