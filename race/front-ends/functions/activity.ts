import { createHook } from "node:async_hooks";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** Tracks the timers and I/O operations that are started by the calls (the concurrent functions) of a race. */
export type ActivityTracker = ReturnType<typeof createActivityTracker>;

type Resource = { readonly call: CurrentCall; readonly type: string; readonly object: object };

const microtaskTypes = new Set(["PROMISE", "TickObject", "Microtask"]);
const timerTypes = new Set(["Timeout", "Immediate"]);
const externalTypePattern = /^(Timeout|FS|FILEHANDLE|TCP|PIPE|UDP|TLS|HTTP|GETADDR|PROCESS)/;

export function createActivityTracker() {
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
      if (externalTypePattern.test(resource.type)) resumedCalls.add(resource.call);
    },
  }).enable();
  return {
    /** Returns whether a call has a pending timer or I/O operation that will resume it. */
    isPending: (call: CurrentCall) =>
      [...pending.values()].some((resource) => resource.call === call && isLive(resource)),
    /** Forgets a call's pending operations, except for timers. It is called whenever the call makes progress. */
    clearPendingIo: (call: CurrentCall) => {
      for (const [id, resource] of pending) {
        if (!isLive(resource) || (resource.call === call && !timerTypes.has(resource.type)))
          pending.delete(id);
      }
    },
    /** Returns whether a timer, a file or the network has resumed a call. */
    hasWaited: (call: CurrentCall) => resumedCalls.has(call),
    stop: () => void hook.disable(),
  };
}

/**
 * Returns whether a resource is still active. Node sets `_destroyed` on a timer that was cleared. The `destroy` async
 * hook would report the same thing, but enabling it slows down promises.
 */
function isLive({ object }: Resource): boolean {
  return Reflect.get(object, "_destroyed") !== true;
}
