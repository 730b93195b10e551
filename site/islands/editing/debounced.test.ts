import { expect, test } from "vitest";
import { debounced } from "./debounced.ts";

test("what is asked for during a slow call is done once after it", async () => {
  const waiting: (() => void)[] = [];
  const check = debounced(() => new Promise((resolve) => waiting.push(resolve)));
  check();
  check();
  await expect.poll(() => waiting.length).toBe(1);
  check();
  await new Promise((resolve) => setTimeout(resolve, 100));
  check();
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(waiting.length).toBe(1);
  waiting[0]?.();
  await expect.poll(() => waiting.length).toBe(2);
  waiting[1]?.();
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(waiting.length).toBe(2);
});
