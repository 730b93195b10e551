import type { ConstructorDeclaration, Local, LocalId, TypeDeclaration } from "../tree/core.ts";
import type { Problem, ProblemData } from "../tree/problem.ts";
import type { Region } from "../tree/source.ts";
import type { Statement } from "../tree/syntax.ts";
import type { Kind } from "../tree/type.ts";
import { arityMax } from "../tree/type.ts";

/** Records whether an import has been used. */
export type ImportUse = { used: boolean };

/**
 * A top-level name. It is `poisoned` if its import failed. That failure is reported at the import, so uses of the name
 * report nothing.
 */
type GlobalEntry =
  | {
      readonly tag: "global";
      readonly package: string;
      /** Unique in its package. */
      readonly name: string;
      readonly import: ImportUse | undefined;
    }
  | { readonly tag: "poisoned" };

export type ConstructorScopeEntry =
  | {
      readonly tag: "constructor";
      readonly variant: ConstructorDeclaration;
      readonly type: TypeDeclaration;
      readonly import: ImportUse | undefined;
    }
  | { readonly tag: "poisoned" };

type TypeEntry =
  | {
      readonly tag: "type";
      readonly package: string;
      readonly name: string;
      /** `undefined` while the type itself is being declared, and for function types. */
      readonly declaration: TypeDeclaration | undefined;
      readonly import: ImportUse | undefined;
    }
  | { readonly tag: "poisoned" };

/**
 * A type variable in scope. `name` is its name in the core tree, which differs from `sourceName` if that clashes with
 * an outer variable.
 */
export type TypeVariable = {
  readonly sourceName: string;
  readonly name: string;
  readonly kind: Kind;
  /** True if the variable first appears in a body rather than in a signature. Nested defs do not share such a variable. */
  readonly isFromBody: boolean;
  used: boolean;
};

/**
 * A scope of type variables. If `allowsImplicitVariables` is true, variables that are used without a declaration are
 * added to it.
 */
export type VariableFrame = {
  readonly variables: Map<string, TypeVariable>;
  readonly allowsImplicitVariables: boolean;
  // The part of the definition that is being resolved.
  part: "signature" | "body";
};

/**
 * The symbol table of name resolution. A package is walked once, so one mutable table with an undo
 * trail suffices.
 */
export type ResolverScope = {
  readonly path: string;
  readonly package: string;
  readonly values: Map<string, GlobalEntry>;
  readonly constructors: Map<string, ConstructorScopeEntry>;
  readonly types: Map<string, TypeEntry>;
  /** All definitions in the package, including later ones, to tell a use before definition from an unknown name. */
  readonly defined: Definitions;
  readonly locals: Map<string, Local[]>;
  /** The names of the locals in binding order, so that leaving a scope can unbind them. */
  readonly trail: string[];
  readonly frames: VariableFrame[];
  /** Names of core type variables in the current top-level statement. */
  readonly variableNames: Set<string>;
  readonly usedLocals: Set<LocalId>;
  readonly usedGlobals: Set<string>;
  /** The top-level names assigned so far. */
  readonly globalNames: Set<string>;
  readonly problems: Problem[];
  /** True once the current top-level value has an error, so that later phases must skip it. */
  broken: boolean;
  localCount: number;
};

export type Definitions = {
  /** The statements of the package as written, used only to improve error messages. */
  readonly statements: readonly Statement[];
  readonly values: ReadonlyMap<string, readonly Region[]>;
  readonly types: ReadonlyMap<string, Region>;
  readonly constructors: ReadonlyMap<string, Region>;
};

export function report(scope: ResolverScope, region: Region, problem: ProblemData): void {
  scope.broken = true;
  scope.problems.push({ ...problem, path: scope.path, region });
}

/** Creates a local variable. Generated names begin with `_`. */
export function createLocal(scope: ResolverScope, name: string, region: Region): Local {
  scope.localCount += 1;
  return { id: scope.localCount, name, region };
}

export function bind(scope: ResolverScope, local: Local): void {
  const stack = scope.locals.get(local.name);
  if (stack === undefined) scope.locals.set(local.name, [local]);
  else stack.push(local);
  scope.trail.push(local.name);
}

/** Runs `body`, then removes the locals that it bound from the scope. */
export function withLocalScope<Result>(scope: ResolverScope, body: () => Result): Result {
  const mark = scope.trail.length;
  const result = body();
  while (scope.trail.length > mark) {
    const name = scope.trail.pop();
    if (name === undefined) throw new Error(`the trail of ${scope.path} is shorter than ${mark}`);
    scope.locals.get(name)?.pop();
  }
  return result;
}

export function findLocal(scope: ResolverScope, name: string): Local | undefined {
  return scope.locals.get(name)?.at(-1);
}

/** Returns every value name in scope, except generated ones. */
export function listVisibleValues(scope: ResolverScope): readonly string[] {
  const locals = [...scope.locals].filter(([, stack]) => stack.length > 0).map(([name]) => name);
  return [...locals, ...scope.values.keys()].filter((name) => !name.startsWith("_"));
}

/**
 * Reserves a top-level name that is unique in the package: `name` if it is free, and otherwise `name$1`, `name$2` and
 * so on.
 */
export function reserveUniqueName(scope: ResolverScope, name: string): string {
  let unique = name;
  for (let count = 1; scope.globalNames.has(unique); count += 1) unique = `${name}$${count}`;
  scope.globalNames.add(unique);
  return unique;
}

/** Returns a name for a generated value that collides with no name in the source. */
export function reserveGeneratedName(scope: ResolverScope, name: string): string {
  let candidate = name;
  for (let count = 1; scope.defined.values.has(candidate); count += 1)
    candidate = `${name}$${count}`;
  return reserveUniqueName(scope, candidate);
}

/** Reports a tuple or a constructor with more than `arityMax` parts. */
export function checkArityLimit(
  scope: ResolverScope,
  constructKind: "tuple" | "fields",
  actual: number,
  region: Region,
): void {
  if (actual <= arityMax) return;
  report(scope, region, {
    code: "TooManyConstructorArgs",
    patternKind: constructKind,
    actual,
    max: arityMax,
  });
}
