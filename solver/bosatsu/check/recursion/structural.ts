import type { CheckedPackage } from "../../tree/checked.ts";
import type { ConstructorRef, CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, predef, unapply } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { asDataType, getFieldTypes, typeKey } from "../declared-types.ts";

/**
 * How a value compares with the target of a recursion. The order is the recursive path order on the tree obtained by
 * destructuring data and forcing delayed values: a part is smaller than the whole, and an earlier constructor applied
 * to smaller parts is smaller than a later constructor. All such trees are finite, because a type can mention itself
 * only in covariant positions.
 */
export type RelativeSize = "equal" | "smaller";

export type SizeContext = {
  readonly checked: CheckedPackage;
  readonly declared: DeclaredTypes;
  readonly isForce: (fn: Expr) => boolean;
  readonly sizes: ReadonlyMap<LocalId, RelativeSize>;
  readonly targetType: Type | undefined;
  /** The target's constructor in this branch, if known. */
  readonly targetConstructor: ConstructorRef | undefined;
};

/** Returns the size of an expression relative to the target; `undefined` if unknown. */
export function getRelativeSize(context: SizeContext, expr: Expr): RelativeSize | undefined {
  const value = stripTypeAnnotations(expr);
  switch (value.tag) {
    case "local":
      return context.sizes.get(value.id);
    case "constructor":
      return getConstructedValueSize(context, value.ref, []);
    case "list":
      return value.items.length === 0 ? getConstructedValueSize(context, emptyList, []) : undefined;
    case "apply":
      return getCallSize(context, value);
    default:
      return undefined;
  }
}

const emptyList: ConstructorRef = { package: predef, name: "EmptyList" };

type Apply = ExprOf<"apply">;

function getCallSize(context: SizeContext, { fn, args }: Apply): RelativeSize | undefined {
  const callee = stripTypeAnnotations(fn);
  const [argument] = args;
  if (callee.tag === "constructor") return getConstructedValueSize(context, callee.ref, args);
  if (argument === undefined || args.length !== 1) return undefined;
  if (context.isForce(callee)) return getRelativeSize(context, argument) && "smaller";
  if (callee.tag !== "local" || !isUnit(argument)) return undefined;
  const type = context.checked.exprTypes.get(fn);
  return isThunk(type) ? context.sizes.get(callee.id) && "smaller" : undefined;
}

export function isUnit(expr: Expr): boolean {
  const value = stripTypeAnnotations(expr);
  return value.tag === "constructor" && value.ref.package === predef && value.ref.name === "Unit";
}

function isThunk(type: Type | undefined): boolean {
  const fn = type === undefined ? undefined : asFunction(type);
  return fn !== undefined && areThunkParameters(fn.params);
}

export function areThunkParameters(params: readonly Type[]): boolean {
  const [only] = params;
  if (only?.tag !== "constant" || params.length !== 1) return false;
  return only.package === predef && only.name === "Unit";
}

/**
 * Returns the size of `K(args)` when the target is known to be built with constructor `C`. It is equal if both are the
 * same constructor without fields. It is smaller if `K` is declared before `C`, each field of the target's type gets a
 * smaller value, and no other field can contain that type.
 */
function getConstructedValueSize(
  context: SizeContext,
  ref: ConstructorRef,
  args: readonly Expr[],
): RelativeSize | undefined {
  const { declared, targetConstructor, targetType } = context;
  if (targetConstructor === undefined || targetType === undefined) return undefined;
  const declaration = declared.constructor(ref);
  const target = declared.constructor(targetConstructor);
  if (declaration === undefined || target === undefined || declaration.type !== target.type)
    return undefined;
  if (declaration.variant === target.variant)
    return declaration.variant.fields.length === 0 ? "equal" : undefined;
  if (declaration.variant.index > target.variant.index) return undefined;
  if (
    declaration.variant.fields.length !== args.length ||
    declaration.variant.existentials.length > 0
  ) {
    return undefined;
  }
  const data = asDataType(declared, targetType);
  if (data?.declaration !== declaration.type) return undefined;
  const key = typeKey(targetType);
  const fields = getFieldTypes(data, declaration.variant);
  const areFieldsSmaller = fields.every((field, index) => {
    if (!mayContain(field, targetType)) return true;
    const arg = args[index];
    if (arg === undefined || typeKey(field) !== key) return false;
    const value = stripTypeAnnotations(arg);
    return value.tag === "local" && context.sizes.get(value.id) === "smaller";
  });
  return areFieldsSmaller ? "smaller" : undefined;
}

