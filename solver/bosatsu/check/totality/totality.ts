import type { CheckedPackage } from "../../tree/checked.ts";
import type { CoreBranch, CorePattern, ExprOf, Guard } from "../../tree/core.ts";
import { listExpressions } from "../../tree/expr-children.ts";
import { getBranchPatterns } from "../../tree/pattern-children.ts";
import type { Problem, ProblemData } from "../../tree/problem.ts";
import type { Region } from "../../tree/source.ts";
import { predef } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { collectDeclaredTypes } from "../declared-types.ts";
import { createConstructorNamer } from "./constructor-name.ts";
import { findAdjacentGlobs } from "./invalid-pattern.ts";
import { createOverlapIndex } from "./overlap.ts";
import { formatPattern } from "./pattern-text.ts";
import { isSequenceCase } from "./sequences.ts";
import type { PatternSpace, SpaceFactory } from "./space.ts";
import { createSpaceFactory, patternToSpace } from "./space.ts";
import type { UsefulnessQuery, UsefulnessResult } from "./usefulness.ts";
import { findUncovered } from "./usefulness.ts";

type Match = ExprOf<"match">;

type Context = {
  readonly checked: CheckedPackage;
  readonly declared: DeclaredTypes;
  readonly report: (region: Region, data: ProblemData) => void;
};

/** At most this many missing patterns are written out. */
const missingMax = 5;

/** Reports matches that miss a value, and branches that are unreachable. */
export function checkTotality(
  checked: CheckedPackage,
  imports: ReadonlyMap<string, CheckedPackage>,
): readonly Problem[] {
  const problems: Problem[] = [];
  const packages = [...imports.values(), checked].map(({ resolved }) => resolved);
  const { path } = checked.resolved;
  const context: Context = {
    checked,
    declared: collectDeclaredTypes(packages),
    report: (region, data) => problems.push({ ...data, path, region }),
  };
  for (const value of checked.resolved.values) {
    if (value.tag === "external" || value.broken) continue;
    for (const expr of listExpressions(value.value)) {
      if (expr.tag === "match" && expr.origin !== "if") checkMatch(context, expr);
    }
  }
  return problems;
}

function checkMatch(context: Context, match: Match): void {
  const [first] = match.branches.flatMap(getBranchPatterns).flatMap(findAdjacentGlobs);
  if (first !== undefined) {
    context.report(match.region, { code: "InvalidPattern", of: first.of, at: first.at });
    return;
  }
  const coverage = createCoverage(context, match);
  checkMissing(context, coverage);
  if (isAlwaysTrue(coverage)) context.report(match.region, { code: "MatchesAlwaysTrue" });
  else checkReachable(context, coverage);
}

type Covered = {
  readonly branch: CoreBranch;
  readonly space: PatternSpace;
  readonly sure: boolean;
};

/** A match with its patterns as spaces. A `sure` branch is taken whenever its pattern matches. */
type Coverage = {
  readonly match: Match;
  readonly spaces: SpaceFactory;
  readonly branches: readonly Covered[];
  readonly ask: (
    question: Pick<UsefulnessQuery, "taken" | "within" | "inhabitedOnly">,
  ) => UsefulnessResult;
};

function createCoverage({ checked, declared }: Context, match: Match): Coverage {
  const spaces = createSpaceFactory();
  const known = match.branches.map(({ pattern }) => checked.patternTypes.get(pattern));
  const type = known.find((it) => it !== undefined) ?? checked.exprTypes.get(match.scrutinee);
  const ask: Coverage["ask"] = (it) => findUncovered({ ...it, spaces, declared, type });
  const always = (pattern: CorePattern): boolean => {
    const covered = [patternToSpace(spaces, pattern)];
    const question = { taken: covered, within: spaces.any, inhabitedOnly: false };
    return findUncovered({ ...question, spaces, declared, type: undefined }).tag === "covered";
  };
  const branches = match.branches.map((branch) => ({
    branch,
    space: patternToSpace(spaces, branch.pattern),
    sure: isInfallible(branch.guard, always),
  }));
  return { match, spaces, branches, ask };
}

