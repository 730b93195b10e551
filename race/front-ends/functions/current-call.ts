import { AsyncLocalStorage } from "node:async_hooks";

/** The call (one of a race's concurrent functions) that is running in the current asynchronous context. */
export type CurrentCall = { readonly step: (name: string) => Promise<void> };

// A process can load both the ES module build and the CommonJS build of this package. They must share one
// AsyncLocalStorage, so it is stored on `globalThis`.
const key = Symbol.for("yichus.race.current-call");
if (!Reflect.has(globalThis, key)) Reflect.set(globalThis, key, new AsyncLocalStorage());

export const currentCall: AsyncLocalStorage<CurrentCall | undefined> = Reflect.get(globalThis, key);
