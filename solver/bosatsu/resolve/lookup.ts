import type { Expr, GlobalRef } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import { findMutualRecursion } from "./mutual-recursion.ts";
import type { ConstructorScopeEntry, ResolverScope } from "./scope.ts";
import { findLocal, listVisibleValues, report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";

/**
 * Resolves a value name to the innermost local of that name or, if there is none, to an earlier definition or an
 * import.
 */
export function resolveName(scope: ResolverScope, name: string, region: Region): Expr {
  const local = findLocal(scope, name);
  if (local !== undefined) {
    scope.usedLocals.add(local.id);
    return { tag: "local", id: local.id, name, region };
  }
  const entry = scope.values.get(name);
  if (entry?.tag === "global") {
    if (entry.import !== undefined) entry.import.used = true;
    else scope.usedGlobals.add(entry.name);
    return { tag: "global", package: entry.package, name: entry.name, written: name, region };
  }
  if (entry === undefined) reportUnknownValue(scope, name, region);
  scope.broken = true;
  return { tag: "global", package: scope.package, name, written: name, region };
}

function reportUnknownValue(scope: ResolverScope, name: string, region: Region): void {
  const definitions = scope.defined.values.get(name) ?? [];
  const enclosingDefinition = definitions.find(
    (it) => it.start <= region.start && region.end <= it.end,
  );
  const laterDefinition = enclosingDefinition ?? definitions.find((it) => it.start > region.start);
  if (laterDefinition !== undefined) {
    const mutualCaller =
      enclosingDefinition === undefined
        ? findMutualRecursion(scope.defined.statements, name, region)
        : undefined;
    report(scope, region, {
      code: "UsedBeforeDefined",
      name,
      laterDefinition,
      isSelfReference: enclosingDefinition !== undefined,
      mutualCaller,
    });
    return;
  }
  // Also suggests constructors that differ only in case, such as `True` for `true`.
  const constructors = [...scope.constructors.keys()].filter(
    (it) => it.toLowerCase() === name.toLowerCase(),
  );
  const suggestions = findSimilarNames(name, [...constructors, ...listVisibleValues(scope)]);
  report(scope, region, { code: "VarNotInScope", name, suggestions });
}

type KnownConstructor = Extract<ConstructorScopeEntry, { readonly tag: "constructor" }>;

/** Looks up a constructor by name. If it is unknown, reports a problem at `region`. */
export function lookUpConstructor(
  scope: ResolverScope,
  name: string,
  region: Region,
): KnownConstructor | undefined {
  const entry = scope.constructors.get(name);
  if (entry?.tag === "constructor") {
    if (entry.import !== undefined) entry.import.used = true;
    return entry;
  }
  scope.broken = true;
  if (entry === undefined) {
    report(scope, region, {
      code: "UnknownConstructor",
      name,
      laterDefinition: scope.defined.constructors.get(name),
      opaque: scope.types.has(name),
      suggestions: findSimilarNames(name, scope.constructors.keys()),
    });
  }
  return undefined;
}

/** Returns a reference to a Predef value for desugaring, even if the program shadows its name. */
export function buildPredefValue(name: string, region: Region): Expr {
  return { tag: "global", ...buildPredefRef(name), written: name, region };
}

/** Returns a reference to a Predef constructor, for desugaring. */
export function buildPredefConstructor(name: string, region: Region): Expr {
  return { tag: "constructor", ref: buildPredefRef(name), region };
}

export function buildPredefRef(name: string): GlobalRef {
  return { package: predef, name };
}
