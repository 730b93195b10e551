import type { CheckedPackage } from "../../tree/checked.ts";
import type { Expr } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, unapply } from "../../tree/type.ts";

/**
 * Library functions that the termination check trusts to return only the content of a delayed value. They are
 * recognized by name and by type: a function of type `forall a. Lazy[a] -> a` has no other way to obtain an `a`.
 */
export type TrustedFunctions = {
  /** Recognizes `get_Lazy` and `eval`, which force a delayed value. */
  readonly isForce: (fn: Expr) => boolean;
  /** Recognizes `flat_map(e, x -> ...)`, which passes the value inside `e` to the lambda. */
  readonly isBind: (fn: Expr) => boolean;
};

export function findTrustedFunctions(
  packages: ReadonlyMap<string, CheckedPackage>,
): TrustedFunctions {
  const isGlobal = (fn: Expr, owner: string, name: string): boolean => {
    const callee = stripTypeAnnotations(fn);
    return callee.tag === "global" && callee.package === owner && callee.name === name;
  };
  const getValueType = (owner: string, name: string): Type | undefined =>
    packages.get(owner)?.valueTypes.get(name);
  const trustsGetLazy = isForceType("Bosatsu/Lazy", getValueType("Bosatsu/Lazy", "get_Lazy"));
  const trustsEval = isForceType("Bosatsu/Eval", getValueType("Bosatsu/Eval", "eval"));
  const trustsFlatMap = isBindType("Bosatsu/Eval", getValueType("Bosatsu/Eval", "flat_map"));
  return {
    isForce: (fn) =>
      (trustsGetLazy && isGlobal(fn, "Bosatsu/Lazy", "get_Lazy")) ||
      (trustsEval && isGlobal(fn, "Bosatsu/Eval", "eval")),
    isBind: (fn) => trustsFlatMap && isGlobal(fn, "Bosatsu/Eval", "flat_map"),
  };
}

/** Recognizes the type `forall a. F[a] -> a`, where `F` is declared in the package `owner`. */
function isForceType(owner: string, type: Type | undefined): boolean {
  const fn = asPolymorphicFunction(type);
  const [delayed, extraParam] = fn?.params ?? [];
  if (fn === undefined || delayed === undefined || extraParam !== undefined) return false;
  const typeArgument = getTypeArgument(owner, delayed);
  return typeArgument !== undefined && typeArgument === getVariableName(fn.result);
}

/** Recognizes `forall a, b. (F[a], a -> F[b]) -> F[b]`. */
function isBindType(owner: string, type: Type | undefined): boolean {
  const fn = asPolymorphicFunction(type);
  const [delayed, next, extraParam] = fn?.params ?? [];
  if (delayed === undefined || next === undefined || extraParam !== undefined) return false;
  const typeArgument = getTypeArgument(owner, delayed);
  const [param, second] = asFunction(next)?.params ?? [];
  return (
    typeArgument !== undefined && second === undefined && typeArgument === getVariableName(param)
  );
}

function asPolymorphicFunction(type: Type | undefined): ReturnType<typeof asFunction> {
  return type?.tag === "forall" ? asFunction(type.body) : undefined;
}

/** Returns the `a` of `F[a]`. */
function getTypeArgument(owner: string, type: Type): string | undefined {
  const { head, args } = unapply(type);
  if (head.tag !== "constant" || head.package !== owner || args.length !== 1) return undefined;
  return getVariableName(args[0]);
}

function getVariableName(type: Type | undefined): string | undefined {
  return type?.tag === "variable" ? type.name : undefined;
}