/** Returns whether a value of `type` may contain a value of type `contained`. */
function mayContain(type: Type, contained: Type): boolean {
  const { head } = unapply(contained);
  const search = (it: Type): boolean => {
    switch (it.tag) {
      case "apply":
        return search(it.fn) || search(it.argument);
      case "constant":
        return head.tag === "constant" && it.package === head.package && it.name === head.name;
      case "exists":
        return true;
      case "forall":
        return search(it.body);
      case "variable":
      case "skolem":
        return false;
      case "meta":
        return true;
    }
  };
  return search(type);
}

/** Returns the relative size of each name that a pattern binds, given the relative size of the matched value. */
export function getPatternSizes(
  pattern: CorePattern,
  size: RelativeSize,
): ReadonlyMap<LocalId, RelativeSize> {
  switch (pattern.tag) {
    case "wildcard":
    case "literal":
      return new Map();
    case "bind":
      return new Map([[pattern.local.id, size]]);
    case "as":
      return new Map(getPatternSizes(pattern.pattern, size)).set(pattern.local.id, size);
    case "annotated":
      return getPatternSizes(pattern.pattern, size);
    case "constructor":
      return mergeSizes(pattern.args.map((arg) => getPatternSizes(arg, "smaller")));
    case "union":
      return intersectSizes(pattern.alternatives.map((it) => getPatternSizes(it, size)));
    case "list":
      return getListPatternSizes(pattern, size);
    case "string":
      return getStringPatternSizes(pattern, size);
  }
}

function mergeSizes(
  parts: readonly ReadonlyMap<LocalId, RelativeSize>[],
): ReadonlyMap<LocalId, RelativeSize> {
  return new Map(parts.flatMap((part) => [...part]));
}

/** Returns the sizes that hold in every alternative. A mix of smaller and equal counts as equal. */
export function intersectSizes(
  alternatives: readonly ReadonlyMap<LocalId, RelativeSize>[],
): ReadonlyMap<LocalId, RelativeSize> {
  const [first, ...others] = alternatives;
  const common = new Map<LocalId, RelativeSize>();
  for (const [id, size] of first ?? []) {
    const sizes = [size, ...others.map((other) => other.get(id))];
    if (sizes.includes(undefined)) continue;
    common.set(id, sizes.every((it) => it === "smaller") ? "smaller" : "equal");
  }
  return common;
}

type PatternOf<Tag extends CorePattern["tag"]> = Extract<CorePattern, { readonly tag: Tag }>;

/** Returns the sizes of the names in a list pattern. A glob on its own binds the whole list, so it is not smaller. */
function getListPatternSizes(
  { items }: PatternOf<"list">,
  size: RelativeSize,
): ReadonlyMap<LocalId, RelativeSize> {
  const globSize = items.length === 1 ? size : "smaller";
  return mergeSizes(
    items.map((item) => {
      if (item.tag === "item") return getPatternSizes(item.pattern, "smaller");
      return item.local === undefined ? new Map() : new Map([[item.local.id, globSize]]);
    }),
  );
}

/**
 * Returns the sizes of the globs in a string pattern. A glob on its own binds the whole string. A bound character is
 * not a string, so it gets no size.
 */
function getStringPatternSizes(
  { parts }: PatternOf<"string">,
  size: RelativeSize,
): ReadonlyMap<LocalId, RelativeSize> {
  const nonEmptyParts = parts.filter((part) => part.tag !== "text" || part.text !== "");
  const globSize = nonEmptyParts.length === 1 ? size : "smaller";
  const sizes = new Map<LocalId, RelativeSize>();
  for (const part of parts) {
    if (part.tag === "glob" && part.local !== undefined) sizes.set(part.local.id, globSize);
  }
  return sizes;
}

/** Returns the constructor that a pattern matches, if all its alternatives agree. */
export function getMatchedConstructor(pattern: CorePattern): ConstructorRef | undefined {
  switch (pattern.tag) {
    case "as":
    case "annotated":
      return getMatchedConstructor(pattern.pattern);
    case "constructor":
      return pattern.ref;
    case "list":
      return getListConstructor(pattern);
    case "union":
      return getCommonConstructor(pattern.alternatives.map(getMatchedConstructor));
    default:
      return undefined;
  }
}

function getListConstructor({ items }: PatternOf<"list">): ConstructorRef | undefined {
  if (items.length === 0) return emptyList;
  const hasItem = items.some(({ tag }) => tag === "item");
  return hasItem ? { package: predef, name: "NonEmptyList" } : undefined;
}

export function getCommonConstructor(
  refs: readonly (ConstructorRef | undefined)[],
): ConstructorRef | undefined {
  const [first] = refs;
  const same = refs.every((it) => it?.package === first?.package && it?.name === first?.name);
  return same ? first : undefined;
}
