import { expect, test } from "vitest";
import { measurePeakMemory } from "./memory.ts";

test("peak memory includes what the command allocates, and nothing of the measuring process", () => {
  const ballast = Buffer.alloc(200e6, 1);
  const peak = measurePeakMemory(["--eval", "Buffer.alloc(60e6, 1)"]);
  expect(peak).toBeGreaterThan(60);
  expect(peak).toBeLessThan(ballast.length / 1e6);
});
