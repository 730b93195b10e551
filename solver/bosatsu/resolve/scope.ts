import type { ConstructorDeclaration, Local, LocalId, TypeDeclaration } from "../tree/core.ts";
import type { Problem, ProblemData } from "../tree/problem.ts";
import type { Region } from "../tree/source.ts";
import type { Statement } from "../tree/syntax.ts";
import type { Kind } from "../tree/type.ts";
import { arityMax } from "../tree/type.ts";

/** Records whether an import has been used. */
export type ImportUse = { used: boolean };

/** A top-level name. `poisoned` means that its import failed, which was reported there. */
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
 * A type variable in scope. `name` is its name in the core tree, which differs from `written` if it clashes with an
 * outer variable.
 */
export type TypeVariable = {
  readonly written: string;
  readonly name: string;
  readonly kind: Kind;
  /** True for a variable first met in a body, which nested defs do not share. */
  readonly loose: boolean;
  used: boolean;
};

/** A scope of type variables. An `open` frame implicitly declares the variables that are used without a declaration. */
export type VariableFrame = {
  readonly variables: Map<string, TypeVariable>;
  readonly open: boolean;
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
  readonly trail: string[];
  readonly frames: VariableFrame[];
  /** Names of core type variables in the current top-level statement. */
  readonly variableNames: Set<string>;
  readonly usedLocals: Set<LocalId>;
  readonly usedGlobals: Set<string>;
  /** The top-level names assigned so far. */
  readonly globalNames: Set<string>;
  readonly problems: Problem[];
  /** True once the current top-level value cannot be given to later phases. */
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
export function freshLocal(scope: ResolverScope, name: string, region: Region): Local {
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

/** Returns a top-level name that is new in the package: `name`, else `name$1`, `name$2`, … */
export function reserveUniqueName(scope: ResolverScope, name: string): string {
  let unique = name;
  for (let count = 1; scope.globalNames.has(unique); count += 1) unique = `${name}$${count}`;
  scope.globalNames.add(unique);
  return unique;
}

/** Returns a name for a generated value that collides with no name in the source. */
export function reserveGeneratedName(scope: ResolverScope, name: string): string {
  let hidden = name;
  for (let count = 1; scope.defined.values.has(hidden); count += 1) hidden = `${name}$${count}`;
  return reserveUniqueName(scope, hidden);
}

/** Reports a tuple or a constructor with more than `arityMax` parts. */
export function checkWidth(
  scope: ResolverScope,
  of: "tuple" | "fields",
  actual: number,
  region: Region,
): void {
  if (actual <= arityMax) return;
  report(scope, region, { code: "TooManyConstructorArgs", of, actual, max: arityMax });
}
