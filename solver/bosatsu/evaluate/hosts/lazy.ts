import type { External, Fn, Opaque, Resumption, Value } from "../../tree/value.ts";
import { unit } from "../../tree/value.ts";
import { asData, getField } from "../data.ts";
import { asFnArgument, asOpaque, defineExternals, requireArgument } from "./arguments.ts";

/** A delayed value. `content` is a function until the value is forced, and then that function's result. */
type LazyValue = Opaque & { readonly opaque: "Lazy"; content: Value; forced: boolean };

function asLazy(value: Value | undefined): LazyValue {
  return asOpaque<LazyValue>(value, "Lazy");
}

function* force(delayed: Value | undefined): Resumption {
  const lazy = asLazy(delayed);
  if (!lazy.forced) {
    lazy.content = yield { fn: asFnArgument(lazy.content), args: [unit] };
    lazy.forced = true;
  }
  return lazy.content;
}

/** The native functions of Bosatsu/Lazy. */
export const lazyExternals: ReadonlyMap<string, External> = defineExternals(
  {
    lazy: (fn: Value): LazyValue => ({ opaque: "Lazy", content: fn, forced: false }),
  },
  { get_Lazy: force },
);

// The constructor indices of Bosatsu/Eval's types.
const leafTags = { done: 0, lazy: 1 } as const;
const pureTag = 0;
const runEvalTag = 1;
const lastTag = 0;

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
      if (tag === runEvalTag) current = yield* unwind(current, pending);
      for (let fn = pending.pop(); fn !== undefined; fn = pending.pop()) {
        current = yield* unwind(yield { fn, args: [current] }, pending);
      }
      return current;
    },
  },
);

/** Evaluates the innermost leaf of an `Eval`, and pushes the continuations around it onto `pending`. */
function* unwind(start: Value, pending: Fn[]): Resumption {
  let current = asData(start);
  while (current[0] !== pureTag) {
    pending.push(asFnArgument(getField(current, 2)));
    current = asData(getField(current, 1));
  }
  return yield* evaluateLeaf(getField(current, 1));
}

function* evaluateLeaf(value: Value): Resumption {
  const [tag, payload] = asData(value);
  if (tag === leafTags.done) return requireArgument(payload);
  if (tag === leafTags.lazy) return yield* force(payload);
  return yield { fn: asFnArgument(payload), args: [unit] };
}

/** Returns the functions of a `Last(fn)` or `Context(fn, rest)` stack in reverse, so that `pop` yields the first one. */
function getContinuations(stack: Value): Fn[] {
  const functions: Fn[] = [];
  let rest = asData(stack);
  for (;;) {
    functions.push(asFnArgument(getField(rest, 1)));
    if (rest[0] === lastTag) return functions.reverse();
    rest = asData(getField(rest, 2));
  }
}
