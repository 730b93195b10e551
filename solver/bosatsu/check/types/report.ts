import type { MismatchDetail, TypeProblem } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import type { Type } from "../../tree/type.ts";
import { prune } from "../../tree/type.ts";
import type { ExpectedType, InferenceState, LocatedTypeProblem } from "./inference.ts";
import { isSameType } from "./same-type.ts";
import type { TypeSolver } from "./solver.ts";
import { attempt } from "./solver.ts";
import { subsume, unify } from "./subsume.ts";
import { resolveMetas } from "./type-walk.ts";
import type { UnifyError } from "./unify-error.ts";

// Turns failures of unification and subsumption into type errors with a source position.

/** An expression of type `actual` at `region`, in a context that requires the type `expected`. */
type TypeCheckSite = {
  readonly actual: Type;
  readonly expected: ExpectedType;
  readonly region: Region;
};

/** Checks that `actual` can be used as the expected type, and reports it if not. */
export function checkAssignable(inference: InferenceState, site: TypeCheckSite): boolean {
  return relateOrReport(inference, site, subsume);
}

/** Makes two types equal, or reports that they cannot be. */
export function unifyOrReport(inference: InferenceState, site: TypeCheckSite): boolean {
  return relateOrReport(inference, site, unify);
}

function relateOrReport(
  inference: InferenceState,
  site: TypeCheckSite,
  relate: typeof unify,
): boolean {
  const { solver } = inference;
  const error = attempt(solver, () => relate(solver, site.actual, site.expected.type));
  if (error !== undefined) addUniqueProblem(inference, toProblem(solver, site, error));
  else recordUnimportedTypeUses(inference, site.region);
  return error === undefined;
}

/**
 * Records a problem at `region` for each type from an unimported package that the solver has encountered since the
 * last call.
 */
export function recordUnimportedTypeUses(
  { solver, unimportedTypeProblems }: InferenceState,
  region: Region,
): void {
  for (const { package: owner, name } of solver.unimportedTypes.splice(0)) {
    const key = `${owner}::${name}`;
    const problem: TypeProblem = { code: "UnknownDefined", package: owner, name };
    if (!unimportedTypeProblems.has(key)) unimportedTypeProblems.set(key, { problem, region });
  }
}

export function addProblem(inference: InferenceState, problem: TypeProblem, region: Region): void {
  addUniqueProblem(inference, { problem, region });
}

/** Adds a problem. A polymorphic expression is reported only once, however many of its parts are not general enough. */
function addUniqueProblem(inference: InferenceState, located: LocatedTypeProblem): void {
  const { problem, region } = located;
  const isDuplicate =
    problem.code === "NotPolymorphicEnough" &&
    inference.problems.some(
      (it) => it.problem.code === problem.code && it.region.start === region.start,
    );
  if (!isDuplicate) inference.problems.push(located);
}

function toProblem(solver: TypeSolver, site: TypeCheckSite, error: UnifyError): LocatedTypeProblem {
  const { region, expected } = site;
  switch (error.reason) {
    case "mismatch":
      return createMismatchProblem(solver, site, error);
    case "escape":
      return createRigidProblem(solver, site, { skolem: error.skolem, forcedType: undefined });
    case "infinite": {
      const errorRegion = expected.reason.from === "argument" ? expected.reason.call : region;
      const problem: TypeProblem = {
        code: "UnexpectedMeta",
        innerType: error.innerType,
        outerType: error.outerType,
      };
      return { problem, region: errorRegion };
    }
    case "arity":
      return {
        problem: {
          code: "ArityMismatch",
          role: "value",
          patternKind: undefined,
          expected: error.expected,
          actual: error.actual,
        },
        region,
      };
    case "kind":
      return {
        problem: {
          code: "KindMismatch",
          type: error.type,
          actual: error.actual,
          expected: error.expected,
        },
        region,
      };
  }
}

type Mismatch = Extract<UnifyError, { readonly reason: "mismatch" }>;

function createMismatchProblem(
  solver: TypeSolver,
  site: TypeCheckSite,
  error: Mismatch,
): LocatedTypeProblem {
  const polymorphic =
    findRigidMismatch(solver, error.expected, error.actual) ??
    findRigidMismatch(solver, error.actual, error.expected);
  if (polymorphic !== undefined) return createRigidProblem(solver, site, polymorphic);
  return { problem: createPlainMismatch(site, error), region: site.region };
}

