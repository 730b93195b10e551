import type { Expr, ExprOf } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { checkApply, inferApply } from "./infer-apply.ts";
import { inferBlockBindings } from "./infer-block.ts";
import { checkLambda, inferLambda } from "./infer-lambda.ts";
import { checkList, inferList } from "./infer-list.ts";
import { checkMatch, inferMatch } from "./infer-match.ts";
import { getTypeOfName } from "./infer-name.ts";
import { checkSigma, inferSigma } from "./infer-sigma.ts";
import type { ExpectedType, InferenceState, TypeChecker } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { instantiate } from "./quantifiers.ts";
import { checkAssignable } from "./report.ts";
import type { InferenceStep, TypeContinuation } from "./step.ts";
import { checkThen, done, inferThen } from "./step.ts";
import { readType } from "./type-annotation.ts";

/**
 * Bidirectional inference for types of any rank (Peyton Jones, Vytiniotis, Weirich and Shields, "Practical type
 * inference for arbitrary-rank types", 2007). It adds variances, existential types, and impredicative instantiation
 * for calls whose function and arguments have known types.
 */
export const typeChecker: TypeChecker = {
  infer: (inference, expr) => runTrampoline(inference, inferStep(inference, expr)),
  check: (inference, expr, expected) => {
    runTrampoline(inference, checkStep(inference, expr, expected));
  },
};

function runTrampoline(inference: InferenceState, first: InferenceStep): Type {
  const continuations: TypeContinuation[] = [];
  let step = first;
  while (true) {
    if (step.tag === "subexpression") {
      const { expr, expected, then: continuation } = step;
      continuations.push(continuation);
      step =
        expected === undefined ? inferStep(inference, expr) : checkStep(inference, expr, expected);
    } else {
      const continuation = continuations.pop();
      if (continuation === undefined) return step.type;
      step = continuation(step.type);
    }
  }
}

/** Infers the type of an expression, and records any problems. The resulting type has no outer `forall`. */
function inferStep(inference: InferenceState, expr: Expr): InferenceStep {
  const { solver } = inference;
  switch (expr.tag) {
    case "local":
    case "global":
    case "constructor":
    case "literal":
      return done(recordExpr(inference, expr, instantiate(solver, getTypeOfName(inference, expr))));
    case "lambda":
      return inferLambda(inference, expr, done);
    case "apply":
      return inferApply(inference, expr);
    case "block":
      inferBlockBindings(inference, expr);
      return inferThen(expr.body, (type) => done(recordExpr(inference, expr, type)));
    case "list":
      return done(inferList(inference, expr));
    case "match":
      return inferMatch(inference, expr, done);
    case "annotate":
      return done(
        recordExpr(inference, expr, instantiate(solver, checkAnnotated(inference, expr))),
      );
    case "generic":
      return done(recordExpr(inference, expr, instantiate(solver, inferSigma(inference, expr))));
  }
}

/** Checks an expression against the expected type, and reports a mismatch. */
function checkStep(inference: InferenceState, expr: Expr, expected: ExpectedType): InferenceStep {
  const { region } = expr;
  switch (expr.tag) {
    case "local":
    case "global":
    case "constructor":
    case "literal":
      checkAssignable(inference, { actual: getTypeOfName(inference, expr), expected, region });
      break;
    case "lambda":
      return checkLambda(inference, expr, expected);
    case "apply":
      return checkApply(inference, expr, expected);
    case "block":
      inferBlockBindings(inference, expr);
      return checkThen(expr.body, expected, () => {
        return done(recordExpr(inference, expr, expected.type));
      });
    case "list":
      checkList(inference, expr, expected);
      return done(expected.type);
    case "match":
      return checkMatch(inference, expr, expected);
    case "annotate":
      checkAssignable(inference, { actual: checkAnnotated(inference, expr), expected, region });
      break;
    case "generic":
      checkAssignable(inference, { actual: inferSigma(inference, expr), expected, region });
      break;
  }
  return done(recordExpr(inference, expr, expected.type));
}

/** Checks a value against its annotation, and returns the annotated type even if the check fails. */
function checkAnnotated(inference: InferenceState, expr: ExprOf<"annotate">): Type {
  const type = readType(inference, expr.type, expr.typeRegion);
  checkSigma(inference, expr.value, type, { from: "annotation" });
  return type;
}
