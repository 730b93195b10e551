import type { Expr, ExprOf } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { predef } from "../../tree/type.ts";
import type { Formula } from "../arithmetic/formula.ts";
import { and, areContradictory, atLeast, equal, lessThan, prove } from "../arithmetic/formula.ts";
import { describeFact, describeSum } from "../arithmetic/formula-text.ts";
import type { LinearSum, Solution } from "../arithmetic/linear.ts";
import { asConstant, evaluateSum, linearConstant, minus } from "../arithmetic/linear.ts";
import { getBranchFacts, lower } from "../arithmetic/lower.ts";
import type { LoweringFrame, LoweringState } from "../arithmetic/lowering.ts";
import { resetBudget } from "../arithmetic/lowering.ts";
import { asInt } from "../arithmetic/symbol.ts";

/** A branch of a match, or its guard, on the path to a recursive call. */
export type PathStep = {
  readonly match: ExprOf<"match">;
  readonly branch: number;
  readonly inGuard: boolean;
};

/** How an Int argument compares with the recursion's target. */
export type IntComparison =
  | { readonly tag: "smaller" | "equal" }
  | { readonly tag: "other"; readonly failure: IntProofFailure };

type IntProofFailure = {
  /** Whether the argument is not a linear expression, or is one that could not be proved smaller. */
  readonly reason: "not-expressible" | "not-proved";
  /** The non-linear operation in the argument that the prover cannot analyze, if any. */
  readonly nonlinearOperation: string | undefined;
  readonly argument: string;
  /** The facts that are known at the call, formatted as comparisons. */
  readonly knownFacts: readonly string[];
  readonly counterexample: readonly { readonly name: string; readonly value: string }[];
  /** The way in which the counterexample violates `0 <= argument < target`. */
  readonly violatedCondition: "negative" | "not-smaller" | undefined;
};

/**
 * Tries to prove `0 <= argument < target`, or else `0 <= argument = target`, from the conditions on the
 * path to a recursive call. Assumes nothing about the target's sign.
 */
export function proveIntDecrease(
  lowering: LoweringState,
  frame: LoweringFrame,
  call: { readonly argument: Expr; readonly target: Expr; readonly path: readonly PathStep[] },
): IntComparison {
  resetBudget(lowering);
  const target = asInt(lower(lowering, frame, call.target));
  const argument = asInt(lower(lowering, frame, call.argument));
  const { axioms, names } = lowering.variables;
  if (target === undefined || argument === undefined) {
    return { tag: "other", failure: createNotExpressibleFailure(call.argument) };
  }
  const facts = call.path.flatMap((step) => getBranchFacts(lowering, frame, step.match, step));
  const zero = linearConstant(0n);
  const decreaseProof = prove(
    facts,
    and(atLeast(argument, zero), lessThan(argument, target)),
    axioms,
  );
  if (decreaseProof.tag === "proved" || areContradictory(facts, axioms)) return { tag: "smaller" };
  const equalityProof = prove(facts, and(atLeast(argument, zero), equal(argument, target)), axioms);
  if (equalityProof.tag === "proved") return { tag: "equal" };
  if (!isNamed(argument, names, axioms)) {
    return { tag: "other", failure: createNotExpressibleFailure(call.argument) };
  }
  const failure = describeFailure({ argument, target, facts, names }, decreaseProof.counterexample);
  return { tag: "other", failure };
}

function createNotExpressibleFailure(argument: Expr): IntProofFailure {
  return {
    reason: "not-expressible",
    nonlinearOperation: findNonlinearOperation(argument),
    argument: "",
    knownFacts: [],
    counterexample: [],
    violatedCondition: undefined,
  };
}

/** Functions that are linear only with a constant operand: the divisor, or either factor. */
const linearByConstant = new Set(["mul", "div", "mod_Int"]);

/**
 * Returns the name of a multiplication, division or modulo function in the argument, so that the error message can
 * mention it.
 */
function findNonlinearOperation(argument: Expr): string | undefined {
  for (const expr of listExpressions(argument)) {
    if (expr.tag !== "apply" || expr.fn.tag !== "global" || expr.fn.package !== predef) continue;
    if (linearByConstant.has(expr.fn.name)) return expr.fn.name;
  }
  return undefined;
}

/** Returns whether every variable of a sum has a name in the program or an axiom. */
function isNamed(
  { terms }: LinearSum,
  names: ReadonlyMap<string, string>,
  axioms: ReadonlyMap<string, Formula>,
): boolean {
  return [...terms.keys()].every((name) => names.has(name) || axioms.has(name));
}

type FailedProof = {
  readonly argument: LinearSum;
  readonly target: LinearSum;
  readonly facts: readonly Formula[];
  readonly names: ReadonlyMap<string, string>;
};

/** The maximum number of facts that an error message lists. */
const listedFactsMax = 4;

function describeFailure(
  { argument, target, facts, names }: FailedProof,
  solution: Solution | undefined,
): IntProofFailure {
  const factTexts = facts.flatMap((fact) => describeFact(fact, names) ?? []);
  return {
    reason: "not-proved",
    nonlinearOperation: undefined,
    argument: describeSum(argument, names) ?? "",
    knownFacts: [...new Set(factTexts)].slice(-listedFactsMax),
    counterexample:
      solution === undefined ? [] : listNamedValues([target, argument], solution, names),
    violatedCondition:
      solution === undefined ? undefined : findViolatedCondition(argument, target, solution),
  };
}

function listNamedValues(
  sums: readonly LinearSum[],
  solution: Solution,
  names: ReadonlyMap<string, string>,
): IntProofFailure["counterexample"] {
  const variables = new Set(sums.flatMap(({ terms }) => [...terms.keys()]));
  return [...variables].flatMap((variable) => {
    const name = names.get(variable);
    const value = String(solution.get(variable) ?? 0n);
    return name === undefined ? [] : [{ name, value }];
  });
}

function findViolatedCondition(
  argument: LinearSum,
  target: LinearSum,
  solution: Solution,
): IntProofFailure["violatedCondition"] {
  if (asConstant(minus(argument, target)) === 0n) return "not-smaller";
  return evaluateSum(argument, solution) < 0n ? "negative" : "not-smaller";
}
