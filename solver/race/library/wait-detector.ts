import { clearTimeout, setTimeout } from "node:timers";
import { blockedMsMin } from "../limits.ts";
import type { ActivityTracker } from "./activity.ts";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** A call in the current interleaving. */
export type RunningCall = CurrentCall & {
  readonly name: string;
  readonly setRunning: (isRunning: boolean) => void;
  /** The number of the call's requests that the scheduler has not answered. */
  requests: number;
  isEnded: boolean;
};

/** Finds calls that wait for another call in the same process, as behind a mutex. */
export type WaitDetector = {
  readonly add: (runner: RunningCall) => void;
  /** Reports that a call has started, made a request, received a response or ended. */
  readonly onProgress: (runner: RunningCall) => void;
  /** The names of the calls that were assumed to be waiting for another call. */
  readonly blocked: ReadonlySet<string>;
  /**
   * Returns whether a call that was assumed to be waiting continued by itself, which makes the interleavings so far
   * unreliable.
   */
  readonly hasFalsePositive: () => boolean;
  /** Forgets the calls of the previous interleaving. */
  readonly clear: () => void;
};

/**
 * Creates the detector. A call with no pending request, timer or I/O can be resumed only by another call or by a
 * shared socket. To rule out the socket, the detector waits `blockedMsMin` for the first such call. The scheduler then
 * continues without that call, and the detector checks again whenever any call makes progress.
 */
export function createWaitDetector(activity: ActivityTracker, isEnabled: boolean): WaitDetector {
  const runners = new Set<RunningCall>();
  const suspendedCalls = new Set<RunningCall>();
  const blocked = new Set<string>();
  let hasFalsePositive = false;
  let timer: NodeJS.Timeout | undefined;
  const check = () => {
    const running = [...runners].filter(({ isEnded }) => !isEnded);
    const idleCalls = running.filter(({ requests }) => requests === 0);
    const areAllIdle = idleCalls.length === running.length;
    if (areAllIdle && blocked.size === 0) return;
    if (idleCalls.some(activity.isPending)) return scheduleCheck();
    for (const runner of idleCalls) {
      suspendedCalls.add(runner);
      // With no other call to run, the scheduler keeps waiting until `idleMsMax`.
      if (areAllIdle) continue;
      blocked.add(runner.name);
      runner.setRunning(false);
    }
  };
  const scheduleCheck = () => {
    timer = currentCall.run(undefined, () =>
      setTimeout(check, blocked.size > 0 ? 1 : blockedMsMin),
    );
    timer.unref();
  };
  return {
    add: (runner) => void runners.add(runner),
    onProgress: (runner) => {
      activity.settle(runner);
      if (!isEnabled || !runners.has(runner)) return;
      hasFalsePositive ||= suspendedCalls.has(runner);
      for (const each of suspendedCalls) each.setRunning(true);
      suspendedCalls.clear();
      clearTimeout(timer);
      scheduleCheck();
    },
    blocked,
    hasFalsePositive: () => hasFalsePositive,
    clear: () => {
      clearTimeout(timer);
      runners.clear();
      suspendedCalls.clear();
    },
  };
}
