import type { CorePattern, Expr, ExprOf, Guard } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { predef } from "../../tree/type.ts";
import { qualifyName, typeKey } from "../declared-types.ts";
import type { Formula } from "./formula.ts";
import { always, and, equal, not, or } from "./formula.ts";
import { linearConstant, linearVariable } from "./linear.ts";
import { lowerBuiltIn } from "./lower-arithmetic.ts";
import type { Binder, PatternContext } from "./lower-pattern.ts";
import { lowerPattern } from "./lower-pattern.ts";
import type { InlinableDefinition, LoweringFrame, LoweringState } from "./lowering.ts";
import {
  createFrame,
  depthMax,
  getGlobal,
  getInlinableDefinition,
  resolveAlias,
} from "./lowering.ts";
import { expandAlternatives } from "./pattern-alternatives.ts";
import type { SymbolicValue } from "./symbol.ts";
import {
  asBool,
  asComparison,
  asInt,
  bool,
  createFreshOpaque,
  createOpaque,
  createProposition,
  int,
} from "./symbol.ts";

/** A match with more branches than this is treated as an opaque value. */
const branchesMax = 32;

/**
 * Evaluates an expression symbolically, for the termination prover. Ints become linear sums and Bools become formulas.
 * Anything else becomes an opaque value, of which only the identity is known.
 */
export function lower(lowering: LoweringState, frame: LoweringFrame, expr: Expr): SymbolicValue {
  const cached = frame.exprs.get(expr);
  if (cached !== undefined) return cached;
  const { budget } = lowering;
  budget.steps -= 1;
  if (budget.steps < 0 || budget.depth >= depthMax) return createOpaqueForExpr(frame, expr);
  budget.depth += 1;
  const symbolic = lowerUncached(lowering, frame, expr);
  budget.depth -= 1;
  frame.exprs.set(expr, symbolic);
  return symbolic;
}

function createOpaqueForExpr(frame: LoweringFrame, expr: Expr): SymbolicValue {
  const symbolic = createOpaque(`${frame.prefix}expr ${frame.exprs.size}`);
  frame.exprs.set(expr, symbolic);
  return symbolic;
}

function lowerUncached(lowering: LoweringState, frame: LoweringFrame, expr: Expr): SymbolicValue {
  switch (expr.tag) {
    case "local":
      return lowerLocal(lowering, frame, expr);
    case "global":
      return lowerGlobal(lowering, expr) ?? createOpaqueForExpr(frame, expr);
    case "constructor":
      return { tag: "data", ref: expr.ref, args: [] };
    case "literal":
      if (expr.literal.tag === "int") return int(linearConstant(expr.literal.value));
      return createOpaqueForExpr(frame, expr);
    case "annotate":
      return lower(lowering, frame, expr.value);
    case "generic":
    case "block":
      return lower(lowering, frame, expr.body);
    case "apply":
      return lowerApply(lowering, frame, expr) ?? createOpaqueForExpr(frame, expr);
    case "match":
      return lowerMatch(lowering, frame, expr) ?? createOpaqueForExpr(frame, expr);
    case "lambda":
    case "list":
      return createOpaqueForExpr(frame, expr);
  }
}

function lowerLocal(
  lowering: LoweringState,
  frame: LoweringFrame,
  local: ExprOf<"local">,
): SymbolicValue {
  const symbolic = computeLocalValue(lowering, frame, local);
  if (symbolic.tag === "opaque") recordVariableName(lowering, frame, local, symbolic);
  return symbolic;
}

function computeLocalValue(
  lowering: LoweringState,
  frame: LoweringFrame,
  { id }: ExprOf<"local">,
): SymbolicValue {
  const site = frame.sites.get(id);
  if (!frame.locals.has(id) && site?.tag === "let") {
    frame.locals.set(id, lower(lowering, frame, site.value));
  } else if (!frame.locals.has(id) && site?.tag === "pattern") {
    lowerMatchCondition(lowering, frame, site.pattern, site.scrutinee);
  }
  const symbolic = frame.locals.get(id) ?? createOpaque(`${frame.prefix}local ${id}`);
  frame.locals.set(id, symbolic);
  return symbolic;
}

function recordVariableName(
  { variables }: LoweringState,
  frame: LoweringFrame,
  { name }: Binder,
  symbolic: Extract<SymbolicValue, { readonly tag: "opaque" }>,
): void {
  if (frame.prefix === "" && !variables.names.has(symbolic.key))
    variables.names.set(symbolic.key, name);
}

