import { expect, onTestFinished, test, vi } from "vitest";
import { debounce } from "./debounce.ts";

test("merges requests made during a slow call into one more call after it", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const resolvers: (() => void)[] = [];
  const callsAfterPause = async () => {
    await vi.runAllTimersAsync();
    return resolvers.length;
  };
  const check = debounce(() => new Promise((resolve) => resolvers.push(resolve)));
  check();
  check();
  expect(await callsAfterPause()).toBe(1);
  check();
  expect(await callsAfterPause()).toBe(1);
  check();
  expect(await callsAfterPause()).toBe(1);
  resolvers[0]?.();
  expect(await callsAfterPause()).toBe(2);
  resolvers[1]?.();
  expect(await callsAfterPause()).toBe(2);
});
