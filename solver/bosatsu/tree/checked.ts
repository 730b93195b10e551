import type { CorePattern, Expr, LocalId, ResolvedPackage, TypeDeclaration } from "./core.ts";
import type { BoundVariable, Kind, Type, Variance } from "./type.ts";

/** A declared type with the kinds and variances that inference found for its parameters. */
export type KindedType = {
  readonly declaration: TypeDeclaration;
  readonly params: readonly {
    readonly name: string;
    readonly variance: Variance;
    readonly kind: Kind;
  }[];
  /** The existential variables of each constructor, with their kinds, by constructor name. */
  readonly existentials: ReadonlyMap<string, readonly BoundVariable[]>;
};

/**
 * A package that has passed every check. Types are stored in maps keyed by tree node, and contain no unsolved metas. A
 * type variable of a signature appears as a skolem, so that two variables with the same name remain distinct.
 */
export type CheckedPackage = {
  readonly resolved: ResolvedPackage;
  /** By type name. */
  readonly types: ReadonlyMap<string, KindedType>;
  /** By unique top-level name: the generalised type of each value and external. */
  readonly valueTypes: ReadonlyMap<string, Type>;
  /** An expression that is bound to a name has its generalised type. */
  readonly exprTypes: ReadonlyMap<Expr, Type>;
  readonly patternTypes: ReadonlyMap<CorePattern, Type>;
  /** The type of each local, which may be polymorphic. */
  readonly localTypes: ReadonlyMap<LocalId, Type>;
};
