import type { CoreBranch, CorePattern, Expr, Guard } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { Expression } from "../tree/syntax.ts";
import type { ExpressionOf, ResolveContext } from "./context.ts";
import { spanRegions } from "./context.ts";
import { buildPredefConstructor, buildPredefRef } from "./lookup.ts";
import { resolvePattern } from "./pattern.ts";
import { getPatternNames, isSyntacticallyIrrefutable } from "./pattern-names.ts";
import { report, withLocalScope } from "./scope.ts";

// Desugars `if`, ternaries and `matches` to `match`.

/** The branches of a conditional. `whenTrue` is resolved with the condition's bindings in scope. */
type ConditionalBranches = { readonly whenTrue: () => Expr; readonly whenFalse: () => Expr };

/**
 * Resolves `if`, a ternary or a comprehension's condition. If the entire condition is `e matches p`, it becomes a
 * match on `e`.
 */
export function resolveConditional(
  context: ResolveContext,
  condition: Expression,
  region: Region,
  { whenTrue, whenFalse }: ConditionalBranches,
): Expr {
  const complete = startConditional(context, condition, region, whenTrue);
  return complete(whenFalse());
}

/** A conditional that still lacks its `else`, so that a long chain can be built in a loop. */
type PendingConditional = (whenFalse: Expr) => Expr;

function startConditional(
  context: ResolveContext,
  condition: Expression,
  region: Region,
  whenTrue: () => Expr,
): PendingConditional {
  if (condition.tag !== "matches") {
    const scrutinee = context.resolveExpression(condition);
    const trueBranch = whenTrue();
    return (whenFalse) => buildBoolMatch(scrutinee, trueBranch, whenFalse, region);
  }
  if (condition.guard === undefined && isSyntacticallyIrrefutable(condition.pattern)) {
    reportAlwaysTrue(context, condition);
  }
  return startMatchesConditional(context, condition, { origin: "if-matches", region }, whenTrue);
}

function buildBoolMatch(scrutinee: Expr, whenTrue: Expr, whenFalse: Expr, region: Region): Expr {
  const branches = [
    buildBoolBranch("True", whenTrue, scrutinee),
    buildBoolBranch("False", whenFalse, scrutinee),
  ];
  return { tag: "match", origin: "if", scrutinee, branches, region };
}

function buildBoolBranch(name: "True" | "False", body: Expr, scrutinee: Expr): CoreBranch {
  const { region } = scrutinee;
  const pattern: CorePattern = { tag: "constructor", ref: buildPredefRef(name), args: [], region };
  return { pattern, guard: undefined, body, patternRegion: region, region: body.region };
}

export function resolveIf(context: ResolveContext, expression: ExpressionOf<"if">): Expr {
  const branches = expression.branches.map(({ condition, body }, index) =>
    startConditional(context, condition, getRegionFromBranch(expression, index), () =>
      context.resolveExpression(body),
    ),
  );
  const elseBranch = context.resolveExpression(expression.otherwise);
  return branches.reduceRight((whenFalse, complete) => complete(whenFalse), elseBranch);
}

/** Returns the region from branch `index` to the end of the `if`. An `elif` starts at its condition. */
function getRegionFromBranch({ branches, region }: ExpressionOf<"if">, index: number): Region {
  const start = index === 0 ? region.start : branches[index]?.condition.region.start;
  return { start: start ?? region.start, end: region.end };
}

/** Resolves a standalone `e matches p [if g]` to a match that evaluates to True or False. */
export function resolveMatches(context: ResolveContext, expression: ExpressionOf<"matches">): Expr {
  const { scope } = context;
  const { pattern, guard, region } = expression;
  const names = [...getPatternNames(pattern)];
  if (guard === undefined && isSyntacticallyIrrefutable(pattern)) {
    reportAlwaysTrue(context, expression);
  } else if (guard === undefined && names.length > 0) {
    report(scope, region, { code: "MatchesPatternBinding", names });
  }
  const complete = startMatchesConditional(context, expression, { origin: "matches", region }, () =>
    buildPredefConstructor("True", region),
  );
  return complete(buildPredefConstructor("False", region));
}

function reportAlwaysTrue(
  { scope }: ResolveContext,
  { pattern, region }: ExpressionOf<"matches">,
): void {
  const name = pattern.tag === "name" ? pattern.name : undefined;
  report(scope, region, { code: "MatchesPatternAlwaysTrue", name });
}

/**
 * Reports a guarded `matches` that appears without parentheses in the guard of another `matches`, because it is then
 * unclear where each guard ends. Parentheses leave no syntax node, so they are detected by the outer expression ending
 * after the inner one.
 */
function reportNestedGuard(
  { scope }: ResolveContext,
  { guard, region }: ExpressionOf<"matches">,
): void {
  let last = guard;
  while (last?.tag === "apply" && last.style === "operator") last = last.args.at(-1);
  if (last?.tag !== "matches" || last.guard === undefined) return;
  if (last.region.end === region.end)
    report(scope, region, { code: "NestedGuardedMatchesInGuard" });
}

function startMatchesConditional(
  context: ResolveContext,
  condition: ExpressionOf<"matches">,
  { origin, region }: { readonly origin: "matches" | "if-matches"; readonly region: Region },
  whenTrue: () => Expr,
): PendingConditional {
  const scrutinee = context.resolveExpression(condition.value);
  reportNestedGuard(context, condition);
  const first = withLocalScope(context.scope, (): CoreBranch => {
    const pattern = resolvePattern(context.scope, condition.pattern);
    const guard = condition.guard && resolveGuard(context, condition.guard);
    const body = whenTrue();
    const patternRegion = pattern.region;
    return { pattern, guard, body, patternRegion, region: spanRegions(patternRegion, body.region) };
  });
  const pattern: CorePattern = { tag: "wildcard", region: condition.pattern.region };
  return (body) => {
    const patternRegion = pattern.region;
    const last = { pattern, guard: undefined, body, patternRegion, region: body.region };
    return { tag: "match", origin, scrutinee, branches: [first, last], region };
  };
}

export function resolveMatch(context: ResolveContext, expression: ExpressionOf<"match">): Expr {
  const { scope } = context;
  const { kind, branches, region } = expression;
  const scrutinee = context.resolveExpression(expression.scrutinee);
  const resolved = branches.map((branch) =>
    withLocalScope(scope, (): CoreBranch => {
      const pattern = resolvePattern(scope, branch.pattern);
      const guard = branch.guard && resolveGuard(context, branch.guard);
      const body = context.resolveExpression(branch.body);
      return { pattern, guard, body, patternRegion: branch.pattern.region, region: branch.region };
    }),
  );
  return { tag: "match", origin: kind, scrutinee, branches: resolved, region };
}

/**
 * Resolves a guard. If the entire guard is `e matches p [if g]`, the names of `p` are in scope for `g` and for the
 * branch.
 */
function resolveGuard(context: ResolveContext, guard: Expression): Guard {
  if (guard.tag !== "matches")
    return { tag: "condition", condition: context.resolveExpression(guard) };
  const value = context.resolveExpression(guard.value);
  reportNestedGuard(context, guard);
  const pattern = resolvePattern(context.scope, guard.pattern);
  const inner = guard.guard && resolveGuard(context, guard.guard);
  return { tag: "matches", value, pattern, guard: inner, region: guard.region };
}
