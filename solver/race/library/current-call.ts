import { AsyncLocalStorage } from "node:async_hooks";

/** The race call that owns the current asynchronous context. */
export type CurrentCall = { readonly step: (name: string) => Promise<void> };

// A process can load both the ES module and the CommonJS build, which have to share the storage.
const key = Symbol.for("yichus.race.current-call");
if (!Reflect.has(globalThis, key)) Reflect.set(globalThis, key, new AsyncLocalStorage());

export const currentCall: AsyncLocalStorage<CurrentCall | undefined> = Reflect.get(globalThis, key);
