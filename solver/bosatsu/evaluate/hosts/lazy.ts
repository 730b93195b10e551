import type { External, Fn, Opaque, Resumption, Value } from "../../tree/value.ts";
import { unit } from "../../tree/value.ts";
import { asData, getField } from "../data.ts";
import { asFnArgument, asOpaque, defineExternals, requireArgument } from "./arguments.ts";

/** A delayed value. `held` is a function until it is forced, and then its result. */
type LazyValue = Opaque & { readonly opaque: "Lazy"; held: Value; forced: boolean };

function asLazy(value: Value | undefined): LazyValue {
  return asOpaque<LazyValue>(value, "Lazy");
}

function* force(delayed: Value | undefined): Resumption {
  const lazy = asLazy(delayed);
  if (!lazy.forced) {
    lazy.held = yield { fn: asFnArgument(lazy.held), args: [unit] };
    lazy.forced = true;
  }
  return lazy.held;
}

/** The native functions of Bosatsu/Lazy. */
export const lazyExternals: ReadonlyMap<string, External> = defineExternals(
  {
    lazy: (fn: Value): LazyValue => ({ opaque: "Lazy", held: fn, forced: false }),
  },
  { get_Lazy: force },
);

// The constructor indices of Bosatsu/Eval's types.
const leaf = { done: 0, lazy: 1 } as const;
const pure = 0;
const runEval = 1;
const last = 0;

/**
 * The native interpreter of Bosatsu/Eval. `eval_loop` takes `RunStack(a, stack)` or `RunEval(eval,
 * stack)`, and runs until no continuation is left.
 */
export const evalExternals: ReadonlyMap<string, External> = defineExternals(
  {},
  {
    *eval_loop(start) {
      const [tag, value, stack] = asData(requireArgument(start));
      const pending = getContinuations(requireArgument(stack));
      let current = requireArgument(value);
      if (tag === runEval) current = yield* unwind(current, pending);
      for (let fn = pending.pop(); fn !== undefined; fn = pending.pop()) {
        current = yield* unwind(yield { fn, args: [current] }, pending);
      }
      return current;
    },
  },
);

/**
 * Returns the value at the innermost place of an `Eval`; the functions around it are added to
 * `pending`.
 */
function* unwind(start: Value, pending: Fn[]): Resumption {
  let current = asData(start);
  while (current[0] !== pure) {
    pending.push(asFnArgument(getField(current, 2)));
    current = asData(getField(current, 1));
  }
  return yield* leafValue(getField(current, 1));
}

function* leafValue(value: Value): Resumption {
  const [tag, held] = asData(value);
  if (tag === leaf.done) return requireArgument(held);
  if (tag === leaf.lazy) return yield* force(held);
  return yield { fn: asFnArgument(held), args: [unit] };
}

/** Returns the functions of a `Last(fn)` or `More(fn, rest)`, the first one at the end. */
function getContinuations(stack: Value): Fn[] {
  const functions: Fn[] = [];
  let rest = asData(stack);
  for (;;) {
    functions.push(asFnArgument(getField(rest, 1)));
    if (rest[0] === last) return functions.reverse();
    rest = asData(getField(rest, 2));
  }
}
