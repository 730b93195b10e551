import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { cacheIn } from "@receipts/disk/cache.ts";
import { expect, onTestFinished, test } from "vitest";
import { cachedFrom } from "./cache.ts";

test("what was made while its source was saved anew is not kept for the old source", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "receipts-cache-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let source = "old";
  let made = 0;
  const make = async () => {
    made += 1;
    if (made === 1) source = "new";
    return Buffer.from(source);
  };
  const get = async () => String(await cachedFrom(() => [source], make, cacheIn(folder)));
  expect(await get()).toBe("new");
  source = "old";
  expect([await get(), await get(), made]).toEqual(["old", "old", 3]);
});
