import type { CheckedPackage } from "../../tree/checked.ts";
import type { CoreBranch, CorePattern, Expr, ExprOf, Guard, Local } from "../../tree/core.ts";
import { getChildren } from "../../tree/expr-children.ts";
import { getPatternLocals } from "../../tree/pattern-children.ts";
import type { Problem } from "../../tree/problem.ts";
import type { Region } from "../../tree/source.ts";
import type { Type } from "../../tree/type.ts";
import type { Walk } from "../deep-walk.ts";
import { runWalk } from "../deep-walk.ts";
import { isSameType } from "../types/same-type.ts";

type TypedBinding = { readonly type: Type; readonly region: Region };

/** The bindings in scope within one function. */
type Scope = Map<string, TypedBinding>;

type Context = {
  readonly checked: CheckedPackage;
  readonly problems: Problem[];
};

/** Reports names that are rebound to another type within one function. */
export function checkShadows(checked: CheckedPackage): readonly Problem[] {
  const context: Context = { checked, problems: [] };
  for (const value of checked.resolved.values) {
    if (value.tag === "value" && !value.broken) runWalk(visit(context, value.value, new Map()));
  }
  return context.problems;
}

function* visit(context: Context, expr: Expr, scope: Scope): Walk {
  switch (expr.tag) {
    case "lambda":
      yield visitFunction(context, expr);
      return;
    case "block":
      yield visitBlock(context, expr, scope);
      return;
    case "match":
      yield visit(context, expr.scrutinee, scope);
      for (const branch of expr.branches) yield visitBranch(context, branch, scope);
      return;
    default:
      for (const child of getChildren(expr)) yield visit(context, child, scope);
  }
}

/** Visits a function body with an empty scope, because a function may shadow an outer name with a value of any type. */
function* visitFunction(context: Context, { params, body, region }: ExprOf<"lambda">): Walk {
  const inner: Scope = new Map();
  for (const { local } of params) bind(context, inner, local, region);
  yield visit(context, body, inner);
}

function* visitBlock(context: Context, { bindings, body }: ExprOf<"block">, scope: Scope): Walk {
  const shadowed: ShadowedBindings = [];
  for (const { local, value, region } of bindings) {
    yield visit(context, value, scope);
    shadowed.push(bind(context, scope, local, region));
  }
  yield visit(context, body, scope);
  restore(scope, shadowed);
}

function* visitBranch(context: Context, branch: CoreBranch, scope: Scope): Walk {
  const { pattern, patternRegion, guard, body } = branch;
  const shadowed = [...bindAll(context, scope, pattern, patternRegion)];
  yield visitGuard(context, guard, { scope, shadowed, region: patternRegion });
  yield visit(context, body, scope);
  restore(scope, shadowed);
}

type GuardContext = {
  readonly scope: Scope;
  readonly shadowed: ShadowedBindings;
  readonly region: Region;
};

function* visitGuard(context: Context, guard: Guard | undefined, guardContext: GuardContext): Walk {
  if (guard === undefined) return;
  const { scope, shadowed, region } = guardContext;
  if (guard.tag === "condition") {
    yield visit(context, guard.condition, scope);
    return;
  }
  yield visit(context, guard.value, scope);
  shadowed.push(...bindAll(context, scope, guard.pattern, region));
  yield visitGuard(context, guard.guard, guardContext);
}

/** Shadowed bindings, to be restored in reverse order. */
type ShadowedBindings = (readonly [string, TypedBinding | undefined])[];

function bindAll(
  context: Context,
  scope: Scope,
  pattern: CorePattern,
  region: Region,
): ShadowedBindings {
  return getPatternLocals(pattern).map((local) => bind(context, scope, local, region));
}

function bind(
  { checked, problems }: Context,
  scope: Scope,
  { id, name }: Local,
  region: Region,
): readonly [string, TypedBinding | undefined] {
  const previous = scope.get(name);
  const type = checked.localTypes.get(id);
  if (type === undefined || name.startsWith("_")) return [name, previous];
  if (previous !== undefined && !isSameType(previous.type, type)) {
    const { path } = checked.resolved;
    problems.push({ code: "ShadowedBindingType", name, previous, current: type, path, region });
  }
  scope.set(name, { type, region });
  return [name, previous];
}

function restore(scope: Scope, shadowed: ShadowedBindings): void {
  for (const [name, binding] of shadowed.toReversed()) {
    if (binding === undefined) scope.delete(name);
    else scope.set(name, binding);
  }
}
