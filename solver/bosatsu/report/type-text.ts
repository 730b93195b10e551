import { findAvailableName, stripRenameSuffix, tidyType } from "../tree/tidy-type.ts";
import type { BoundVariable, Type } from "../tree/type.ts";
import { asFunction, predef, unapply } from "../tree/type.ts";
import { collectLeaves, type TypeLeaf } from "../tree/type-leaves.ts";
import { formatKind } from "./kind-text.ts";

/** Formats a type as source text, with `_` for unknown parts. */
export function formatType(type: Type): string {
  return createTypeFormatter([type])(type);
}

/**
 * Creates a formatter for the types in one message. A variable has the same name in all of them, and different
 * variables have different names. A type is qualified by its package if its name is ambiguous.
 */
export function createTypeFormatter(types: readonly Type[]): (type: Type) => string {
  const names = assignNames(types.flatMap(collectLeaves));
  const usedNames = new Set(names.values());
  return (type) => formatWithNames(names, tidyType(type, usedNames));
}

function getLeafKey(type: TypeLeaf): string {
  switch (type.tag) {
    case "constant":
      return `${type.package}::${type.name}`;
    case "skolem":
      return `skolem ${type.id}`;
    case "variable":
      return `variable ${type.name}`;
    case "meta":
      return `meta ${type.meta.id}`;
  }
}

function assignNames(leaves: readonly TypeLeaf[]): ReadonlyMap<string, string> {
  const distinctLeaves = [...new Map(leaves.map((leaf) => [getLeafKey(leaf), leaf])).values()];
  const names = new Map<string, string>();
  const usedNames = new Set<string>();
  const metas = distinctLeaves.filter(({ tag }) => tag === "meta");
  for (const leaf of distinctLeaves) {
    if (leaf.tag === "constant") {
      const sameNamed = distinctLeaves.filter(
        (it) => it.tag === "constant" && it.name === leaf.name,
      );
      names.set(getLeafKey(leaf), sameNamed.length > 1 ? getLeafKey(leaf) : leaf.name);
    } else if (leaf.tag !== "meta") {
      const name = findAvailableName(stripRenameSuffix(leaf.name), usedNames);
      names.set(getLeafKey(leaf), name);
      usedNames.add(name);
    } else {
      names.set(getLeafKey(leaf), metas.length > 1 ? `_${metas.indexOf(leaf) + 1}` : "_");
    }
  }
  return names;
}

type Names = ReadonlyMap<string, string>;

function formatWithNames(names: Names, type: Type): string {
  const fn = asFunction(type);
  if (fn !== undefined)
    return `${formatParams(names, fn.params)} -> ${formatWithNames(names, fn.result)}`;
  switch (type.tag) {
    case "forall":
    case "exists":
      return `${type.tag} ${type.vars.map(formatBoundVariable).join(", ")}. ${formatWithNames(names, type.body)}`;
    case "apply":
      return formatApplied(names, type);
    case "constant":
      return type.package === predef && type.name === "Unit" ? "()" : formatLeaf(names, type);
    case "variable":
    case "skolem":
    case "meta":
      return formatLeaf(names, type);
  }
}

/** Formats a leaf. A bound variable keeps its name, which `tidyType` has made distinct from the free ones. */
function formatLeaf(names: Names, type: TypeLeaf): string {
  return names.get(getLeafKey(type)) ?? (type.tag === "variable" ? type.name : "_");
}

function formatBoundVariable({ name, kind }: BoundVariable): string {
  return kind.tag === "star" ? name : `${name}: ${formatKind(kind)}`;
}

function formatParams(names: Names, params: readonly Type[]): string {
  const [only] = params;
  if (only !== undefined && params.length === 1) return formatSingleParam(names, only);
  return `(${params.map((param) => formatWithNames(names, param)).join(", ")})`;
}

/**
 * Formats a function's only parameter. It needs parentheses if it is a tuple, a function or a quantified type, which
 * would otherwise be ambiguous before `->`.
 */
function formatSingleParam(names: Names, param: Type): string {
  const text = formatWithNames(names, param);
  const isTuple = param.tag === "apply" && getTupleItems(param) !== undefined;
  const isArrow = asFunction(param) !== undefined;
  const isQuantified = param.tag === "forall" || param.tag === "exists";
  return isTuple || isArrow || isQuantified ? `(${text})` : text;
}

function formatApplied(names: Names, type: Type): string {
  const items = getTupleItems(type);
  if (items !== undefined) {
    const inner = items.map((item) => formatWithNames(names, item)).join(", ");
    return items.length === 1 ? `(${inner},)` : `(${inner})`;
  }
  const { head, args } = unapply(type);
  return `${formatWithNames(names, head)}[${args.map((argument) => formatWithNames(names, argument)).join(", ")}]`;
}

function getTupleItems(type: Type): readonly Type[] | undefined {
  const { head, args } = unapply(type);
  if (head.tag !== "constant" || head.package !== predef) return undefined;
  return head.name === `Tuple${args.length}` ? args : undefined;
}