function createPlainMismatch({ actual, expected }: TypeCheckSite, error: Mismatch): TypeProblem {
  const mismatch = {
    actual,
    expected: expected.type,
    reason: expected.reason,
    detail: getMismatchDetail(actual, expected.type, error),
  };
  switch (expected.reason.from) {
    case "argument":
    case "form":
    case "item":
    case "splice":
      return { code: "ContextualTypeError", site: "AppArg", ...mismatch };
    case "branch":
      return { code: "ContextualTypeError", site: "MatchBranchResult", ...mismatch };
    case "pattern":
    case "pattern-annotation":
      return { code: "ContextualTypeError", site: "MatchPattern", ...mismatch };
    default:
      return { code: "NotUnifiable", ...mismatch };
  }
}

function getMismatchDetail(
  actual: Type,
  expected: Type,
  error: Mismatch,
): MismatchDetail | undefined {
  if (isSameType(error.actual, actual) && isSameType(error.expected, expected)) return undefined;
  return { actual: error.actual, expected: error.expected };
}

/** A mismatch with a rigid type variable (a skolem), and the type that the variable would have to be, if there is one. */
type RigidMismatch = { readonly skolem: Type; readonly forcedType: Type | undefined };

/** Recognizes a mismatch with a type variable that must stay polymorphic. */
function findRigidMismatch(
  solver: TypeSolver,
  skolem: Type,
  forcedType: Type,
): RigidMismatch | undefined {
  if (skolem.tag !== "skolem") return undefined;
  const from = solver.skolems.get(skolem.id)?.origin.from;
  if (from !== "expression" && from !== "use") return undefined;
  return { skolem, forcedType };
}

function createRigidProblem(
  solver: TypeSolver,
  site: TypeCheckSite,
  { skolem, forcedType }: RigidMismatch,
): LocatedTypeProblem {
  const { actual, expected, region } = site;
  const { name, origin } = getSkolemOrigin(solver, skolem);
  if (origin?.from === "expression") {
    const problem: TypeProblem = {
      code: "NotPolymorphicEnough",
      expected: origin.type,
      variable: name,
      knownFacts: forcedType,
    };
    return { problem, region: origin.region };
  }
  if (origin?.from === "hidden") {
    const problem: TypeProblem = {
      code: "HiddenTypeEscapes",
      variable: name,
      actual,
      expected: expected.type,
    };
    return { problem, region };
  }
  const problem: TypeProblem = {
    code: "SubsumptionCheckFailure",
    actual,
    expected: expected.type,
    reason: expected.reason,
    detail: undefined,
    variable: name,
  };
  return { problem, region };
}

function getSkolemOrigin(solver: TypeSolver, type: Type) {
  const skolem = prune(type);
  if (skolem.tag !== "skolem") return { name: "a", origin: undefined };
  return { name: skolem.name, origin: solver.skolems.get(skolem.id)?.origin };
}

/** Replaces each solved meta (unification variable) in the types of a problem with its solution. */
export function resolveProblemMetas(located: LocatedTypeProblem): LocatedTypeProblem {
  return { region: located.region, problem: resolveMetasInProblemData(located.problem) };
}

function resolveMetasInProblemData(problem: TypeProblem): TypeProblem {
  switch (problem.code) {
    case "NotUnifiable":
    case "ContextualTypeError":
    case "SubsumptionCheckFailure":
      return {
        ...problem,
        actual: resolveMetas(problem.actual),
        expected: resolveMetas(problem.expected),
        detail: problem.detail && {
          actual: resolveMetas(problem.detail.actual),
          expected: resolveMetas(problem.detail.expected),
        },
      };
    case "NotPolymorphicEnough":
      return {
        ...problem,
        expected: resolveMetas(problem.expected),
        knownFacts: problem.knownFacts && resolveMetas(problem.knownFacts),
      };
    case "HiddenTypeEscapes":
      return {
        ...problem,
        actual: resolveMetas(problem.actual),
        expected: resolveMetas(problem.expected),
      };
    case "UnexpectedMeta":
      return {
        ...problem,
        innerType: resolveMetas(problem.innerType),
        outerType: resolveMetas(problem.outerType),
      };
    case "KindMismatch":
      return { ...problem, type: resolveMetas(problem.type) };
    default:
      return problem;
  }
}