/** Returns whether a guard is absent or cannot fail. */
function isInfallible(
  guard: Guard | undefined,
  always: (pattern: CorePattern) => boolean,
): boolean {
  if (guard === undefined) return true;
  if (guard.tag === "matches") return always(guard.pattern) && isInfallible(guard.guard, always);
  const { condition } = guard;
  if (condition.tag !== "constructor") return false;
  return condition.ref.package === predef && condition.ref.name === "True";
}

function checkMissing({ checked, report }: Context, coverage: Coverage): void {
  const { match, spaces, branches } = coverage;
  const covered = branches.filter(({ sure }) => sure).map(({ space }) => space);
  const { missing, rest } = findMissingSpaces(coverage, covered);
  if (missing.length === 0 && rest === "covered") return;
  const undecided = missing.length === 0;
  const name = createConstructorNamer(checked.resolved);
  report(match.region, {
    code: "NonTotalMatch",
    origin: match.origin,
    missing: (undecided ? [spaces.any] : missing).map((it) => formatPattern(it, name)),
    more: !undecided && rest !== "covered",
    guarded: branches.some(({ sure }) => !sure),
    undecided,
  });
}

type Missing = {
  readonly missing: readonly PatternSpace[];
  readonly rest: UsefulnessResult["tag"];
};

/**
 * Returns the few shortest missing patterns. For lists or strings of growing length, only the shortest.
 */
function findMissingSpaces({ spaces, ask }: Coverage, covered: readonly PatternSpace[]): Missing {
  const missing: PatternSpace[] = [];
  for (;;) {
    const known = [...covered, ...missing];
    const answer = ask({ taken: known, within: spaces.any, inhabitedOnly: true });
    if (answer.tag !== "left") return { missing, rest: answer.tag };
    const [first = answer.space] = missing;
    if (missing.length === missingMax || getSpaceSize(answer.space) > 2 * getSpaceSize(first) + 2) {
      const shortest = missing.filter((it) => closedLength(it) <= closedLength(first));
      return { missing: shortest, rest: "left" };
    }
    missing.push(answer.space);
  }
}

/** Returns the length of a fixed-length list or string, and 0 for anything else. */
function closedLength(space: PatternSpace): number {
  let length = 0;
  for (let rest: PatternSpace | undefined = space; rest !== undefined; ) {
    if (rest.tag === "text") return length + [...rest.text].length;
    if (rest.tag !== "case") return 0;
    if (rest.args.length === 0) return length;
    if (!isSequenceCase(rest.key)) return 0;
    length += 1;
    rest = rest.args[1];
  }
  return length;
}

function getSpaceSize(space: PatternSpace): number {
  let size = 0;
  const open = [space];
  for (let it = open.pop(); it !== undefined; it = open.pop()) {
    if (it.tag === "case") open.push(...it.args);
    if (it.tag !== "any") size += 1;
  }
  return size;
}

/** Returns whether this is an `e matches p` that is always true. */
function isAlwaysTrue({ match, spaces, branches, ask }: Coverage): boolean {
  if (match.origin !== "matches" && match.origin !== "if-matches") return false;
  const [asked] = branches;
  if (asked === undefined || !asked.sure) return false;
  const question = { taken: [asked.space], within: spaces.any, inhabitedOnly: false };
  return ask(question).tag === "covered";
}

function checkReachable({ checked, report }: Context, coverage: Coverage): void {
  const overlaps = createOverlapIndex();
  const unreachable: { readonly index: number; readonly pattern: string }[] = [];
  const name = createConstructorNamer(checked.resolved);
  for (const [index, { space, sure }] of coverage.branches.entries()) {
    const covered = overlaps.near(space);
    const answer = coverage.ask({ taken: covered, within: space, inhabitedOnly: false });
    if (answer.tag === "covered") unreachable.push({ index, pattern: formatPattern(space, name) });
    if (sure) overlaps.add(space);
  }
  if (unreachable.length === 0) return;
  report(coverage.match.region, { code: "UnreachableBranches", branches: unreachable });
}
