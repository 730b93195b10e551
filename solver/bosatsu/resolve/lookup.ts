import type { Expr, GlobalRef } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import { findMutualRecursion } from "./mutual-recursion.ts";
import { findSimilarNames } from "./near-names.ts";
import type { ConstructorMeaning, ResolverScope } from "./scope.ts";
import { findLocal, report, visibleValues } from "./scope.ts";

/** Resolves a value name to the innermost local, else to an earlier definition or an import. */
export function resolveName(scope: ResolverScope, name: string, region: Region): Expr {
  const local = findLocal(scope, name);
  if (local !== undefined) {
    scope.usedLocals.add(local.id);
    return { tag: "local", id: local.id, name, region };
  }
  const meaning = scope.values.get(name);
  if (meaning?.tag === "global") {
    if (meaning.import !== undefined) meaning.import.used = true;
    else scope.usedGlobals.add(meaning.name);
    return { tag: "global", package: meaning.package, name: meaning.name, written: name, region };
  }
  if (meaning === undefined) reportUnknownValue(scope, name, region);
  scope.broken = true;
  return { tag: "global", package: scope.package, name, written: name, region };
}

function reportUnknownValue(scope: ResolverScope, name: string, region: Region): void {
  const definitions = scope.defined.values.get(name) ?? [];
  const own = definitions.find((it) => it.start <= region.start && region.end <= it.end);
  const later = own ?? definitions.find((it) => it.start > region.start);
  if (later !== undefined) {
    const circle =
      own === undefined ? findMutualRecursion(scope.defined.statements, name, region) : undefined;
    report(scope, region, {
      code: "UsedBeforeDefined",
      name,
      later,
      own: own !== undefined,
      circle,
    });
    return;
  }
  // `true` for `True` is a slip of case across the two name spaces.
  const constructors = [...scope.constructors.keys()].filter(
    (it) => it.toLowerCase() === name.toLowerCase(),
  );
  const suggestions = findSimilarNames(name, [...constructors, ...visibleValues(scope)]);
  report(scope, region, { code: "VarNotInScope", name, suggestions });
}

type KnownConstructor = Extract<ConstructorMeaning, { readonly tag: "constructor" }>;

/** Returns the constructor of this name; an unknown one is reported at `region`. */
export function constructorNamed(
  scope: ResolverScope,
  name: string,
  region: Region,
): KnownConstructor | undefined {
  const meaning = scope.constructors.get(name);
  if (meaning?.tag === "constructor") {
    if (meaning.import !== undefined) meaning.import.used = true;
    return meaning;
  }
  scope.broken = true;
  if (meaning === undefined) {
    report(scope, region, {
      code: "UnknownConstructor",
      name,
      later: scope.defined.constructors.get(name),
      opaque: scope.types.has(name),
      suggestions: findSimilarNames(name, scope.constructors.keys()),
    });
  }
  return undefined;
}

/** Returns a reference to a Predef value for desugaring, even if the program shadows its name. */
export function predefValue(name: string, region: Region): Expr {
  return { tag: "global", ...predefRef(name), written: name, region };
}

/** Returns a constructor of Predef that sugar stands for. */
export function predefConstructor(name: string, region: Region): Expr {
  return { tag: "constructor", ref: predefRef(name), region };
}

export function predefRef(name: string): GlobalRef {
  return { package: predef, name };
}