/**
 * Returns the condition under which the scrutinee matches, and binds the pattern's names in the frame.
 */
function lowerMatchCondition(
  lowering: LoweringState,
  frame: LoweringFrame,
  pattern: CorePattern,
  scrutinee: Expr,
): Formula {
  const cached = frame.patterns.get(pattern);
  if (cached !== undefined) return cached;
  const symbolic = lower(lowering, frame, scrutinee);
  const context: PatternContext = {
    variables: lowering.variables,
    declared: lowering.declared,
    bind: (local, value) => {
      frame.locals.set(local.id, value);
      if (value.tag === "opaque") recordVariableName(lowering, frame, local, value);
    },
  };
  const formula = lowerPattern(context, pattern, symbolic);
  frame.patterns.set(pattern, formula);
  return formula;
}

/** Returns the condition under which a guard passes. */
function lowerGuard(
  lowering: LoweringState,
  frame: LoweringFrame,
  guard: Guard | undefined,
): Formula {
  if (guard === undefined) return always;
  if (guard.tag === "condition") return lowerCondition(lowering, frame, guard.condition);
  const matched = lowerMatchCondition(lowering, frame, guard.pattern, guard.value);
  return and(matched, lowerGuard(lowering, frame, guard.guard));
}

/** Returns the condition under which a Bool expression is True. */
function lowerCondition(lowering: LoweringState, frame: LoweringFrame, expr: Expr): Formula {
  const { variables } = lowering;
  const symbolic = asBool(variables, lower(lowering, frame, expr));
  return symbolic ?? createProposition(variables, createFreshOpaque(variables).key);
}

// Definitions

function lowerGlobal(lowering: LoweringState, global: ExprOf<"global">): SymbolicValue | undefined {
  const entry = getGlobal(lowering, global);
  const { definition } = entry;
  if (definition === undefined || definition.lambda !== undefined) return undefined;
  const { name, checked, value } = definition;
  entry.symbolicValue ??= lower(lowering, createFrame(lowering, checked, value, `${name} `), value);
  return entry.symbolicValue;
}

function lowerApply(
  lowering: LoweringState,
  frame: LoweringFrame,
  { fn, args }: ExprOf<"apply">,
): SymbolicValue | undefined {
  const callee = stripTypeAnnotations(fn);
  const lowerArguments = (): readonly SymbolicValue[] =>
    args.map((arg) => lower(lowering, frame, arg));
  if (callee.tag === "constructor") return { tag: "data", ref: callee.ref, args: lowerArguments() };
  if (callee.tag !== "global") return undefined;
  const global = resolveAlias(lowering, callee);
  if (global.package === predef) {
    const builtInResult = lowerBuiltIn(lowering.variables, global.name, lowerArguments());
    if (builtInResult !== undefined) return builtInResult;
  }
  const definition = getInlinableDefinition(lowering, global);
  if (definition?.lambda?.params.length !== args.length) return undefined;
  return lowerInlinedCall(lowering, definition, lowerArguments());
}

/** Lowers a call by inlining the body of the function. */
function lowerInlinedCall(
  lowering: LoweringState,
  { name, checked, lambda }: InlinableDefinition,
  args: readonly SymbolicValue[],
): SymbolicValue | undefined {
  if (lambda === undefined) return undefined;
  const { variables } = lowering;
  const frame = createFrame(
    lowering,
    checked,
    lambda.body,
    `${createFreshOpaque(variables).key} in ${name}: `,
  );
  for (const [index, { local }] of lambda.params.entries()) {
    const arg = args[index];
    if (arg !== undefined) frame.locals.set(local.id, arg);
  }
  return lower(lowering, frame, lambda.body);
}

// Matches

