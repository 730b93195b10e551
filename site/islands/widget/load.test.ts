import { expect, test } from "vitest";
import { lazy } from "./load.ts";

test("lazy shares one load between concurrent callers and retries after a failure", async () => {
  let attempts = 0;
  const load = lazy(async () => {
    attempts += 1;
    if (attempts === 1) throw new Error("offline");
    return attempts;
  });
  await expect(Promise.all([load(), load()])).rejects.toThrow("offline");
  expect([await load(), await load()]).toEqual([2, 2]);
});
