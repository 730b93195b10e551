import type { ConstructorRef, CorePattern, Expr, GlobalRef, LocalId } from "../../tree/core.ts";
import type { ExpectationReason, TypeProblem } from "../../tree/problem-type.ts";
import type { Region } from "../../tree/source.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { newMeta, type TypeSolver } from "./solver.ts";

/** The state of type inference for one top-level value. */
export type InferenceState = {
  readonly solver: TypeSolver;
  readonly names: NameLookup;
  readonly checker: TypeChecker;
  /** The types of local names. Ids are unique, so entries are never removed. */
  readonly locals: Map<LocalId, Type>;
  /** The types that the type variables in scope stand for. */
  typeVariables: ReadonlyMap<string, Type>;
  readonly exprTypes: Map<Expr, Type>;
  readonly patternTypes: Map<CorePattern, Type>;
  readonly problems: LocatedTypeProblem[];
  /** The first use of each inferred type from a package that is not imported. */
  readonly unimportedTypeProblems: Map<string, LocatedTypeProblem>;
  /** Set when name resolution failed in this value, so that a name may be unbound. */
  readonly broken: boolean;
  /** Set when the value uses another value whose type could not be inferred. */
  usesUntypedValue: boolean;
};

export type LocatedTypeProblem = { readonly problem: TypeProblem; readonly region: Region };

/** Looks up the types of globals and constructors. */
export type NameLookup = {
  /** Returns `undefined` for a value that has a type error. */
  readonly global: (ref: GlobalRef) => Type | undefined;
  readonly constructor: (ref: ConstructorRef) => ConstructorSignature;
};

export type ConstructorSignature = {
  /** The constructor's type: a function type, or the data type itself if there are no fields. */
  readonly type: Type;
  /** The type constructor that this constructor belongs to. */
  readonly owner: Type;
  readonly params: readonly BoundVariable[];
  readonly existentials: readonly BoundVariable[];
  /** The field types, in terms of `params` and `existentials`. */
  readonly fields: readonly Type[];
};

/** The type that an expression must have, and why. The type has no outer `forall`. */
export type ExpectedType = { readonly type: Type; readonly reason: ExpectationReason };

/** The entry points of `infer.ts`, passed as a record to avoid an import cycle. */
export type TypeChecker = {
  /** Infers a type without an outer `forall`. */
  readonly infer: (inference: InferenceState, expr: Expr) => Type;
  readonly check: (inference: InferenceState, expr: Expr, expected: ExpectedType) => void;
};

export function recordExpr(inference: InferenceState, expr: Expr, type: Type): Type {
  inference.exprTypes.set(expr, type);
  return type;
}

export function getLocalType(inference: InferenceState, id: LocalId): Type {
  const type = inference.locals.get(id);
  if (type !== undefined) return type;
  if (!inference.broken) throw new Error(`local ${id} has no type yet`);
  return newMeta(inference.solver);
}
