import type { CoreBranch, ExprOf, Guard, MatchOrigin } from "../../tree/core.ts";
import type { ExpectationReason } from "../../tree/problem-type.ts";
import type { Type } from "../../tree/type.ts";
import { boolType, prune } from "../../tree/type.ts";
import { closeScope } from "./generalise.ts";
import { checkPattern } from "./infer-pattern.ts";
import { inferSigma } from "./infer-sigma.ts";
import type { ExpectedType, InferenceState } from "./inference.ts";
import { recordExpr } from "./inference.ts";
import { openExistential } from "./quantifiers.ts";
import { checkAssignable } from "./report.ts";
import { attempt, enterScope, leaveScope, newMeta } from "./solver.ts";
import type { InferenceLoop, InferenceStep, TypeContinuation } from "./step.ts";
import { done, loopThen } from "./step.ts";
import { subsume } from "./subsume.ts";

// A pattern can open an existential type, which must not escape its scope. The scrutinee's existentials belong to a
// scope around the whole match, and those of a branch's pattern and guard to a scope around that branch.
//
// Each `elif` nests a match in a branch, so matches can nest deeper than JavaScript's stack. The branches therefore
// yield their bodies to the trampoline. `inScope` cannot span that, so the scopes are entered and left explicitly.

type Match = ExprOf<"match">;

/** A match whose scope is open, with the type of its scrutinee. */
type OpenMatch = { readonly match: Match; readonly scrutinee: Type };

/** Infers the type of a match, which is the branch type to which all other branch types are assignable. */
export function inferMatch(
  inference: InferenceState,
  match: Match,
  continuation: TypeContinuation,
): InferenceStep {
  const { solver } = inference;
  enterScope(solver);
  const scrutinee = inferScrutinee(inference, match);
  return loopThen(inferBranches(inference, { match, scrutinee }), (type) => {
    leaveScope(solver);
    return continuation(recordExpr(inference, match, closeScope(solver, type)));
  });
}

function* inferBranches(inference: InferenceState, { match, scrutinee }: OpenMatch): InferenceLoop {
  const { solver } = inference;
  let widest: Type | undefined;
  for (const [index, branch] of match.branches.entries()) {
    enterScope(solver);
    checkPatternAndGuard(inference, branch, scrutinee);
    const bodyType = yield { expr: branch.body, expected: undefined };
    leaveScope(solver);
    const type = closeScope(solver, bodyType);
    const reason: ExpectationReason = { from: "other-branch", origin: match.origin, index };
    widest = widest === undefined ? type : widen(inference, branch, type, { type: widest, reason });
  }
  return widest ?? newMeta(solver);
}

/** Returns the wider of a branch's type and that of the earlier branches. Reports a mismatch if neither is wider. */
function widen(
  inference: InferenceState,
  branch: CoreBranch,
  type: Type,
  earlier: ExpectedType,
): Type {
  const { solver } = inference;
  if (attempt(solver, () => subsume(solver, type, earlier.type)) === undefined) return earlier.type;
  if (attempt(solver, () => subsume(solver, earlier.type, type)) === undefined) return type;
  checkAssignable(inference, { actual: type, expected: earlier, region: branch.body.region });
  return earlier.type;
}

/**
 * Checks a match against an expected type. For an `exists` type, each branch may choose a different concrete type. If
 * the expected type is still an unsolved meta (unification variable), the match is inferred instead, so that
 * existential types opened by patterns do not escape.
 */
export function checkMatch(
  inference: InferenceState,
  match: Match,
  expected: ExpectedType,
): InferenceStep {
  const { solver } = inference;
  if (prune(expected.type).tag === "meta") {
    return inferMatch(inference, match, (actual) => {
      checkAssignable(inference, { actual, expected, region: match.region });
      return done(expected.type);
    });
  }
  recordExpr(inference, match, expected.type);
  enterScope(solver);
  const scrutinee = inferScrutinee(inference, match);
  return loopThen(checkBranches(inference, { match, scrutinee }, expected), (type) => {
    leaveScope(solver);
    return done(type);
  });
}

function* checkBranches(
  inference: InferenceState,
  { match, scrutinee }: OpenMatch,
  expected: ExpectedType,
): InferenceLoop {
  const { solver } = inference;
  for (const [index, branch] of match.branches.entries()) {
    enterScope(solver);
    checkPatternAndGuard(inference, branch, scrutinee);
    const reason = getBranchReason(match.origin, index, expected.reason);
    yield { expr: branch.body, expected: { type: expected.type, reason } };
    leaveScope(solver);
  }
  return expected.type;
}

const originsWithSourceBranches: ReadonlySet<MatchOrigin> = new Set([
  "match",
  "recur",
  "loop",
  "if",
  "matches",
  "if-matches",
]);

/**
 * Returns the reason that a branch must have its type, for error messages. For a match that desugaring generated, the
 * outer reason is passed through, since the user wrote no branches.
 */
function getBranchReason(
  origin: MatchOrigin,
  index: number,
  reason: ExpectationReason,
): ExpectationReason {
  if (!originsWithSourceBranches.has(origin)) return reason;
  return {
    from: "branch",
    origin,
    index,
    matchReason: reason.from === "branch" ? reason.matchReason : reason,
  };
}

/** Infers the scrutinee's type, and opens its existentials once for all branches. */
function inferScrutinee(inference: InferenceState, match: Match): Type {
  const { solver, checker } = inference;
  if (match.origin === "if") {
    checker.check(inference, match.scrutinee, { type: boolType, reason: { from: "condition" } });
    return boolType;
  }
  return openExistential(solver, inferSigma(inference, match.scrutinee));
}

function checkPatternAndGuard(
  inference: InferenceState,
  branch: CoreBranch,
  scrutinee: Type,
): void {
  checkPattern(inference, branch.pattern, scrutinee);
  if (branch.guard !== undefined) checkGuard(inference, branch.guard);
}

/** Checks a guard. The names that a `matches` guard binds stay in scope for the branch's body. */
function checkGuard(inference: InferenceState, guard: Guard): void {
  const { solver, checker } = inference;
  if (guard.tag === "condition") {
    checker.check(inference, guard.condition, { type: boolType, reason: { from: "guard" } });
    return;
  }
  const type = openExistential(solver, inferSigma(inference, guard.value));
  checkPattern(inference, guard.pattern, type);
  if (guard.guard !== undefined) checkGuard(inference, guard.guard);
}
