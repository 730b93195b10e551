import { clearTimeout, setTimeout } from "node:timers";
import { blockedMsMin } from "../limits.ts";
import type { Activity } from "./activity.ts";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** A call in the current order. */
export type Runner = CurrentCall & {
  readonly name: string;
  readonly setAtWork: (isAtWork: boolean) => void;
  /** Its requests that the scheduler has not answered. */
  requests: number;
  isEnded: boolean;
};

/** Finds calls that wait for another call in the same process, as behind a mutex. */
export type Waiting = {
  readonly add: (runner: Runner) => void;
  /** Reports that a call has started, made a request, received an answer or ended. */
  readonly moved: (runner: Runner) => void;
  /** The names of the calls that were taken to wait for another call. */
  readonly blocked: ReadonlySet<string>;
  /** Whether such a call went on by itself, which makes the orders so far unreliable. */
  readonly isMistaken: () => boolean;
  /** Forgets the calls of the previous order. */
  readonly clear: () => void;
};

/**
 * A call that has no request and no timer or I/O of its own can be resumed only by another call, or by a socket
 * that it shares. To rule out the socket, the first such call is given `blockedMsMin`. The scheduler then goes on
 * without it, and looks again whenever any call moves.
 */
export function watchWaiting(activity: Activity, isEnabled: boolean): Waiting {
  const runners = new Set<Runner>();
  const asleep = new Set<Runner>();
  const blocked = new Set<string>();
  let isMistaken = false;
  let timer: NodeJS.Timeout | undefined;
  const look = () => {
    const running = [...runners].filter(({ isEnded }) => !isEnded);
    const silent = running.filter(({ requests }) => requests === 0);
    const isAll = silent.length === running.length;
    if (isAll && blocked.size === 0) return;
    if (silent.some(activity.isPending)) return lookSoon();
    for (const runner of silent) {
      asleep.add(runner);
      // With no other call to run, the scheduler keeps waiting until `idleMsMax`.
      if (isAll) continue;
      blocked.add(runner.name);
      runner.setAtWork(false);
    }
  };
  const lookSoon = () => {
    timer = currentCall.run(undefined, () => setTimeout(look, blocked.size > 0 ? 1 : blockedMsMin));
    timer.unref();
  };
  return {
    add: (runner) => void runners.add(runner),
    moved: (runner) => {
      activity.settle(runner);
      if (!isEnabled || !runners.has(runner)) return;
      isMistaken ||= asleep.has(runner);
      for (const each of asleep) each.setAtWork(true);
      asleep.clear();
      clearTimeout(timer);
      lookSoon();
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
