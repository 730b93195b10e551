import { AsyncResource } from "node:async_hooks";

/** Returns the current asynchronous context, with the stores of every `AsyncLocalStorage`. */
export function captureContext(): AsyncResource {
  return new AsyncResource("yichus");
}

/**
 * Runs a function in the context of no request. A request may have opened the admitter, or even imported this module, and
 * Node has no API for an empty context. So this removes the symbols under which a resource keeps the stores.
 */
export function runOutsideRequests<Result>(run: () => Result): Result {
  return emptyContext.runInAsyncScope(run);
}

const emptyContext = captureContext();
for (const symbol of Object.getOwnPropertySymbols(emptyContext))
  if (/context|store/i.test(symbol.description ?? "")) Reflect.deleteProperty(emptyContext, symbol);
