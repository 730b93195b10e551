import type { CheckedPackage } from "../../tree/checked.ts";
import type { Expr } from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, unapply } from "../../tree/type.ts";

/**
 * Library functions that the termination check trusts to return only what a delayed value holds. They
 * are recognized by name and by type: a `forall a. Lazy[a] -> a` has no other `a` to return.
 */
export type TrustedFunctions = {
  /** `get_Lazy(l)` and `eval(e)`. */
  readonly isForce: (fn: Expr) => boolean;
  /** `flat_map(e, x -> ...)`, which gives its lambda what `e` holds. */
  readonly isBind: (fn: Expr) => boolean;
};

export function findTrustedFunctions(
  packages: ReadonlyMap<string, CheckedPackage>,
): TrustedFunctions {
  const is = (fn: Expr, owner: string, name: string): boolean => {
    const called = withoutTypes(fn);
    return called.tag === "global" && called.package === owner && called.name === name;
  };
  const typed = (owner: string, name: string): Type | undefined =>
    packages.get(owner)?.valueTypes.get(name);
  const lazy = isForceType("Bosatsu/Lazy", typed("Bosatsu/Lazy", "get_Lazy"));
  const evaluates = isForceType("Bosatsu/Eval", typed("Bosatsu/Eval", "eval"));
  const binds = isBindType("Bosatsu/Eval", typed("Bosatsu/Eval", "flat_map"));
  return {
    isForce: (fn) =>
      (lazy && is(fn, "Bosatsu/Lazy", "get_Lazy")) || (evaluates && is(fn, "Bosatsu/Eval", "eval")),
    isBind: (fn) => binds && is(fn, "Bosatsu/Eval", "flat_map"),
  };
}

/** Recognizes `forall a. F[a] -> a`, with `F` of the same package. */
function isForceType(owner: string, type: Type | undefined): boolean {
  const fn = quantifiedFunction(type);
  const [delayed, another] = fn?.params ?? [];
  if (fn === undefined || delayed === undefined || another !== undefined) return false;
  const typeArgument = getTypeArgument(owner, delayed);
  return typeArgument !== undefined && typeArgument === variableName(fn.result);
}

/** Recognizes `forall a, b. (F[a], a -> F[b]) -> F[b]`. */
function isBindType(owner: string, type: Type | undefined): boolean {
  const fn = quantifiedFunction(type);
  const [delayed, next, another] = fn?.params ?? [];
  if (delayed === undefined || next === undefined || another !== undefined) return false;
  const typeArgument = getTypeArgument(owner, delayed);
  const [param, second] = asFunction(next)?.params ?? [];
  return typeArgument !== undefined && second === undefined && typeArgument === variableName(param);
}

function quantifiedFunction(type: Type | undefined): ReturnType<typeof asFunction> {
  return type?.tag === "forall" ? asFunction(type.body) : undefined;
}

/** Returns the `a` of `F[a]`. */
function getTypeArgument(owner: string, type: Type): string | undefined {
  const { head, args } = unapply(type);
  if (head.tag !== "constant" || head.package !== owner || args.length !== 1) return undefined;
  return variableName(args[0]);
}

function variableName(type: Type | undefined): string | undefined {
  return type?.tag === "variable" ? type.name : undefined;
}
