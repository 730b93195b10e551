import type { Expr } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import type { ExpectedType } from "./inference.ts";

/**
 * A step of the type checker's trampoline: a result, or a subexpression to check and a continuation.
 * Expressions can nest deeper than JavaScript's stack, so `infer.ts` keeps the continuations in a list.
 */
export type InferenceStep =
  | { readonly tag: "done"; readonly type: Type }
  | {
      readonly tag: "subexpression";
      readonly expr: Expr;
      /** The type to check against, or `undefined` to infer one. */
      readonly expected: ExpectedType | undefined;
      /** Receives the inferred type, or the expected type after a check. */
      readonly then: TypeContinuation;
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
