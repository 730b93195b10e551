import type { Expr } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import type { Expected } from "./inference.ts";

/**
 * A step of the type checker's trampoline: a result, or a subexpression to check and a continuation.
 * Expressions can nest deeper than JavaScript's stack, so `infer.ts` keeps the continuations in a list.
 */
export type InferenceStep =
  | { readonly tag: "done"; readonly type: Type }
  | {
      readonly tag: "ask";
      readonly expr: Expr;
      /** Without it the type is inferred. */
      readonly expected: Expected | undefined;
      /** Gets the type that was inferred, or the expected one. */
      readonly then: TypeContinuation;
    };

export type TypeContinuation = (type: Type) => InferenceStep;

export function done(type: Type): InferenceStep {
  return { tag: "done", type };
}

export function inferThen(expr: Expr, then: TypeContinuation): InferenceStep {
  return { tag: "ask", expr, expected: undefined, then };
}

export function checkThen(expr: Expr, expected: Expected, then: TypeContinuation): InferenceStep {
  return { tag: "ask", expr, expected, then };
}
