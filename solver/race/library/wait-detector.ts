import { clearTimeout, setTimeout } from "node:timers";
import { blockedMsMin } from "../limits.ts";
import type { ActivityTracker } from "./activity.ts";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** A call in the current interleaving. */
export type RunningCall = CurrentCall & {
  readonly name: string;
  readonly setRunning: (isRunning: boolean) => void;
  /** Its requests that the scheduler has not answered. */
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
  /** Returns whether such a call continued by itself, which makes the interleavings so far unreliable. */
  readonly isMistaken: () => boolean;
  /** Forgets the calls of the previous interleaving. */
  readonly clear: () => void;
};

/**
 * Creates the detector. A call that has no request and no timer or I/O of its own can be resumed only by another call,
 * or by a socket that it shares. To rule out the socket, the first such call is given `blockedMsMin`. The scheduler
 * then continues without it, and checks again whenever any call makes progress.
 */
export function createWaitDetector(activity: ActivityTracker, isEnabled: boolean): WaitDetector {
  const runners = new Set<RunningCall>();
  const asleep = new Set<RunningCall>();
  const blocked = new Set<string>();
  let isMistaken = false;
  let timer: NodeJS.Timeout | undefined;
  const check = () => {
    const running = [...runners].filter(({ isEnded }) => !isEnded);
    const silent = running.filter(({ requests }) => requests === 0);
    const areAllSilent = silent.length === running.length;
    if (areAllSilent && blocked.size === 0) return;
    if (silent.some(activity.isPending)) return scheduleCheck();
    for (const runner of silent) {
      asleep.add(runner);
      // With no other call to run, the scheduler keeps waiting until `idleMsMax`.
      if (areAllSilent) continue;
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
      isMistaken ||= asleep.has(runner);
      for (const each of asleep) each.setRunning(true);
      asleep.clear();
      clearTimeout(timer);
      scheduleCheck();
    },
    blocked,
    isMistaken: () => isMistaken,
    clear: () => {
      clearTimeout(timer);
      runners.clear();
      asleep.clear();
    },
  };
}
