import type { KindProblem } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import type { BoundVariable, Kind, Type } from "../../tree/type.ts";
import { prune, star } from "../../tree/type.ts";
import type { InferenceState } from "./inference.ts";
import { kindAllows } from "./kind.ts";
import { addProblem } from "./report.ts";
import type { TypeSolver } from "./solver.ts";
import { getKind, newMeta } from "./solver.ts";
import { substitute } from "./type-walk.ts";

/**
 * Reads a type annotation in the current scope. If it has a kind error, reports the error and returns a fresh meta
 * (unification variable).
 */
export function readType(inference: InferenceState, type: Type, region: Region): Type {
  const { solver, typeVariables } = inference;
  const substituted = substitute(type, typeVariables);
  const error = findKindError(solver, substituted);
  if (error === undefined) return substituted;
  addProblem(inference, error, region);
  return newMeta(solver);
}

/** Returns the kind error of a type that should have kind `*`, if any. */
export function findKindError(solver: TypeSolver, type: Type): KindProblem | undefined {
  const kindOrError = inferAnnotationKind(solver, type, new Map());
  if ("code" in kindOrError) return kindOrError;
  if (kindOrError.tag === "star") return undefined;
  return { code: "KindExpectedType", type, kind: kindOrError };
}

function inferAnnotationKind(
  solver: TypeSolver,
  type: Type,
  bound: ReadonlyMap<string, Kind>,
): Kind | KindProblem {
  const pruned = prune(type);
  switch (pruned.tag) {
    case "apply":
      return inferAppliedKind(solver, pruned, bound);
    case "forall":
    case "exists":
      return inferQuantifiedKind(solver, pruned, addBoundVariables(bound, pruned.vars));
    case "variable":
      return bound.get(pruned.name) ?? star;
    case "constant":
    case "skolem":
    case "meta":
      return getKind(solver, pruned);
  }
}

function inferAppliedKind(
  solver: TypeSolver,
  { fn, argument }: Extract<Type, { readonly tag: "apply" }>,
  bound: ReadonlyMap<string, Kind>,
): Kind | KindProblem {
  const kind = inferAnnotationKind(solver, fn, bound);
  if ("code" in kind) return kind;
  const actual = inferAnnotationKind(solver, argument, bound);
  if ("code" in actual) return actual;
  if (kind.tag === "star") return { code: "KindCannotTyApply", fn };
  if (kindAllows(kind.argument, actual)) return kind.result;
  return { code: "KindInvalidApply", fn, argument, actual, expected: kind.argument };
}

function inferQuantifiedKind(
  solver: TypeSolver,
  { body }: Extract<Type, { readonly tag: "forall" | "exists" }>,
  bound: ReadonlyMap<string, Kind>,
): Kind | KindProblem {
  const kind = inferAnnotationKind(solver, body, bound);
  if ("code" in kind || kind.tag === "star") return kind;
  return { code: "KindExpectedType", type: body, kind };
}

function addBoundVariables(
  bound: ReadonlyMap<string, Kind>,
  vars: readonly BoundVariable[],
): ReadonlyMap<string, Kind> {
  return new Map([...bound, ...vars.map(({ name, kind }) => [name, kind] as const)]);
}
