import type { Region } from "../../tree/source.ts";
import { stripRenameSuffix } from "../../tree/tidy-type.ts";
import type { BoundVariable, Kind, Meta, Type } from "../../tree/type.ts";
import { getFunctionArity, prune, star } from "../../tree/type.ts";
import { buildFunctionKind, kindAllows } from "./kind.ts";
import type { Skolem } from "./type-walk.ts";
import type { UnifyError } from "./unify-error.ts";

/**
 * The state of the unifier. A meta is a unification variable, and a skolem is a rigid type variable. `level` counts
 * the open generalising scopes. A meta or skolem of a deeper level belongs to a closed scope, so the meta may be
 * generalised and the skolem must not escape. This is Rémy's level-based generalisation, which avoids a walk over the
 * environment.
 */
export type TypeSolver = {
  level: number;
  nextId: number;
  /** The number of attempts in progress. Changes are recorded for undo only during an attempt. */
  attempts: number;
  /** The changes to undo, last first, when an attempt fails. */
  readonly trail: Change[];
  readonly skolems: Map<number, SkolemInfo>;
  readonly getConstantKind: (packageName: string, name: string) => Kind;
  /**
   * Returns whether a package's types are visible here. That holds for this package, for Predef and for imported
   * packages.
   */
  readonly isKnown: (packageName: string) => boolean;
  /** Inferred types from packages that are not imported. */
  readonly unimportedTypes: TypeConstant[];
};

export type TypeConstant = Extract<Type, { readonly tag: "constant" }>;

type Change = { readonly meta: Meta; readonly level: number; readonly solution: Type | undefined };

/** Where a skolem comes from, and the level of the scope that may see it. */
type SkolemInfo = { readonly level: number; readonly origin: SkolemOrigin };

export type SkolemOrigin =
  /** A type variable of a signature. */
  | { readonly from: "signature" }
  /** The expression at `region` had to have this polymorphic type. */
  | { readonly from: "expression"; readonly region: Region; readonly type: Type }
  /** A value was used where a polymorphic one is needed. */
  | { readonly from: "use" }
  /** An existential type, which an `exists` or a constructor hides. */
  | { readonly from: "hidden" };

export function createSolver(
  getConstantKind: TypeSolver["getConstantKind"],
  isKnown: TypeSolver["isKnown"] = () => true,
): TypeSolver {
  return {
    level: 0,
    nextId: 0,
    attempts: 0,
    trail: [],
    skolems: new Map(),
    getConstantKind,
    isKnown,
    unimportedTypes: [],
  };
}

export function newMeta(solver: TypeSolver, kind: Kind = star): Type {
  const { level } = solver;
  return {
    tag: "meta",
    meta: { id: freshId(solver), kind, level, solution: undefined },
  };
}

export function newSkolem(solver: TypeSolver, bound: BoundVariable, origin: SkolemOrigin): Skolem {
  const id = freshId(solver);
  solver.skolems.set(id, { level: solver.level, origin });
  return {
    tag: "skolem",
    name: stripRenameSuffix(bound.name),
    kind: bound.kind,
    existential: origin.from === "hidden",
    id,
  };
}

function freshId(solver: TypeSolver): number {
  solver.nextId += 1;
  return solver.nextId;
}

/** Returns a unique name that no source can contain. `base` may be empty. */
export function freshName(solver: TypeSolver, base: string): string {
  return `${stripRenameSuffix(base)}$${freshId(solver)}`;
}

/** Opens a scope that stays open after the caller returns. It must be closed with `leaveScope`. */
export function enterScope(solver: TypeSolver): void {
  solver.level += 1;
}

export function leaveScope(solver: TypeSolver): void {
  solver.level -= 1;
}

/** Runs `body` in a new scope. */
export function inScope<Result>(solver: TypeSolver, body: () => Result): Result {
  solver.level += 1;
  try {
    return body();
  } finally {
    solver.level -= 1;
  }
}

