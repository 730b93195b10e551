import { createHook } from "node:async_hooks";
import { type CurrentCall, currentCall } from "./current-call.ts";

/** Follows the timers and the I/O that the calls of a race start. */
export type Activity = {
  /** Returns whether a call has a timer or an operation that will resume it. */
  readonly isPending: (call: CurrentCall) => boolean;
  /** Forgets a call's operations other than timers, since it has gone on. */
  readonly settle: (call: CurrentCall) => void;
  /** Returns whether a timer, a file or the network has resumed a call. */
  readonly hasWaited: (call: CurrentCall) => boolean;
  readonly stop: () => void;
};

type Resource = { readonly call: CurrentCall; readonly type: string; readonly object: object };

const immediate = new Set(["PROMISE", "TickObject", "Microtask"]);
const timers = new Set(["Timeout", "Immediate"]);
const outside = /^(Timeout|FS|FILEHANDLE|TCP|PIPE|UDP|TLS|HTTP|GETADDR|PROCESS)/;

export function watchActivity(): Activity {
  const pending = new Map<number, Resource>();
  const waited = new WeakSet<CurrentCall>();
  const hook = createHook({
    init: (id, type, _trigger, object) => {
      const call = immediate.has(type) ? undefined : currentCall.getStore();
      if (call !== undefined) pending.set(id, { call, type, object });
    },
    before: (id) => {
      const resource = pending.get(id);
      if (resource === undefined) return;
      pending.delete(id);
      if (outside.test(resource.type)) waited.add(resource.call);
    },
  }).enable();
  return {
    isPending: (call) => [...pending.values()].some((each) => each.call === call && isLive(each)),
    settle: (call) => {
      for (const [id, each] of pending) {
        if (!isLive(each) || (each.call === call && !timers.has(each.type))) pending.delete(id);
      }
    },
    hasWaited: (call) => waited.has(call),
    stop: () => void hook.disable(),
  };
}

/** Node sets `_destroyed` on a timer that was cleared. The `destroy` hook would report it too, but slows promises. */
function isLive({ object }: Resource): boolean {
  return Reflect.get(object, "_destroyed") !== true;
}
