import type { CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, isSameConstant, unapply } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import type { Size } from "./structural.ts";
import { isThunkOf, isUnit } from "./structural.ts";

/**
 * A second termination order, for types that contain functions. It compares the stage at which a value
 * enters the least fixed point of its type. Wherever the declaration mentions the type itself, a value
 * of stage i + 1 holds values of stage i. So a continuation passed to a function from a field receives
 * smaller values. Values that enter through a type parameter may be of any stage, so a def must use
 * either this order or that of `structural.ts` for all its calls. If they were mixed, `T[p]: Leaf(p),
 * Next((T[p] -> Int, p) -> Int)` would let a value come back inside a `Leaf`.
 */
export type Stages = {
  readonly sizes: Map<LocalId, Size>;
  /** Functions found in fields, with their declared types. */
  readonly functions: Map<LocalId, Type>;
};

export function createStages(): Stages {
  return { sizes: new Map(), functions: new Map() };
}

/** Returns whether a type has the same head as the recursion's target. */
function isOwn(type: Type, target: Type | undefined): boolean {
  return target !== undefined && isSameConstant(unapply(type).head, unapply(target).head);
}

/** Learns the stages of a pattern's names, for a value of the target's own type. */
export function learnStages(
  stages: Stages,
  declared: DeclaredTypes,
  target: Type | undefined,
  { pattern, whole }: { readonly pattern: CorePattern; readonly whole: Size },
): void {
  switch (pattern.tag) {
    case "bind":
      stages.sizes.set(pattern.local.id, whole);
      return;
    case "as":
      stages.sizes.set(pattern.local.id, whole);
      learnStages(stages, declared, target, { pattern: pattern.pattern, whole });
      return;
    case "annotated":
      learnStages(stages, declared, target, { pattern: pattern.pattern, whole });
      return;
    case "constructor":
      learnFields(stages, declared, target, pattern);
      return;
    default:
      return;
  }
}

function learnFields(
  stages: Stages,
  declared: DeclaredTypes,
  target: Type | undefined,
  { ref, args }: Extract<CorePattern, { readonly tag: "constructor" }>,
): void {
  const found = declared.constructor(ref);
  const head = target && unapply(target).head;
  if (found === undefined || head?.tag !== "constant") return;
  if (found.type.package !== head.package || found.type.name !== head.name) return;
  for (const [index, { type }] of found.variant.fields.entries()) {
    const pattern = args[index];
    if (pattern === undefined) continue;
    if (isOwn(type, target)) learnStages(stages, declared, target, { pattern, whole: "smaller" });
    if (unwrapFunctionType(type) === undefined || pattern.tag !== "bind") continue;
    stages.functions.set(pattern.local.id, type);
  }
}

/**
 * Returns the function type under any `forall`. Type variables may stand for the target at any stage,
 * so only explicit mentions of the target are smaller.
 */
function unwrapFunctionType(type: Type): ReturnType<typeof asFunction> {
  let inner = type;
  while (inner.tag === "forall") inner = inner.body;
  return asFunction(inner);
}

/** Returns the stage of an expression: of a name, or of a delayed value from a field. */
export function getStage(stages: Stages, target: Type | undefined, expr: Expr): Size | undefined {
  const value = withoutTypes(expr);
  if (value.tag === "local") return stages.sizes.get(value.id);
  if (value.tag !== "apply") return undefined;
  const fn = getFieldFunctionType(stages, value);
  const [argument] = value.args;
  if (fn === undefined || argument === undefined || !isUnit(argument)) return undefined;
  return isThunkOf(fn.params) && isOwn(fn.result, target) ? "smaller" : undefined;
}

type Apply = ExprOf<"apply">;

/** Returns the declared type of what is called, when that is a function found in a field. */
function getFieldFunctionType(stages: Stages, { fn }: Apply): ReturnType<typeof asFunction> {
  const called = withoutTypes(fn);
  const type = called.tag === "local" ? stages.functions.get(called.id) : undefined;
  return type && unwrapFunctionType(type);
}

/**
 * Returns, for each continuation passed to a function from a field, which of its parameters receive
 * smaller values. Returns `undefined` for any other call.
 */
export function findContinuations(
  stages: Stages,
  target: Type | undefined,
  apply: Apply,
): readonly (readonly boolean[])[] | undefined {
  const fn = getFieldFunctionType(stages, apply);
  return fn?.params.map((param) => {
    const continuation = unwrapFunctionType(param);
    return continuation === undefined ? [] : continuation.params.map((it) => isOwn(it, target));
  });
}
