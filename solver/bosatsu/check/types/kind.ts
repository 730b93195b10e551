import type { Kind, Variance } from "../../tree/type.ts";
import { star } from "../../tree/type.ts";

/** Returns the variance of `x` in `f[g[x]]`, given the variance of the parameter of `f` (outer) and of `g` (inner). */
export function composeVariance(outer: Variance, inner: Variance): Variance {
  if (outer === "phantom" || inner === "phantom") return "phantom";
  if (outer === "invariant" || inner === "invariant") return "invariant";
  return outer === inner ? "co" : "contra";
}

/** Returns the least variance that allows both uses. */
export function joinVariance(one: Variance, other: Variance): Variance {
  if (one === "phantom" || one === other) return other;
  return other === "phantom" ? one : "invariant";
}

/** Returns whether a parameter declared with variance `wide` may be used with variance `narrow`. */
export function varianceAllows(wide: Variance, narrow: Variance): boolean {
  return joinVariance(wide, narrow) === wide;
}

/**
 * Returns whether a type of kind `actual` can be used where kind `expected` is required. The arrows must be the same
 * and the variances at least as specific. The comparison is reversed for the kinds of arguments.
 */
export function kindAllows(expected: Kind, actual: Kind): boolean {
  if (expected.tag === "star" || actual.tag === "star") return expected.tag === actual.tag;
  return (
    varianceAllows(expected.variance, actual.variance) &&
    kindAllows(actual.argument, expected.argument) &&
    kindAllows(expected.result, actual.result)
  );
}

export type KindedParameter = { readonly variance: Variance; readonly kind: Kind };

/** Returns the kind of a type constructor with these parameters. */
export function buildConstructorKind(params: readonly KindedParameter[]): Kind {
  return params.reduceRight<Kind>(
    (result, { variance, kind }) => ({ tag: "arrow", variance, argument: kind, result }),
    star,
  );
}

/** Returns the kind of the function type with this arity: contravariant in each parameter and covariant in the result. */
export function buildFunctionKind(arity: number): Kind {
  const params = Array.from({ length: arity }, (): KindedParameter => contravariantParameter);
  return buildConstructorKind([...params, { variance: "co", kind: star }]);
}

const contravariantParameter: KindedParameter = { variance: "contra", kind: star };
