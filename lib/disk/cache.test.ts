import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { cacheIn } from "./cache.ts";

const folder = mkdtempSync(path.join(os.tmpdir(), "cache-"));
afterAll(() => rmSync(folder, { recursive: true }));

const ask = async (name: string, inputs: readonly string[], text: string) =>
  String(await cacheIn(path.join(folder, name))(inputs, () => Buffer.from(text)));

test.each([
  ["the same inputs", ["a", "bc"], "first"],
  ["another input", ["a", "bd"], "second"],
  ["another order", ["bc", "a"], "second"],
  ["the same letters, split elsewhere", ["ab", "c"], "second"],
  ["an empty input more", ["a", "bc", ""], "second"],
])("%s: %j gets the %s bytes", async (name, inputs, expected) => {
  await ask(name, ["a", "bc"], "first");
  expect(await ask(name, inputs, "second")).toBe(expected);
});

test("a failure is not kept, and callers at the same time all get the bytes", async () => {
  const failing = cacheIn(path.join(folder, "busy"))([], () => Promise.reject(new Error("no")));
  await expect(failing).rejects.toThrow("no");
  expect(await Promise.all([1, 2, 3].map(() => ask("busy", [], "x")))).toEqual(["x", "x", "x"]);
});
