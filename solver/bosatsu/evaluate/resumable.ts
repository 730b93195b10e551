import type { Fn, Resumable, Value } from "../tree/value.ts";

/**
 * A JavaScript function that calls back into the Bosatsu program. `start` is a generator that yields those calls, so
 * that the explicit-stack interpreter can make them itself.
 */
export type ResumableFn = Fn & { readonly start: Resumable };

/** Wraps a generator as a plain function, which makes its calls on JavaScript's stack. */
export function createResumableFn(start: Resumable): ResumableFn {
  const run = (...args: Value[]) => {
    const resumption = start(...args);
    let step = resumption.next();
    while (step.done !== true) step = resumption.next(step.value.fn(...step.value.args));
    return step.value;
  };
  return Object.assign(run, { start });
}

export function isResumable(fn: Fn): fn is ResumableFn {
  return "start" in fn;
}
