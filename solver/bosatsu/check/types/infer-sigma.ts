import type { Expr, ExprOf } from "../../tree/core.ts";
import { literalType } from "../../tree/literal-type.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { functionType, quantify } from "../../tree/type.ts";
import { freeVariables } from "../../tree/type-leaves.ts";
import { generalise } from "./generalise.ts";
import type { Expected, Inference } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { needsSkolems, skolemise } from "./quantifiers.ts";
import { sameType } from "./same-type.ts";
import { enterScope, inScope, leaveScope, newSkolem } from "./solver.ts";
import type { InferenceStep } from "./step.ts";
import { checkThen } from "./step.ts";
import { substitute } from "./type-walk.ts";

// Infers and checks polymorphic types, which the literature calls sigma types.

/** Does something before and after the inference of an expression, in the same scope. */
export type Around = (body: Expr, infer: () => Type) => Type;

const nothingAround: Around = (_, infer) => infer();

/** Infers and generalises. `around` sees the expression inside of its quantified variables. */
export function inferSigma(inference: Inference, expr: Expr, around: Around = nothingAround): Type {
  const { solver } = inference;
  const type = inScope(solver, () => inferOpen(inference, expr, around));
  return recordExpr(inference, expr, generalise(solver, type));
}

/** The variables of a signature become skolems of the scope around, for it to generalise. */
function inferOpen(inference: Inference, expr: Expr, around: Around): Type {
  if (expr.tag !== "generic") return around(expr, () => inference.checker.infer(inference, expr));
  const outer = inference.typeVariables;
  const own = expr.vars.map((bound): readonly [string, Type] => [
    bound.name,
    newSkolem(inference.solver, bound, { from: "signature" }),
  ]);
  inference.typeVariables = new Map([...outer, ...own]);
  const type = inferOpen(inference, expr.body, around);
  inference.typeVariables = outer;
  return recordExpr(inference, expr, type);
}

/** Checks against a type that may be polymorphic: the expression has to work for every instance. */
export function checkSigma(
  inference: Inference,
  expr: Expr,
  type: Type,
  because: ExpectationReason,
): void {
  const { solver, checker } = inference;
  if (!needsSkolems(solver, type)) {
    checker.check(inference, expr, { type, because });
    return;
  }
  inScope(solver, () => {
    const { region } = expr;
    const open = skolemise(solver, type, { from: "expression", region, type });
    checker.check(inference, expr, { type: open, because });
  });
  recordExpr(inference, expr, type);
}

/** Does what `checkSigma` does as an `InferenceStep`, so that long chains need no stack. */
export function checkSigmaStep(
  inference: Inference,
  expr: Expr,
  { type, because }: Expected,
  then: () => InferenceStep,
): InferenceStep {
  const { solver } = inference;
  if (!needsSkolems(solver, type)) return checkThen(expr, { type, because }, then);
  enterScope(solver);
  const { region } = expr;
  const open = skolemise(solver, type, { from: "expression", region, type });
  return checkThen(expr, { type: open, because }, () => {
    leaveScope(solver);
    recordExpr(inference, expr, type);
    return then();
  });
}

/** Returns a definition's type if its annotations state it completely. */
export function getDeclaredType({ typeVariables }: Inference, expr: Expr): Type | undefined {
  const written = getAnnotatedType(expr);
  return written && substitute(written, typeVariables);
}

/**
 * Returns the annotated type, on which all branches must agree. Loops over last branches, where chains
 * get deep.
 */
function getAnnotatedType(expr: Expr): Type | undefined {
  const annotatedTypes: Type[] = [];
  let last = expr;
  while (last.tag === "block" || last.tag === "match") {
    if (last.tag === "block") {
      last = last.body;
      continue;
    }
    const end = last.branches.at(-1);
    if (end === undefined) return undefined;
    for (const { body } of last.branches.slice(0, -1)) {
      const type = getAnnotatedType(body);
      if (type === undefined || !agrees(type, annotatedTypes)) return undefined;
      annotatedTypes.push(type);
    }
    last = end.body;
  }
  const type = getPlainAnnotatedType(last);
  return type !== undefined && agrees(type, annotatedTypes) ? type : undefined;
}

function agrees(type: Type, [first]: readonly Type[]): boolean {
  return first === undefined || sameType(type, first);
}

function getPlainAnnotatedType(expr: Expr): Type | undefined {
  switch (expr.tag) {
    case "annotate":
      return expr.type;
    case "literal":
      return literalType(expr.literal);
    case "lambda":
      return getAnnotatedLambdaType(expr);
    case "generic": {
      const body = getAnnotatedType(expr.body);
      return body && quantify("forall", usedVariables(expr.vars, body), body);
    }
    default:
      return undefined;
  }
}

function usedVariables(vars: readonly BoundVariable[], type: Type): readonly BoundVariable[] {
  const free = freeVariables(type);
  return vars.filter(({ name }) => free.has(name));
}

function getAnnotatedLambdaType({ params, body }: ExprOf<"lambda">): Type | undefined {
  const result = getAnnotatedType(body);
  const types = params.flatMap(({ type }) => (type === undefined ? [] : [type]));
  if (result === undefined || types.length < params.length) return undefined;
  return functionType(types, result);
}
