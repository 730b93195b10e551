import type { ExprOf } from "../../tree/core.ts";
import type { TypeProblem } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, functionType } from "../../tree/type.ts";
import { closeScope } from "./generalise.ts";
import { checkSigmaStep } from "./infer-sigma.ts";
import type { ExpectedType, InferenceState } from "./inference.ts";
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
  inference: InferenceState,
  lambda: Lambda,
  continuation: TypeContinuation,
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
    return continuation(
      recordExpr(inference, lambda, functionType(params, closeScope(solver, result))),
    );
  });
}

export function checkLambda(
  inference: InferenceState,
  lambda: Lambda,
  expected: ExpectedType,
): InferenceStep {
  const { solver } = inference;
  const type = chooseWitness(solver, expected.type);
  const parts = asFunction(type);
  if (parts === undefined) {
    return checkAgainstUnknown(inference, lambda, { type, reason: expected.reason });
  }
  recordExpr(inference, lambda, type);
  if (parts.params.length !== lambda.params.length) {
    const problem: TypeProblem = {
      code: "ArityMismatch",
      role: "lambda",
      patternKind: undefined,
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
  const result = { type: parts.result, reason: expected.reason };
  return checkSigmaStep(inference, lambda.body, result, () => {
    leaveScope(solver);
    return done(type);
  });
}

/** Checks a lambda against a type that is not yet known to be a function. */
function checkAgainstUnknown(
  inference: InferenceState,
  lambda: Lambda,
  expected: ExpectedType,
): InferenceStep {
  return inferLambda(inference, lambda, (actual) => {
    checkAssignable(inference, { actual, expected, region: lambda.region });
    return done(expected.type);
  });
}

/** Binds a parameter. If it has an annotation, the body sees that type, and `argumentType` must be assignable to it. */
function bindParameter(inference: InferenceState, param: Parameter, argumentType: Type): void {
  const { local } = param;
  const annotation = readAnnotation(inference, param);
  inference.locals.set(local.id, annotation ?? argumentType);
  if (annotation === undefined) return;
  const expected: ExpectedType = {
    type: annotation,
    reason: { from: "parameter", name: local.name },
  };
  checkAssignable(inference, { actual: argumentType, expected, region: local.region });
}

function readAnnotation(inference: InferenceState, { type, local }: Parameter): Type | undefined {
  return type && readType(inference, type, local.region);
}
