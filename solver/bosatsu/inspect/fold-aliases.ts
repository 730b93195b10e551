import { isSameType } from "../check/types/same-type.ts";
import { mapTypeChildren } from "../check/types/type-walk.ts";
import type { TypeDeclaration } from "../tree/core.ts";
import type { Type } from "../tree/type.ts";
import { applyType, constant, predef, prune, type Quantified } from "../tree/type.ts";
import { collectConstants, freeVariables } from "../tree/type-leaves.ts";

/** A type alias, under the name that it has in the inspected file. */
export type Alias = {
  readonly package: string;
  readonly name: string;
  readonly params: readonly string[];
  readonly type: Type;
};

/**
 * Restores aliases in a type for display, because name resolution has expanded them. Skips aliases that only rename a
 * type or that consist only of functions and tuples, because those would match unrelated types.
 */
export function foldAliases(type: Type, aliases: readonly Alias[]): Type {
  const usefulAliases = aliases
    .filter(({ type: expansion }) => getTypeSize(expansion) > 1 && mentionsNamedType(expansion))
    .toSorted((left, other) => getTypeSize(other.type) - getTypeSize(left.type));
  return usefulAliases.length === 0 ? type : foldAliasesRecursively(type, usefulAliases);
}

function foldAliasesRecursively(type: Type, aliases: readonly Alias[]): Type {
  for (const alias of aliases) {
    const args = matchAlias(alias, type);
    if (args === undefined) continue;
    const head = constant(alias.name, alias.package);
    return applyType(head, ...args.map((argument) => foldAliasesRecursively(argument, aliases)));
  }
  return mapTypeChildren(prune(type), (part) => foldAliasesRecursively(part, aliases));
}

/** Returns whether the type mentions a type constant other than a function, a tuple or Unit. */
function mentionsNamedType(type: Type): boolean {
  return collectConstants(type).some(
    (it) => it.package !== predef || !/^(?:Fn|Tuple)\d+$|^Unit$/.test(it.name),
  );
}

function getTypeSize(type: Type): number {
  if (type.tag === "apply") return getTypeSize(type.fn) + getTypeSize(type.argument);
  if (type.tag === "forall" || type.tag === "exists") return 1 + getTypeSize(type.body);
  return 1;
}

/**
 * Returns the type arguments for which the alias expands to `type`. Returns `undefined` if there are none, or if the
 * expansion omits a parameter, which then cannot be inferred.
 */
function matchAlias({ params, type: expansion }: Alias, type: Type): readonly Type[] | undefined {
  const typeArguments = new Map<string, Type>();
  if (
    !matchesExpansion({ params: new Set(params), typeArguments, bound: new Map() }, expansion, type)
  )
    return undefined;
  const args = params.flatMap((name) => typeArguments.get(name) ?? []);
  return args.length === params.length ? args : undefined;
}

/** `bound` maps each variable bound by a quantifier in the alias to the corresponding variable in the matched type. */
type AliasMatchState = {
  readonly params: ReadonlySet<string>;
  readonly typeArguments: Map<string, Type>;
  readonly bound: ReadonlyMap<string, string>;
};

function matchesExpansion(state: AliasMatchState, expansion: Type, actual: Type): boolean {
  const type = prune(actual);
  switch (expansion.tag) {
    case "variable":
      return matchesVariable(state, expansion.name, type);

    case "apply":
      return (
        type.tag === "apply" &&
        matchesExpansion(state, expansion.fn, type.fn) &&
        matchesExpansion(state, expansion.argument, type.argument)
      );
    case "forall":
    case "exists":
      return matchesQuantified(state, expansion, type);
    default:
      return isSameType(expansion, type);
  }
}

function matchesVariable(
  { params, typeArguments, bound }: AliasMatchState,
  name: string,
  type: Type,
): boolean {
  const other = bound.get(name);
  if (other !== undefined) return type.tag === "variable" && type.name === other;
  if (!params.has(name)) return false;
  const free = freeVariables(type);
  if ([...bound.values()].some((inner) => free.has(inner))) return false;
  const existing = typeArguments.get(name);
  if (existing === undefined) typeArguments.set(name, type);
  return existing === undefined || isSameType(existing, type);
}

function matchesQuantified(state: AliasMatchState, expansion: Quantified, type: Type): boolean {
  if (type.tag !== expansion.tag || type.vars.length !== expansion.vars.length) return false;
  const bound = new Map(state.bound);
  for (const [index, { name }] of expansion.vars.entries()) {
    bound.set(name, type.vars[index]?.name ?? name);
  }
  return matchesExpansion({ ...state, bound }, expansion.body, type.body);
}

/** Returns a declaration as an alias under the given name, or nothing if it declares no alias. */
export function toAlias(
  { package: owner, params, body }: TypeDeclaration,
  name: string,
): readonly Alias[] {
  if (body.tag !== "alias") return [];
  return [{ package: owner, name, params: params.map((it) => it.name), type: body.type }];
}
