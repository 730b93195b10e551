import type { CorePattern, Expr, ExprOf, Guard } from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { predef } from "../../tree/type.ts";
import { qualifyName, typeKey } from "../declared-types.ts";
import type { Formula } from "./formula.ts";
import { always, and, equal, not, or } from "./formula.ts";
import { linearConstant, linearVariable } from "./linear.ts";
import { lowerBuiltIn } from "./lower-arithmetic.ts";
import type { Binder, PatternReader } from "./lower-pattern.ts";
import { lowerPattern } from "./lower-pattern.ts";
import type { Definition, Frame, Lowering } from "./lowering.ts";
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
  asInt,
  asOrder,
  bool,
  createFreshOpaque,
  createOpaque,
  createProposition,
  int,
} from "./symbol.ts";

/** Larger matches are treated as opaque values. */
const branchesMax = 32;

/**
 * Evaluates an expression symbolically, for the termination prover. Ints become linear sums and Bools
 * become formulas. Anything else becomes a `place`: an opaque value of which only the identity is
 * known.
 */
export function lower(lowering: Lowering, frame: Frame, expr: Expr): SymbolicValue {
  const found = frame.exprs.get(expr);
  if (found !== undefined) return found;
  const { budget } = lowering;
  budget.steps -= 1;
  if (budget.steps < 0 || budget.depth >= depthMax) return createOpaqueForExpr(frame, expr);
  budget.depth += 1;
  const known = lowerNew(lowering, frame, expr);
  budget.depth -= 1;
  frame.exprs.set(expr, known);
  return known;
}

function createOpaqueForExpr(frame: Frame, expr: Expr): SymbolicValue {
  const known = createOpaque(`${frame.prefix}expr ${frame.exprs.size}`);
  frame.exprs.set(expr, known);
  return known;
}

