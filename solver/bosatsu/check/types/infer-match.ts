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
import type { InferenceStep, TypeContinuation } from "./step.ts";
import { checkThen, done, inferThen } from "./step.ts";
import { subsume } from "./subsume.ts";

type Match = ExprOf<"match">;

/** Infers the type of a match, which is the branch type to which all other branch types are assignable. */
export function inferMatch(
  inference: InferenceState,
  match: Match,
  continuation: TypeContinuation,
): InferenceStep {
  const { solver } = inference;
  enterScope(solver);
  const scrutinee = inferScrutinee(inference, match);
  return inferBranches(inference, { match, scrutinee, index: 0, widest: undefined }, (type) => {
    leaveScope(solver);
    return continuation(recordExpr(inference, match, closeScope(solver, type)));
  });
}

type RemainingBranches = {
  readonly match: Match;
  readonly scrutinee: Type;
  /** The index of the next branch to check. */
  readonly index: number;
  readonly widest: Type | undefined;
};

function inferBranches(
  inference: InferenceState,
  branches: RemainingBranches,
  continuation: TypeContinuation,
): InferenceStep {
  const { solver } = inference;
  const { match, scrutinee, index, widest } = branches;
  const branch = match.branches[index];
  if (branch === undefined) return continuation(widest ?? newMeta(solver));
  enterScope(solver);
  enterBranch(inference, branch, scrutinee);
  return inferThen(branch.body, (bodyType) => {
    leaveScope(solver);
    const reason: ExpectationReason = { from: "other-branch", origin: match.origin, index };
    const wider = widen(inference, branch, closeScope(solver, bodyType), { type: widest, reason });
    return inferBranches(inference, { ...branches, index: index + 1, widest: wider }, continuation);
  });
}

type WidestBranchType = { readonly type: Type | undefined; readonly reason: ExpectationReason };

function widen(
  inference: InferenceState,
  branch: CoreBranch,
  type: Type,
  widest: WidestBranchType,
): Type {
  const { solver } = inference;
  const widestType = widest.type;
  if (widestType === undefined) return type;
  if (attempt(solver, () => subsume(solver, type, widestType)) === undefined) return widestType;
  if (attempt(solver, () => subsume(solver, widestType, type)) === undefined) return type;
  const expected: ExpectedType = { type: widestType, reason: widest.reason };
  checkAssignable(inference, { actual: type, expected, region: branch.body.region });
  return widestType;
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
  return checkBranches(inference, { match, scrutinee, index: 0, expected });
}

type BranchesToCheck = Pick<RemainingBranches, "match" | "scrutinee" | "index"> & {
  readonly expected: ExpectedType;
};

function checkBranches(inference: InferenceState, branches: BranchesToCheck): InferenceStep {
  const { solver } = inference;
  const { match, scrutinee, index, expected } = branches;
  const branch = match.branches[index];
  if (branch === undefined) {
    leaveScope(solver);
    return done(expected.type);
  }
  enterScope(solver);
  enterBranch(inference, branch, scrutinee);
  const reason = getBranchReason(match.origin, index, expected.reason);
  return checkThen(branch.body, { type: expected.type, reason }, () => {
    leaveScope(solver);
    return checkBranches(inference, { ...branches, index: index + 1 });
  });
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

function enterBranch(inference: InferenceState, branch: CoreBranch, scrutinee: Type): void {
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
