import { createHook } from "node:async_hooks";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** Tracks the timers and the I/O that the calls of a race start. */
export type ActivityTracker = {
  /** Returns whether a call has a timer or an operation that will resume it. */
  readonly isPending: (call: CurrentCall) => boolean;
  /** Forgets a call's operations other than timers, since the call has made progress. */
  readonly settle: (call: CurrentCall) => void;
  /** Returns whether a timer, a file or the network has resumed a call. */
  readonly hasWaited: (call: CurrentCall) => boolean;
  readonly stop: () => void;
};

type Resource = { readonly call: CurrentCall; readonly type: string; readonly object: object };

const microtaskTypes = new Set(["PROMISE", "TickObject", "Microtask"]);
const timerTypes = new Set(["Timeout", "Immediate"]);
const externalTypes = /^(Timeout|FS|FILEHANDLE|TCP|PIPE|UDP|TLS|HTTP|GETADDR|PROCESS)/;

export function createActivityTracker(): ActivityTracker {
  const pending = new Map<number, Resource>();
  const resumedCalls = new WeakSet<CurrentCall>();
  const hook = createHook({
    init: (id, type, _trigger, object) => {
      const call = microtaskTypes.has(type) ? undefined : currentCall.getStore();
      if (call !== undefined) pending.set(id, { call, type, object });
    },
    before: (id) => {
      const resource = pending.get(id);
      if (resource === undefined) return;
      pending.delete(id);
      if (externalTypes.test(resource.type)) resumedCalls.add(resource.call);
    },
  }).enable();
  return {
    isPending: (call) => [...pending.values()].some((each) => each.call === call && isLive(each)),
    settle: (call) => {
      for (const [id, each] of pending) {
        if (!isLive(each) || (each.call === call && !timerTypes.has(each.type))) pending.delete(id);
      }
    },
    hasWaited: (call) => resumedCalls.has(call),
    stop: () => void hook.disable(),
  };
}

/**
 * Returns false for a cleared timer, on which Node sets `_destroyed`. The `destroy` async hook would report that too,
 * but it slows down promises.
 */
function isLive({ object }: Resource): boolean {
  return Reflect.get(object, "_destroyed") !== true;
}
