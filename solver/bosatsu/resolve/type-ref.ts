import type { TypeDeclaration } from "../tree/core.ts";
import type { TypeRef } from "../tree/syntax.ts";
import type { Type } from "../tree/type.ts";
import { applyType, arityMax, functionType, tupleType, unitType } from "../tree/type.ts";
import type { ResolverScope } from "./scope.ts";
import { checkArityLimit, report } from "./scope.ts";
import { findSimilarNames } from "./similar-names.ts";
import { expandAlias } from "./type-alias.ts";
import {
  declareVariables,
  getBoundVariables,
  lookUpTypeVariable,
  popFrame,
  pushFrame,
} from "./type-variables.ts";

/** Resolves a type from the syntax tree and expands its aliases. A part that has an error is replaced with Unit. */
export function resolveType(scope: ResolverScope, ref: TypeRef): Type {
  switch (ref.tag) {
    case "variable":
      return { tag: "variable", name: lookUpTypeVariable(scope, ref.name)?.name ?? ref.name };
    case "constant":
      return resolveNamedType(scope, ref, []);
    case "apply":
      return resolveAppliedType(scope, ref);
    case "function":
      return resolveFunctionType(scope, ref);
    case "tuple":
      return resolveTupleType(scope, ref);
    case "forall":
    case "exists":
      return resolveQuantifiedType(scope, ref);
  }
}

type TypeRefOf<Tag extends TypeRef["tag"]> = Extract<TypeRef, { readonly tag: Tag }>;

function resolveAppliedType(scope: ResolverScope, ref: TypeRefOf<"apply">): Type {
  const resolveArgs = () => ref.args.map((arg) => resolveType(scope, arg));
  if (ref.fn.tag === "constant") return resolveNamedType(scope, ref.fn, resolveArgs());
  // Undeclared variables are ordered by first occurrence, so `f` in `f[a]` must be resolved before `a`.
  const fn = resolveType(scope, ref.fn);
  return applyType(fn, ...resolveArgs());
}

function resolveNamedType(
  scope: ResolverScope,
  ref: TypeRefOf<"constant">,
  args: readonly Type[],
): Type {
  const entry = scope.types.get(ref.name);
  if (entry === undefined) {
    report(scope, ref.region, {
      code: "UnknownTypeName",
      name: ref.name,
      laterDefinition: scope.defined.types.get(ref.name),
      suggestions: findSimilarNames(ref.name, scope.types.keys()),
    });
    return unitType;
  }
  if (entry.tag === "poisoned") {
    scope.broken = true;
    return unitType;
  }
  if (entry.import !== undefined) entry.import.used = true;
  const { declaration } = entry;
  if (declaration?.body.tag === "alias") return resolveAliasType(scope, ref, declaration, args);
  return applyType({ tag: "constant", package: entry.package, name: entry.name }, ...args);
}

function resolveAliasType(
  scope: ResolverScope,
  ref: TypeRefOf<"constant">,
  declaration: TypeDeclaration,
  args: readonly Type[],
): Type {
  const expanded = expandAlias(declaration, args);
  if (expanded !== undefined) return expanded;
  report(scope, ref.region, {
    code: "AliasNeedsArguments",
    name: ref.name,
    expected: declaration.params.length,
    actual: args.length,
  });
  return unitType;
}

function resolveFunctionType(scope: ResolverScope, ref: TypeRefOf<"function">): Type {
  const params = ref.params.map((param) => resolveType(scope, param));
  const result = resolveType(scope, ref.result);
  if (params.length > arityMax) {
    report(scope, ref.region, { code: "InvalidArity", actual: params.length, max: arityMax });
    return result;
  }
  return functionType(params, result);
}

function resolveTupleType(scope: ResolverScope, ref: TypeRefOf<"tuple">): Type {
  const items = ref.items.map((item) => resolveType(scope, item));
  checkArityLimit(scope, "tuple", items.length, ref.region);
  return items.length <= arityMax ? tupleType(items) : unitType;
}

function resolveQuantifiedType(scope: ResolverScope, ref: TypeRefOf<"forall" | "exists">): Type {
  const frame = pushFrame(scope, false);
  declareVariables(scope, frame, ref.vars);
  const body = resolveType(scope, ref.body);
  popFrame(scope, frame);
  return { tag: ref.tag, vars: getBoundVariables(frame), body };
}