/** Runs a unification or subsumption, and undoes its solutions if it fails. */
export function attempt(
  solver: TypeSolver,
  relate: () => UnifyError | undefined,
): UnifyError | undefined {
  const mark = solver.trail.length;
  const unimportedCount = solver.unimportedTypes.length;
  solver.attempts += 1;
  const error = relate();
  solver.attempts -= 1;
  if (error !== undefined) {
    undo(solver, mark);
    solver.unimportedTypes.length = unimportedCount;
  }
  if (solver.attempts === 0) solver.trail.length = 0;
  return error;
}

function undo(solver: TypeSolver, mark: number): void {
  while (solver.trail.length > mark) {
    const change = solver.trail.pop();
    if (change === undefined) return;
    change.meta.level = change.level;
    change.meta.solution = change.solution;
  }
}

/** Gives an unsolved meta its type. The caller has made sure that the type fits. */
export function setSolution(solver: TypeSolver, meta: Meta, solution: Type): void {
  if (meta.solution !== undefined) throw new Error(`meta ${meta.id} is solved already`);
  recordForUndo(solver, meta);
  meta.solution = solution;
}

function recordForUndo(solver: TypeSolver, meta: Meta): void {
  if (solver.attempts === 0) return;
  solver.trail.push({ meta, level: meta.level, solution: undefined });
}

export function lowerLevel(solver: TypeSolver, meta: Meta, level: number): void {
  if (meta.level <= level) return;
  recordForUndo(solver, meta);
  meta.level = level;
}

/** Returns the kind of a type in which no variable is free. */
export function getKind(solver: TypeSolver, type: Type): Kind {
  const pruned = prune(type);
  switch (pruned.tag) {
    case "constant":
      return getConstantKind(solver, pruned);
    case "skolem":
      return pruned.kind;
    case "meta":
      return pruned.meta.kind;
    case "apply": {
      const kind = getKind(solver, pruned.fn);
      return kind.tag === "arrow" ? kind.result : star;
    }
    case "forall":
    case "exists":
    case "variable":
      return star;
  }
}

function getConstantKind(solver: TypeSolver, constant: TypeConstant): Kind {
  const arity = getFunctionArity(constant);
  if (arity !== undefined) return buildFunctionKind(arity);
  return solver.getConstantKind(constant.package, constant.name);
}

/**
 * Solves `meta := type`. Fails if the type has another kind, or contains the meta, a `forall` or a skolem that is out
 * of the meta's scope. Metas inside the type are lowered to this meta's level.
 */
export function solve(solver: TypeSolver, meta: Meta, type: Type): UnifyError | undefined {
  const error = checkSolution(solver, meta, type);
  if (error !== undefined)
    return error.reason === "infinite" ? { ...error, outerType: type } : error;
  const actual = getKind(solver, type);
  if (!kindAllows(meta.kind, actual)) {
    return { reason: "kind", type, actual, expected: meta.kind };
  }
  setSolution(solver, meta, type);
  return undefined;
}

function checkSolution(solver: TypeSolver, meta: Meta, type: Type): UnifyError | undefined {
  const pruned = prune(type);
  switch (pruned.tag) {
    case "apply":
      return checkSolution(solver, meta, pruned.fn) ?? checkSolution(solver, meta, pruned.argument);
    case "exists":
      return checkSolution(solver, meta, pruned.body);
    case "forall":
      return { reason: "mismatch", actual: pruned, expected: { tag: "meta", meta } };
    case "skolem":
      return getSkolemLevel(solver, pruned) > meta.level
        ? { reason: "escape", skolem: pruned }
        : undefined;
    case "meta":
      if (pruned.meta === meta) return { reason: "infinite", innerType: pruned, outerType: pruned };
      lowerLevel(solver, pruned.meta, meta.level);
      return undefined;
    case "constant":
      recordIfUnimported(solver, pruned);
      return undefined;
    case "variable":
      return undefined;
  }
}

/** Records an inferred type if its package is not imported. */
export function recordIfUnimported(solver: TypeSolver, constant: TypeConstant): void {
  if (!solver.isKnown(constant.package)) solver.unimportedTypes.push(constant);
}

export function getSkolemLevel(solver: TypeSolver, { id }: Skolem): number {
  const skolemInfo = solver.skolems.get(id);
  if (skolemInfo === undefined) throw new Error(`skolem ${id} is unknown`);
  return skolemInfo.level;
}
