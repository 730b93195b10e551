import { expect, onTestFinished, test, vi } from "vitest";
import { debounced } from "./debounced.ts";

test("what is asked for during a slow call is done once after it", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const waiting: (() => void)[] = [];
  const callsAfterPause = async () => {
    await vi.runAllTimersAsync();
    return waiting.length;
  };
  const check = debounced(() => new Promise((resolve) => waiting.push(resolve)));
  check();
  check();
  expect(await callsAfterPause()).toBe(1);
  check();
  expect(await callsAfterPause()).toBe(1);
  check();
  expect(await callsAfterPause()).toBe(1);
  waiting[0]?.();
  expect(await callsAfterPause()).toBe(2);
  waiting[1]?.();
  expect(await callsAfterPause()).toBe(2);
});
