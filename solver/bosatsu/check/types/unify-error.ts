import type { Kind, Type } from "../../tree/type.ts";

/**
 * The reason that two types do not match. `actual` is always the expression's side and `expected` the side of its use,
 * even where a contravariant position reversed the comparison.
 */
export type UnifyError =
  | { readonly reason: "mismatch"; readonly actual: Type; readonly expected: Type }
  /** The type would have to contain itself. */
  | { readonly reason: "infinite"; readonly innerType: Type; readonly outerType: Type }
  /** A rigid type variable would escape its scope. */
  | { readonly reason: "escape"; readonly skolem: Type }
  | { readonly reason: "arity"; readonly actual: number; readonly expected: number }
  | {
      readonly reason: "kind";
      readonly type: Type;
      readonly actual: Kind;
      readonly expected: Kind;
    };

/** Swaps `actual` and `expected` in an error. */
export function flipError(error: UnifyError | undefined): UnifyError | undefined {
  if (error?.reason === "mismatch") {
    return { reason: "mismatch", actual: error.expected, expected: error.actual };
  }
  if (error?.reason === "arity") {
    return { reason: "arity", actual: error.expected, expected: error.actual };
  }
  return error;
}
