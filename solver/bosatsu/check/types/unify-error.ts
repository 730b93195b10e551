import type { Kind, Type } from "../../tree/type.ts";

/**
 * The reason that two types do not match. `actual` is always the expression's side and `wanted` the side of its use,
 * even where a contravariant position reversed the comparison.
 */
export type UnifyError =
  | { readonly reason: "mismatch"; readonly actual: Type; readonly wanted: Type }
  /** The type would have to contain itself. */
  | { readonly reason: "infinite"; readonly part: Type; readonly whole: Type }
  /** A rigid variable would have to be known where it is not. */
  | { readonly reason: "escape"; readonly skolem: Type }
  | { readonly reason: "arity"; readonly actual: number; readonly wanted: number }
  | {
      readonly reason: "kind";
      readonly type: Type;
      readonly actual: Kind;
      readonly wanted: Kind;
    };

/** Swaps `actual` and `wanted` in an error. */
export function flipError(error: UnifyError | undefined): UnifyError | undefined {
  if (error?.reason === "mismatch") {
    return { reason: "mismatch", actual: error.wanted, wanted: error.actual };
  }
  if (error?.reason === "arity") {
    return { reason: "arity", actual: error.wanted, wanted: error.actual };
  }
  return error;
}
