import type { Expr, ExprOf } from "../../tree/core.ts";
import { getLiteralType } from "../../tree/literal-type.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { functionType, quantify } from "../../tree/type.ts";
import { freeVariables } from "../../tree/type-leaves.ts";
import { generalise } from "./generalise.ts";
import type { ExpectedType, InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { needsSkolems, skolemise } from "./quantifiers.ts";
import { isSameType } from "./same-type.ts";
import { enterScope, inScope, leaveScope, newSkolem } from "./solver.ts";
import type { InferenceStep } from "./step.ts";
import { checkThen } from "./step.ts";
import { substitute } from "./type-walk.ts";

// Infers and checks polymorphic types, which the literature calls sigma types.

/** A hook that wraps the inference of an expression and runs in the same scope. */
export type InferenceWrapper = (body: Expr, infer: () => Type) => Type;

const noWrapper: InferenceWrapper = (_, infer) => infer();

/** Infers and generalises the type of an expression. `wrap` runs with the expression's quantified variables in scope. */
export function inferSigma(
  inference: InferenceState,
  expr: Expr,
  wrap: InferenceWrapper = noWrapper,
): Type {
  const { solver } = inference;
  const type = inScope(solver, () => inferUngeneralised(inference, expr, wrap));
  return recordExpr(inference, expr, generalise(solver, type));
}

/**
 * Infers a type without generalising it. The variables of a signature become skolems of the enclosing scope, which
 * generalises them later.
 */
function inferUngeneralised(inference: InferenceState, expr: Expr, wrap: InferenceWrapper): Type {
  if (expr.tag !== "generic") return wrap(expr, () => inference.checker.infer(inference, expr));
  const outer = inference.typeVariables;
  const skolems = expr.vars.map((bound): readonly [string, Type] => [
    bound.name,
    newSkolem(inference.solver, bound, { from: "signature" }),
  ]);
  inference.typeVariables = new Map([...outer, ...skolems]);
  const type = inferUngeneralised(inference, expr.body, wrap);
  inference.typeVariables = outer;
  return recordExpr(inference, expr, type);
}

/** Checks against a type that may be polymorphic: the expression has to work for every instance. */
export function checkSigma(
  inference: InferenceState,
  expr: Expr,
  type: Type,
  reason: ExpectationReason,
): void {
  const { solver, checker } = inference;
  if (!needsSkolems(solver, type)) {
    checker.check(inference, expr, { type, reason });
    return;
  }
  inScope(solver, () => {
    const { region } = expr;
    const skolemised = skolemise(solver, type, { from: "expression", region, type });
    checker.check(inference, expr, { type: skolemised, reason });
  });
  recordExpr(inference, expr, type);
}

/**
 * Checks against a type that may be polymorphic. Unlike `checkSigma`, it is a step of the trampoline, so that a long
 * chain of expressions cannot overflow the stack.
 */
export function checkSigmaStep(
  inference: InferenceState,
  expr: Expr,
  { type, reason }: ExpectedType,
  continuation: () => InferenceStep,
): InferenceStep {
  const { solver } = inference;
  if (!needsSkolems(solver, type)) return checkThen(expr, { type, reason }, continuation);
  enterScope(solver);
  const { region } = expr;
  const skolemised = skolemise(solver, type, { from: "expression", region, type });
  return checkThen(expr, { type: skolemised, reason }, () => {
    leaveScope(solver);
    recordExpr(inference, expr, type);
    return continuation();
  });
}

/** Returns a definition's type if its annotations state it completely. */
export function getDeclaredType({ typeVariables }: InferenceState, expr: Expr): Type | undefined {
  const annotation = getAnnotatedType(expr);
  return annotation && substitute(annotation, typeVariables);
}

/**
 * Returns the type that an expression's annotations state. All branches of a match must state the same type. The last
 * branch is handled by a loop instead of recursion, because that is where long chains nest.
 */
function getAnnotatedType(expr: Expr): Type | undefined {
  const annotatedTypes: Type[] = [];
  let last = expr;
  while (last.tag === "block" || last.tag === "match") {
    if (last.tag === "block") {
      last = last.body;
      continue;
    }
    const lastBranch = last.branches.at(-1);
    if (lastBranch === undefined) return undefined;
    for (const { body } of last.branches.slice(0, -1)) {
      const type = getAnnotatedType(body);
      if (type === undefined || !agreesWithFirst(type, annotatedTypes)) return undefined;
      annotatedTypes.push(type);
    }
    last = lastBranch.body;
  }
  const type = getPlainAnnotatedType(last);
  return type !== undefined && agreesWithFirst(type, annotatedTypes) ? type : undefined;
}

function agreesWithFirst(type: Type, [first]: readonly Type[]): boolean {
  return first === undefined || isSameType(type, first);
}

function getPlainAnnotatedType(expr: Expr): Type | undefined {
  switch (expr.tag) {
    case "annotate":
      return expr.type;
    case "literal":
      return getLiteralType(expr.literal);
    case "lambda":
      return getAnnotatedLambdaType(expr);
    case "generic": {
      const body = getAnnotatedType(expr.body);
      return body && quantify("forall", filterUsedVariables(expr.vars, body), body);
    }
    default:
      return undefined;
  }
}

function filterUsedVariables(vars: readonly BoundVariable[], type: Type): readonly BoundVariable[] {
  const free = freeVariables(type);
  return vars.filter(({ name }) => free.has(name));
}

function getAnnotatedLambdaType({ params, body }: ExprOf<"lambda">): Type | undefined {
  const result = getAnnotatedType(body);
  const types = params.flatMap(({ type }) => (type === undefined ? [] : [type]));
  if (result === undefined || types.length < params.length) return undefined;
  return functionType(types, result);
}
