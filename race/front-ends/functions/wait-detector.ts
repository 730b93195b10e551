import { clearTimeout, setTimeout } from "node:timers";
import { blockedMsMin } from "../../common/limits.ts";
import type { ActivityTracker } from "./activity.ts";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** A call (one of the race's concurrent functions) that is running in the current interleaving. */
export type RunningCall = CurrentCall & {
  readonly name: string;
  readonly setRunning: (isRunning: boolean) => void;
  /** The number of the call's requests that the scheduler has not answered. */
  pendingRequestCount: number;
  isEnded: boolean;
};

/** Detects calls that are waiting for another call in the same process, for example on a mutex. */
export type WaitDetector = ReturnType<typeof createWaitDetector>;

/**
 * Creates the detector. A call with no pending request, timer or I/O can be resumed only by another call or by a
 * shared socket. To rule out the socket, the detector waits `blockedMsMin` before it first treats a call as blocked.
 * The scheduler then continues without that call, and the detector checks again whenever any call makes progress.
 */
export function createWaitDetector(activity: ActivityTracker, isEnabled: boolean) {
  const calls = new Set<RunningCall>();
  const suspendedCalls = new Set<RunningCall>();
  const blockedCallNames = new Set<string>();
  let hasFalsePositive = false;
  let timer: NodeJS.Timeout | undefined;
  const check = () => {
    const unfinishedCalls = [...calls].filter(({ isEnded }) => !isEnded);
    const idleCalls = unfinishedCalls.filter(
      ({ pendingRequestCount }) => pendingRequestCount === 0,
    );
    const areAllIdle = idleCalls.length === unfinishedCalls.length;
    if (areAllIdle && blockedCallNames.size === 0) return;
    if (idleCalls.some(activity.isPending)) return scheduleCheck();
    for (const call of idleCalls) {
      suspendedCalls.add(call);
      // With no other call to run, the scheduler keeps waiting until `idleMsMax`.
      if (areAllIdle) continue;
      blockedCallNames.add(call.name);
      call.setRunning(false);
    }
  };
  const scheduleCheck = () => {
    timer = currentCall.run(undefined, () =>
      setTimeout(check, blockedCallNames.size > 0 ? 1 : blockedMsMin),
    );
    timer.unref();
  };
  return {
    add: (call: RunningCall) => void calls.add(call),
    /** Reports that a call has started, made a request, received a response or ended. */
    onProgress: (call: RunningCall) => {
      activity.clearPendingIo(call);
      if (!isEnabled || !calls.has(call)) return;
      hasFalsePositive ||= suspendedCalls.has(call);
      for (const suspendedCall of suspendedCalls) suspendedCall.setRunning(true);
      suspendedCalls.clear();
      clearTimeout(timer);
      scheduleCheck();
    },
    /** The names of the calls that were assumed to be waiting for another call. */
    blockedCallNames,
    /**
     * Returns whether a call that was assumed to be waiting continued by itself, which makes the interleavings so far
     * unreliable.
     */
    hasFalsePositive: () => hasFalsePositive,
    /** Forgets the calls of the previous interleaving. */
    clear: () => {
      clearTimeout(timer);
      calls.clear();
      suspendedCalls.clear();
    },
  };
}