/** Lowers a match whose result is an Int, a Bool or a Comparison. */
function lowerMatch(
  lowering: LoweringState,
  frame: LoweringFrame,
  match: ExprOf<"match">,
): SymbolicValue | undefined {
  const type = frame.checked.exprTypes.get(match);
  const resultType = type === undefined ? undefined : supportedTypes.get(typeKey(type));
  if (resultType === undefined || match.branches.length > branchesMax) return undefined;
  const { variables } = lowering;
  const branchConditions = getBranchConditions(lowering, frame, match);
  const results = match.branches.map(({ body }) => lower(lowering, frame, body));
  const mergeBranches = (toFormula: (symbolic: SymbolicValue) => Formula | undefined): Formula =>
    or(
      ...results.map((symbolic, index) => {
        const value =
          toFormula(symbolic) ?? createProposition(variables, createFreshOpaque(variables).key);
        return and(branchConditions[index] ?? always, value);
      }),
    );
  if (resultType === "Bool") return bool(mergeBranches((symbolic) => asBool(variables, symbolic)));
  if (resultType === "Comparison") {
    const comparisons = new Map(
      results.map((symbolic) => [symbolic, asComparison(variables, symbolic)]),
    );
    return {
      tag: "comparison",
      less: mergeBranches((symbolic) => comparisons.get(symbolic)?.less),
      equal: mergeBranches((symbolic) => comparisons.get(symbolic)?.equal),
      greater: mergeBranches((symbolic) => comparisons.get(symbolic)?.greater),
    };
  }
  const combined = createFreshOpaque(variables);
  const choices = results.map((symbolic, index) => {
    const value = asInt(symbolic);
    const branchCondition = branchConditions[index] ?? always;
    return value === undefined
      ? branchCondition
      : and(branchCondition, equal(linearVariable(combined.key), value));
  });
  variables.axioms.set(combined.key, or(...choices));
  return combined;
}

const supportedTypes: ReadonlyMap<string, "Int" | "Bool" | "Comparison"> = new Map([
  [qualifyName(predef, "Int"), "Int"],
  [qualifyName(predef, "Bool"), "Bool"],
  [qualifyName(predef, "Comparison"), "Comparison"],
]);

/**
 * Returns, for each branch, the condition under which it is taken: its pattern and guard match, and those of all
 * earlier branches do not.
 */
function getBranchConditions(
  lowering: LoweringState,
  frame: LoweringFrame,
  { scrutinee, branches }: ExprOf<"match">,
): readonly Formula[] {
  const applies = branches.map(({ pattern, guard }) => {
    const matched = lowerMatchCondition(lowering, frame, pattern, scrutinee);
    return and(matched, lowerGuard(lowering, frame, guard));
  });
  return applies.map((condition, index) => and(condition, ...applies.slice(0, index).map(not)));
}

/** Returns the facts that hold on reaching a branch's body or its guard. */
export function getBranchFacts(
  lowering: LoweringState,
  frame: LoweringFrame,
  match: ExprOf<"match">,
  position: { readonly branch: number; readonly inGuard: boolean },
): readonly Formula[] {
  const facts: Formula[] = [];
  for (const [index, { pattern, guard }] of match.branches.entries()) {
    if (index > position.branch) break;
    const matched = lowerMatchCondition(lowering, frame, pattern, match.scrutinee);
    if (index < position.branch)
      facts.push(...getSkippedBranchFacts(lowering, frame, match, index));
    else if (position.inGuard) facts.push(matched);
    else facts.push(matched, lowerGuard(lowering, frame, guard));
  }
  return facts;
}

/**
 * Returns the facts that follow from skipping a branch. If its pattern has alternatives, the guard
 * failed for each one that matches.
 */
function getSkippedBranchFacts(
  lowering: LoweringState,
  frame: LoweringFrame,
  { scrutinee, branches }: ExprOf<"match">,
  index: number,
): readonly Formula[] {
  const branch = branches[index];
  if (branch === undefined) return [];
  const { pattern, guard } = branch;
  const combined = not(
    and(
      lowerMatchCondition(lowering, frame, pattern, scrutinee),
      lowerGuard(lowering, frame, guard),
    ),
  );
  const alternatives = guard === undefined ? [] : expandAlternatives(pattern);
  if (alternatives.length < 2) return [combined];
  const symbolic = lower(lowering, frame, scrutinee);
  return alternatives.map((alternative) => {
    const alternativeFrame: LoweringFrame = {
      ...frame,
      prefix: `${createFreshOpaque(lowering.variables).key} of ${frame.prefix}`,
      locals: new Map(frame.locals),
      exprs: new Map([[scrutinee, symbolic]]),
      patterns: new Map(),
    };
    const matched = lowerMatchCondition(lowering, alternativeFrame, alternative, scrutinee);
    return not(and(matched, lowerGuard(lowering, alternativeFrame, guard)));
  });
}

export function isIntType(type: Type | undefined): boolean {
  return type !== undefined && supportedTypes.get(typeKey(type)) === "Int";
}
