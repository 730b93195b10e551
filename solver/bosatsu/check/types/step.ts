import type { Expr } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import type { ExpectedType } from "./inference.ts";

/**
 * A step of the type checker's trampoline: a result, or a subexpression to check and a continuation.
 * Expressions can nest deeper than JavaScript's stack, so `infer.ts` keeps the continuations in a list.
 */
export type InferenceStep =
  | { readonly tag: "done"; readonly type: Type }
  | (Subexpression & {
      readonly tag: "subexpression";
      /** Receives the inferred type, or the expected type after a check. */
      readonly then: TypeContinuation;
    });

type Subexpression = {
  readonly expr: Expr;
  /** The type to check against, or `undefined` to infer one. */
  readonly expected: ExpectedType | undefined;
};

export type TypeContinuation = (type: Type) => InferenceStep;

export function done(type: Type): InferenceStep {
  return { tag: "done", type };
}

export function inferThen(expr: Expr, then: TypeContinuation): InferenceStep {
  return { tag: "subexpression", expr, expected: undefined, then };
}

export function checkThen(
  expr: Expr,
  expected: ExpectedType,
  then: TypeContinuation,
): InferenceStep {
  return { tag: "subexpression", expr, expected, then };
}

/** A loop over subexpressions. It yields each one to the trampoline instead of recursing, and receives its type. */
export type InferenceLoop = Generator<Subexpression, Type, Type>;

/** Runs a loop on the trampoline, and passes its result to `continuation`. */
export function loopThen(loop: InferenceLoop, continuation: TypeContinuation): InferenceStep {
  const toStep = (next: IteratorResult<Subexpression, Type>): InferenceStep => {
    if (next.done) return continuation(next.value);
    const then: TypeContinuation = (type) => toStep(loop.next(type));
    return { tag: "subexpression", ...next.value, then };
  };
  return toStep(loop.next());
}
