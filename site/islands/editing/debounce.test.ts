import { expect, onTestFinished, test, vi } from "vitest";
import { debounce } from "./debounce.ts";

test("debounce merges the requests made during a slow call into one further call", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const resolvers: (() => void)[] = [];
  const countCallsAfterDelay = async () => {
    await vi.runAllTimersAsync();
    return resolvers.length;
  };
  const debounced = debounce(() => new Promise((resolve) => resolvers.push(resolve)));
  debounced();
  debounced();
  expect(await countCallsAfterDelay()).toBe(1);
  debounced();
  expect(await countCallsAfterDelay()).toBe(1);
  debounced();
  expect(await countCallsAfterDelay()).toBe(1);
  resolvers[0]?.();
  expect(await countCallsAfterDelay()).toBe(2);
  resolvers[1]?.();
  expect(await countCallsAfterDelay()).toBe(2);
});
