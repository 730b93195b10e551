import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createLatestRunner, type RunTicket } from "./latest-run.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function createRunner() {
  const runs: { readonly ticket: RunTicket; readonly finish: () => void }[] = [];
  const request = createLatestRunner(
    (ticket) => new Promise((finish) => runs.push({ ticket, finish })),
    () => runs.at(-1)?.finish(),
  );
  return { runs, request };
}

test("requests that arrive during a run make it outdated, and are served by one further run", async () => {
  const { runs, request } = createRunner();
  void request();
  expect(runs[0]?.ticket.isLatest()).toBe(true);
  const served = Promise.all([request(), request()]);
  expect(runs.map(({ ticket }) => ticket.isLatest())).toEqual([false]);
  runs[0]?.finish();
  await vi.runAllTimersAsync();
  expect(runs[1]?.ticket.isLatest()).toBe(true);
  runs[1]?.finish();
  await served;
  expect(runs).toHaveLength(2);
});

test.each([
  ["is outdated while the worker loads", ["request", "wait"], 1],
  ["is long, but still the latest", ["progress", "wait"], 1],
  ["is outdated, and then becomes long", ["progress", "request", "wait"], 2],
  ["is long, and then becomes outdated", ["progress", "wait", "request"], 2],
] as const)(
  "a run is stopped only if it is both long and outdated: it %s",
  async (_, steps, count) => {
    const { runs, request } = createRunner();
    void request();
    for (const step of steps) {
      if (step === "request") void request();
      if (step === "progress") runs[0]?.ticket.onProgress();
      await vi.advanceTimersByTimeAsync(step === "wait" ? 60_000 : 0);
    }
    expect(runs).toHaveLength(count);
  },
);
