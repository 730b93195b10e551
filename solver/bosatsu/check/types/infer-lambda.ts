import type { ExprOf } from "../../tree/core.ts";
import type { TypeProblem } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, functionType } from "../../tree/type.ts";
import { closeScope } from "./generalise.ts";
import { checkSigmaStep } from "./infer-sigma.ts";
import type { Expected, Inference } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { chooseWitness } from "./quantifiers.ts";
import { addProblem, checkAssignable } from "./report.ts";
import { enterScope, leaveScope, newMeta } from "./solver.ts";
import type { InferenceStep, TypeContinuation } from "./step.ts";
import { done, inferThen } from "./step.ts";
import { readType } from "./type-annotation.ts";

type Lambda = ExprOf<"lambda">;
type Parameter = Lambda["params"][number];

/** Infers the type of a lambda. Only an annotated parameter may be polymorphic. */
export function inferLambda(
  inference: Inference,
  lambda: Lambda,
  then: TypeContinuation,
): InferenceStep {
  const { solver } = inference;
  const params = lambda.params.map((param) => {
    const type = readAnnotation(inference, param) ?? newMeta(solver);
    inference.locals.set(param.local.id, type);
    return type;
  });
  enterScope(solver);
  return inferThen(lambda.body, (result) => {
    leaveScope(solver);
    return then(recordExpr(inference, lambda, functionType(params, closeScope(solver, result))));
  });
}

export function checkLambda(
  inference: Inference,
  lambda: Lambda,
  expected: Expected,
): InferenceStep {
  const { solver } = inference;
  const type = chooseWitness(solver, expected.type);
  const parts = asFunction(type);
  if (parts === undefined) {
    return checkAgainstUnknown(inference, lambda, { type, because: expected.because });
  }
  recordExpr(inference, lambda, type);
  if (parts.params.length !== lambda.params.length) {
    const problem: TypeProblem = {
      code: "ArityMismatch",
      role: "lambda",
      of: undefined,
      expected: parts.params.length,
      actual: lambda.params.length,
    };
    addProblem(inference, problem, lambda.region);
    return inferLambda(inference, lambda, done);
  }
  for (const [index, param] of lambda.params.entries()) {
    bindParameter(inference, param, parts.params[index] ?? newMeta(solver));
  }
  enterScope(solver);
  const result = { type: parts.result, because: expected.because };
  return checkSigmaStep(inference, lambda.body, result, () => {
    leaveScope(solver);
    return done(type);
  });
}

/** Checks a lambda against a type that is not yet known to be a function. */
function checkAgainstUnknown(
  inference: Inference,
  lambda: Lambda,
  expected: Expected,
): InferenceStep {
  return inferLambda(inference, lambda, (actual) => {
    checkAssignable(inference, { actual, expected, region: lambda.region });
    return done(expected.type);
  });
}

/** Binds a parameter. The body sees its annotation, if any, which the `given` type must fit. */
function bindParameter(inference: Inference, param: Parameter, given: Type): void {
  const { local } = param;
  const written = readAnnotation(inference, param);
  inference.locals.set(local.id, written ?? given);
  if (written === undefined) return;
  const expected: Expected = { type: written, because: { from: "parameter", name: local.name } };
  checkAssignable(inference, { actual: given, expected, region: local.region });
}

function readAnnotation(inference: Inference, { type, local }: Parameter): Type | undefined {
  return type && readType(inference, type, local.region);
}
