import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { openDiskCache } from "@receipts/disk/cache.ts";
import { expect, onTestFinished, test } from "vitest";
import { cacheWithStableInputs } from "./cache.ts";

test("a value whose source changed while it was computed is not cached under the old source", async () => {
  const directory = mkdtempSync(path.join(tmpdir(), "receipts-cache-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  let source = "old";
  let computeCount = 0;
  const compute = async () => {
    computeCount += 1;
    if (computeCount === 1) source = "new";
    return Buffer.from(source);
  };
  const get = async () =>
    String(await cacheWithStableInputs(() => [source], compute, openDiskCache(directory)));
  expect(await get()).toBe("new");
  source = "old";
  expect([await get(), await get(), computeCount]).toEqual(["old", "old", 3]);
});
