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
 * A package that has passed every check. Types are stored in maps keyed by tree node, and contain no unsolved metas
 * (unification variables). A type variable of a signature appears as a skolem (a rigid variable with an id), so that
 * two variables with the same name remain distinct.
 */
export type CheckedPackage = {
  readonly resolved: ResolvedPackage;
  /** The declared types, keyed by name. */
  readonly types: ReadonlyMap<string, KindedType>;
  /** The generalised type of each value and external, keyed by its unique top-level name. */
  readonly valueTypes: ReadonlyMap<string, Type>;
  /** The type of each expression. For an expression that is bound to a name, this is the generalised type. */
  readonly exprTypes: ReadonlyMap<Expr, Type>;
  readonly patternTypes: ReadonlyMap<CorePattern, Type>;
  /** The type of each local, which may be polymorphic. */
  readonly localTypes: ReadonlyMap<LocalId, Type>;
};