function lowerNew(lowering: Lowering, frame: Frame, expr: Expr): SymbolicValue {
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

function lowerLocal(lowering: Lowering, frame: Frame, local: ExprOf<"local">): SymbolicValue {
  const known = computeLocalValue(lowering, frame, local);
  if (known.tag === "place") nameInt(lowering, frame, local, known);
  return known;
}

function computeLocalValue(
  lowering: Lowering,
  frame: Frame,
  { id }: ExprOf<"local">,
): SymbolicValue {
  const site = frame.sites.get(id);
  if (!frame.locals.has(id) && site?.tag === "let") {
    frame.locals.set(id, lower(lowering, frame, site.value));
  } else if (!frame.locals.has(id) && site?.tag === "pattern") {
    matches(lowering, frame, site.pattern, site.scrutinee);
  }
  const known = frame.locals.get(id) ?? createOpaque(`${frame.prefix}local ${id}`);
  frame.locals.set(id, known);
  return known;
}

function nameInt(
  { variables }: Lowering,
  frame: Frame,
  { name }: Binder,
  known: Extract<SymbolicValue, { readonly tag: "place" }>,
): void {
  if (frame.prefix === "" && !variables.names.has(known.key)) variables.names.set(known.key, name);
}

/**
 * Returns the condition under which the scrutinee matches, and binds the pattern's names in the frame.
 */
function matches(lowering: Lowering, frame: Frame, pattern: CorePattern, scrutinee: Expr): Formula {
  const found = frame.patterns.get(pattern);
  if (found !== undefined) return found;
  const known = lower(lowering, frame, scrutinee);
  const reader: PatternReader = {
    variables: lowering.variables,
    declared: lowering.declared,
    bind: (local, value) => {
      frame.locals.set(local.id, value);
      if (value.tag === "place") nameInt(lowering, frame, local, value);
    },
  };
  const formula = lowerPattern(reader, pattern, known);
  frame.patterns.set(pattern, formula);
  return formula;
}

/** Returns the condition under which a guard passes. */
function guardHolds(lowering: Lowering, frame: Frame, guard: Guard | undefined): Formula {
  if (guard === undefined) return always;
  if (guard.tag === "condition") return holds(lowering, frame, guard.condition);
  const matched = matches(lowering, frame, guard.pattern, guard.value);
  return and(matched, guardHolds(lowering, frame, guard.guard));
}

/** Returns the condition under which a Bool expression is True. */
function holds(lowering: Lowering, frame: Frame, expr: Expr): Formula {
  const { variables } = lowering;
  const known = asBool(variables, lower(lowering, frame, expr));
  return known ?? createProposition(variables, createFreshOpaque(variables).key);
}

// Definitions

function lowerGlobal(lowering: Lowering, global: ExprOf<"global">): SymbolicValue | undefined {
  const found = getGlobal(lowering, global);
  const { definition } = found;
  if (definition === undefined || definition.lambda !== undefined) return undefined;
  const { name, checked, value } = definition;
  found.known ??= lower(lowering, createFrame(lowering, checked, value, `${name} `), value);
  return found.known;
}

function lowerApply(
  lowering: Lowering,
  frame: Frame,
  { fn, args }: ExprOf<"apply">,
): SymbolicValue | undefined {
  const called = withoutTypes(fn);
  const lowerArguments = (): readonly SymbolicValue[] =>
    args.map((arg) => lower(lowering, frame, arg));
  if (called.tag === "constructor") return { tag: "data", ref: called.ref, args: lowerArguments() };
  if (called.tag !== "global") return undefined;
  const global = resolveAlias(lowering, called);
  if (global.package === predef) {
    const answer = lowerBuiltIn(lowering.variables, global.name, lowerArguments());
    if (answer !== undefined) return answer;
  }
  const definition = getInlinableDefinition(lowering, global);
  if (definition?.lambda?.params.length !== args.length) return undefined;
  return lowerInlinedCall(lowering, definition, lowerArguments());
}

/** Lowers a call by inlining the body of the function. */
function lowerInlinedCall(
  lowering: Lowering,
  { name, checked, lambda }: Definition,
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
  lowering: Lowering,
  frame: Frame,
  match: ExprOf<"match">,
): SymbolicValue | undefined {
  const type = frame.checked.exprTypes.get(match);
  const shape = type === undefined ? undefined : shapes.get(typeKey(type));
  if (shape === undefined || match.branches.length > branchesMax) return undefined;
  const { variables } = lowering;
  const taken = getBranchConditions(lowering, frame, match);
  const results = match.branches.map(({ body }) => lower(lowering, frame, body));
  const choose = (holdsIn: (known: SymbolicValue) => Formula | undefined): Formula =>
    or(
      ...results.map((known, at) => {
        const value =
          holdsIn(known) ?? createProposition(variables, createFreshOpaque(variables).key);
        return and(taken[at] ?? always, value);
      }),
    );
  if (shape === "Bool") return bool(choose((known) => asBool(variables, known)));
  if (shape === "Comparison") {
    const orders = new Map(results.map((known) => [known, asOrder(variables, known)]));
    return {
      tag: "order",
      less: choose((known) => orders.get(known)?.less),
      equal: choose((known) => orders.get(known)?.equal),
      greater: choose((known) => orders.get(known)?.greater),
    };
  }
  const combined = createFreshOpaque(variables);
  const choices = results.map((known, at) => {
    const value = asInt(known);
    const chosen = taken[at] ?? always;
    return value === undefined ? chosen : and(chosen, equal(linearVariable(combined.key), value));
  });
  variables.laws.set(combined.key, or(...choices));
  return combined;
}

const shapes: ReadonlyMap<string, "Int" | "Bool" | "Comparison"> = new Map([
  [qualifyName(predef, "Int"), "Int"],
  [qualifyName(predef, "Bool"), "Bool"],
  [qualifyName(predef, "Comparison"), "Comparison"],
]);

/** Returns the condition under which each branch is taken: it applies, and no earlier one does. */
function getBranchConditions(
  lowering: Lowering,
  frame: Frame,
  { scrutinee, branches }: ExprOf<"match">,
): readonly Formula[] {
  const applies = branches.map(({ pattern, guard }) => {
    const matched = matches(lowering, frame, pattern, scrutinee);
    return and(matched, guardHolds(lowering, frame, guard));
  });
  return applies.map((own, at) => and(own, ...applies.slice(0, at).map(not)));
}

/** Returns the facts that hold on reaching a branch's body or its guard. */
export function getBranchFacts(
  lowering: Lowering,
  frame: Frame,
  match: ExprOf<"match">,
  at: { readonly branch: number; readonly inGuard: boolean },
): readonly Formula[] {
  const facts: Formula[] = [];
  for (const [index, { pattern, guard }] of match.branches.entries()) {
    if (index > at.branch) break;
    const matched = matches(lowering, frame, pattern, match.scrutinee);
    if (index < at.branch) facts.push(...getSkippedBranchFacts(lowering, frame, match, index));
    else if (at.inGuard) facts.push(matched);
    else facts.push(matched, guardHolds(lowering, frame, guard));
  }
  return facts;
}

/**
 * Returns the facts that follow from skipping a branch. If its pattern has alternatives, the guard
 * failed for each one that matches.
 */
function getSkippedBranchFacts(
  lowering: Lowering,
  frame: Frame,
  { scrutinee, branches }: ExprOf<"match">,
  index: number,
): readonly Formula[] {
  const branch = branches[index];
  if (branch === undefined) return [];
  const { pattern, guard } = branch;
  const combined = not(
    and(matches(lowering, frame, pattern, scrutinee), guardHolds(lowering, frame, guard)),
  );
  const alternatives = guard === undefined ? [] : expandAlternatives(pattern);
  if (alternatives.length < 2) return [combined];
  const known = lower(lowering, frame, scrutinee);
  return alternatives.map((alternative) => {
    const own: Frame = {
      ...frame,
      prefix: `${createFreshOpaque(lowering.variables).key} of ${frame.prefix}`,
      locals: new Map(frame.locals),
      exprs: new Map([[scrutinee, known]]),
      patterns: new Map(),
    };
    const matched = matches(lowering, own, alternative, scrutinee);
    return not(and(matched, guardHolds(lowering, own, guard)));
  });
}

export function isIntType(type: Type | undefined): boolean {
  return type !== undefined && shapes.get(typeKey(type)) === "Int";
}
