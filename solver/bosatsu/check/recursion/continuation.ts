import type { CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, isSameConstant, unapply } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import type { RelativeSize } from "./structural.ts";
import { areThunkParameters, isUnit } from "./structural.ts";

/**
 * The state of the stage order, a second termination order for types that contain functions. The stage of a value is
 * the iteration at which it enters the least fixed point of its type. Wherever the type's declaration mentions the
 * type itself, a value of stage i + 1 holds values of stage i. So a continuation that is passed to a function stored
 * in a field receives smaller values. Values that enter through a type parameter may be of any stage, so a def must
 * use either this order or that of `structural.ts` for all its calls. If the two were mixed, `T[p]: Leaf(p),
 * Next((T[p] -> Int, p) -> Int)` would let a value come back inside a `Leaf`.
 */
export type Stages = {
  readonly sizes: Map<LocalId, RelativeSize>;
  /** Functions found in fields, with their declared types. */
  readonly functions: Map<LocalId, Type>;
};

export function createStages(): Stages {
  return { sizes: new Map(), functions: new Map() };
}

/** Returns whether a type has the same head as the recursion's target. */
function isTargetType(type: Type, target: Type | undefined): boolean {
  return target !== undefined && isSameConstant(unapply(type).head, unapply(target).head);
}

/** Records the stages of the names that a pattern binds, when it matches a value of the target's type. */
export function recordStages(
  stages: Stages,
  declared: DeclaredTypes,
  target: Type | undefined,
  { pattern, stage }: { readonly pattern: CorePattern; readonly stage: RelativeSize },
): void {
  switch (pattern.tag) {
    case "bind":
      stages.sizes.set(pattern.local.id, stage);
      return;
    case "as":
      stages.sizes.set(pattern.local.id, stage);
      recordStages(stages, declared, target, { pattern: pattern.pattern, stage });
      return;
    case "annotated":
      recordStages(stages, declared, target, { pattern: pattern.pattern, stage });
      return;
    case "constructor":
      recordFieldStages(stages, declared, target, pattern);
      return;
    default:
      return;
  }
}

function recordFieldStages(
  stages: Stages,
  declared: DeclaredTypes,
  target: Type | undefined,
  { ref, args }: Extract<CorePattern, { readonly tag: "constructor" }>,
): void {
  const declaration = declared.constructor(ref);
  const head = target && unapply(target).head;
  if (declaration === undefined || head?.tag !== "constant") return;
  if (declaration.type.package !== head.package || declaration.type.name !== head.name) return;
  for (const [index, { type }] of declaration.variant.fields.entries()) {
    const pattern = args[index];
    if (pattern === undefined) continue;
    if (isTargetType(type, target))
      recordStages(stages, declared, target, { pattern, stage: "smaller" });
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

/**
 * Returns the stage of an expression relative to the recursion target. It is known only for a local name and for a
 * call that forces a thunk stored in a field.
 */
export function getStage(
  stages: Stages,
  target: Type | undefined,
  expr: Expr,
): RelativeSize | undefined {
  const value = stripTypeAnnotations(expr);
  if (value.tag === "local") return stages.sizes.get(value.id);
  if (value.tag !== "apply") return undefined;
  const fn = getFieldFunctionType(stages, value);
  const [argument] = value.args;
  if (fn === undefined || argument === undefined || !isUnit(argument)) return undefined;
  return areThunkParameters(fn.params) && isTargetType(fn.result, target) ? "smaller" : undefined;
}

type Apply = ExprOf<"apply">;

/** Returns the declared type of the callee, if the callee is a function taken from a field. */
function getFieldFunctionType(stages: Stages, { fn }: Apply): ReturnType<typeof asFunction> {
  const callee = stripTypeAnnotations(fn);
  const type = callee.tag === "local" ? stages.functions.get(callee.id) : undefined;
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
    return continuation === undefined
      ? []
      : continuation.params.map((it) => isTargetType(it, target));
  });
}
