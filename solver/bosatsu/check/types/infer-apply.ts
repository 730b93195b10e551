import type { Expr, ExprOf } from "../../tree/core.ts";
import type { TypeProblem } from "../../tree/problem-type.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import {
  arityMax,
  asFunction,
  type FunctionParts,
  functionType,
  mapArgumentsByName,
  prune,
  type Quantified,
} from "../../tree/type.ts";
import { getArgumentReason } from "./argument-reason.ts";
import { generalise } from "./generalise.ts";
import { getSourceName, getTypeOfName, isName } from "./infer-name.ts";
import { checkSigmaStep } from "./infer-sigma.ts";
import type { ExpectedType, InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import type { TypeMatch } from "./match-type.ts";
import { matchTypes } from "./match-type.ts";
import { chooseWitness, instantiate, openExistential, skolemiseRoot } from "./quantifiers.ts";
import { addProblem, checkAssignable, recordUnimportedTypeUses, unifyOrReport } from "./report.ts";
import type { TypeSolver } from "./solver.ts";
import { freshName, inScope, newMeta } from "./solver.ts";
import type { InferenceStep, TypeContinuation } from "./step.ts";
import { done, inferThen } from "./step.ts";
import { substitute } from "./type-walk.ts";

/**
 * A function call. It is typed by the first of three strategies that applies: from its arguments, from its expected
 * result, or by the ordinary rule. The first two use one-sided matching instead of unification, so a type variable may
 * stand for a polymorphic type.
 */

export type Call = ExprOf<"apply">;

export function inferApply(inference: InferenceState, call: Call): InferenceStep {
  const finish = (type: Type) =>
    done(recordExpr(inference, call, instantiate(inference.solver, type)));
  const matched = inferFromArguments(inference, call);
  return matched === undefined ? inferGeneralCall(inference, call, finish) : finish(matched);
}

export function checkApply(
  inference: InferenceState,
  call: Call,
  expected: ExpectedType,
): InferenceStep {
  recordExpr(inference, call, expected.type);
  const finish = (actual: Type) => {
    checkAssignable(inference, { actual, expected, region: call.region });
    return done(expected.type);
  };
  const matched = inferFromArguments(inference, call);
  if (matched !== undefined) return finish(matched);
  const witness = chooseWitness(inference.solver, expected.type);
  return inferFromResult(inference, call, witness) ?? inferGeneralCall(inference, call, finish);
}

/** A polymorphic function type: its variables, parameters and result. */
type Scheme = {
  readonly vars: readonly BoundVariable[];
  readonly params: readonly Type[];
  readonly result: Type;
};

/**
 * Returns the callee's type scheme, if the callee is a name or an annotated expression whose type is a polymorphic
 * function of the right arity.
 */
function getCalleeScheme(inference: InferenceState, { fn, args }: Call): Scheme | undefined {
  const type = getTypeWithoutInference(inference, fn);
  if (type?.tag !== "forall") return undefined;
  const parts = asFunction(type.body);
  if (parts === undefined || parts.params.length !== args.length) return undefined;
  const result = prune(parts.result);
  if (result.tag !== "forall") return { vars: type.vars, ...parts };
  const inner = renameVariables(inference.solver, result);
  return { vars: [...type.vars, ...inner.vars], params: parts.params, result: inner.body };
}

/** Renames the variables of a quantifier, so that it can be merged with another. */
function renameVariables(solver: TypeSolver, { vars, body }: Quantified): Quantified {
  const renamed = vars.map((bound) => ({ ...bound, name: freshName(solver, bound.name) }));
  const variables = renamed.map(({ name }): Type => ({ tag: "variable", name }));
  return {
    tag: "forall",
    vars: renamed,
    body: substitute(body, mapArgumentsByName(vars, variables)),
  };
}

/**
 * Returns the type of an expression if it is known without inference, as it is for a name, a literal or an annotated
 * expression.
 */
function getTypeWithoutInference(inference: InferenceState, expr: Expr): Type | undefined {
  if (isName(expr)) return prune(getTypeOfName(inference, expr));
  if (expr.tag === "annotate") return prune(substitute(expr.type, inference.typeVariables));
  return undefined;
}

/**
 * Types a call from its arguments (first strategy). This applies if the types of the function and of all arguments are
 * known without inference, and the argument types equal the parameter types for some choice of the function's type
 * variables.
 */
function inferFromArguments(inference: InferenceState, call: Call): Type | undefined {
  const scheme = getCalleeScheme(inference, call);
  if (scheme === undefined) return undefined;
  const types: Type[] = [];
  for (const arg of call.args) {
    const type = getTypeWithoutInference(inference, arg);
    if (type === undefined || isExistential(type)) return undefined;
    types.push(type);
  }
  return matchArguments(inference, call, scheme, types);
}

function isExistential(type: Type): boolean {
  return type.tag === "exists" || (type.tag === "forall" && prune(type.body).tag === "exists");
}

function matchArguments(
  inference: InferenceState,
  call: Call,
  scheme: Scheme,
  types: readonly Type[],
): Type | undefined {
  const { solver } = inference;
  const result = inScope(solver, () => {
    const argumentTypes = types.map((type) => skolemiseOuterForall(solver, type));
    const match = solveVariables(solver, scheme, scheme.params, argumentTypes);
    return match && { shapes: argumentTypes, type: substitute(scheme.result, match) };
  });
  if (result === undefined) return undefined;
  recordUnimportedTypeUses(inference, call.region);
  recordExpr(inference, call.fn, functionType(result.shapes, result.type));
  if (call.fn.tag === "annotate") inference.checker.infer(inference, call.fn);
  for (const [index, arg] of call.args.entries()) {
    if (arg.tag === "annotate") inference.checker.infer(inference, arg);
    else recordExpr(inference, arg, result.shapes[index] ?? result.type);
  }
  return generalise(solver, result.type);
}

/**
 * Moves an argument's outer `forall`s outside the call, by replacing their variables with skolems (rigid type
 * variables) that `generalise` quantifies later.
 */
function skolemiseOuterForall(solver: TypeSolver, type: Type): Type {
  return prune(type).tag === "forall" ? skolemiseRoot(solver, type, { from: "signature" }) : type;
}

/** Returns types for all of the scheme's variables that make `patterns` equal to `targets`. */
function solveVariables(
  solver: TypeSolver,
  { vars }: Scheme,
  patterns: readonly Type[],
  targets: readonly Type[],
): TypeMatch | undefined {
  const pairs = patterns.flatMap((pattern, index) => {
    const target = targets[index];
    return target === undefined ? [] : [{ pattern, target }];
  });
  const match = matchTypes(solver, vars, pairs);
  return match !== undefined && vars.every(({ name }) => match.has(name)) ? match : undefined;
}

/**
 * Types a call from its expected result (second strategy). Applies if the result type equals the expected type for
 * some choice of the function's variables. That choice determines each argument's expected type.
 */
function inferFromResult(
  inference: InferenceState,
  call: Call,
  expected: Type,
): InferenceStep | undefined {
  const { solver } = inference;
  const scheme = getCalleeScheme(inference, call);
  const match = scheme && solveVariables(solver, scheme, [scheme.result], [expected]);
  if (scheme === undefined || match === undefined) return undefined;
  recordUnimportedTypeUses(inference, call.region);
  if (call.fn.tag === "annotate") inference.checker.infer(inference, call.fn);
  const params = scheme.params.map((param) => substitute(param, match));
  recordExpr(inference, call.fn, functionType(params, expected));
  return checkArguments(inference, { call, params, index: 0 }, () => done(expected));
}

/**
 * Types a call by the ordinary rule (third strategy): infers the function, then checks each argument against its
 * parameter.
 */
function inferGeneralCall(
  inference: InferenceState,
  call: Call,
  continuation: TypeContinuation,
): InferenceStep {
  const { solver } = inference;
  return inferThen(call.fn, (type) => {
    const fn = openExistential(solver, type);
    const parts = asFunction(fn) ?? unifyAsFunction(inference, call, fn);
    if (parts !== undefined && parts.params.length === call.args.length) {
      const { params, result } = parts;
      return checkArguments(inference, { call, params, index: 0 }, () => continuation(result));
    }
    if (parts !== undefined) reportArity(inference, call, parts.params.length);
    for (const arg of call.args) inference.checker.infer(inference, arg);
    return continuation(newMeta(solver));
  });
}

type RemainingArguments = {
  readonly call: Call;
  readonly params: readonly Type[];
  /** The index of the next argument to check. */
  readonly index: number;
};

function checkArguments(
  inference: InferenceState,
  args: RemainingArguments,
  continuation: () => InferenceStep,
): InferenceStep {
  const { call, params, index } = args;
  const arg = call.args[index];
  if (arg === undefined) return continuation();
  const type = params[index];
  if (type === undefined) throw new Error(`argument ${index} has no parameter`);
  const expected = { type, reason: getArgumentReason(call, index) };
  return checkSigmaStep(inference, arg, expected, () =>
    checkArguments(inference, { ...args, index: index + 1 }, continuation),
  );
}

/** Unifies the callee's type with a function type of the call's arity. */
function unifyAsFunction(
  inference: InferenceState,
  call: Call,
  fn: Type,
): FunctionParts | undefined {
  const { solver } = inference;
  const count = call.args.length;
  if (count > arityMax) {
    const problem: TypeProblem = { code: "ArityTooLarge", actual: count, max: arityMax };
    addProblem(inference, problem, call.region);
    return undefined;
  }
  const params = call.args.map(() => newMeta(solver));
  const result = newMeta(solver);
  const expected: ExpectedType = {
    type: functionType(params, result),
    reason: { from: "call", count },
  };
  const isFunction = unifyOrReport(inference, { actual: fn, expected, region: call.fn.region });
  return isFunction ? { params, result } : undefined;
}

function reportArity(inference: InferenceState, call: Call, expected: number): void {
  const actual = call.args.length;
  const { fn } = call;
  if (fn.tag === "constructor") {
    const constructorName = fn.ref.name;
    const problem: TypeProblem = {
      code: "ConstructorArityMismatch",
      constructorName,
      expected,
      actual,
    };
    addProblem(inference, problem, call.region);
    return;
  }
  const calleeName = getSourceName(fn);
  addProblem(
    inference,
    { code: "ArityMismatch", role: "call", patternKind: calleeName, expected, actual },
    fn.region,
  );
}
