import type { CheckedPackage } from "../../tree/checked.ts";
import type { ConstructorRef, CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { withoutTypes } from "../../tree/expr-children.ts";
import type { Type } from "../../tree/type.ts";
import { asFunction, predef, unapply } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { asDataType, fieldTypes, typeKey } from "../declared-types.ts";

/**
 * How a value compares with the target of a recursion. The order is the recursive path order on the
 * tree that one sees by taking data apart and by forcing what is delayed: a part is smaller than the
 * whole, and an earlier constructor of smaller parts is smaller than a later one. All such trees are
 * finite, since a type mentions itself in covariant places only.
 */
export type Size = "equal" | "smaller";

export type SizeContext = {
  readonly checked: CheckedPackage;
  readonly declared: DeclaredTypes;
  readonly isForce: (fn: Expr) => boolean;
  readonly sizes: ReadonlyMap<LocalId, Size>;
  readonly targetType: Type | undefined;
  /** The target's constructor in this branch, if known. */
  readonly targetCase: ConstructorRef | undefined;
};

/** Returns the size of an expression relative to the target; `undefined` if unknown. */
export function getRelativeSize(context: SizeContext, expr: Expr): Size | undefined {
  const value = withoutTypes(expr);
  switch (value.tag) {
    case "local":
      return context.sizes.get(value.id);
    case "constructor":
      return sizeOfConstructed(context, value.ref, []);
    case "list":
      return value.items.length === 0 ? sizeOfConstructed(context, emptyList, []) : undefined;
    case "apply":
      return sizeOfCall(context, value);
    default:
      return undefined;
  }
}

const emptyList: ConstructorRef = { package: predef, name: "EmptyList" };

type Apply = ExprOf<"apply">;

function sizeOfCall(context: SizeContext, { fn, args }: Apply): Size | undefined {
  const called = withoutTypes(fn);
  const [argument] = args;
  if (called.tag === "constructor") return sizeOfConstructed(context, called.ref, args);
  if (argument === undefined || args.length !== 1) return undefined;
  if (context.isForce(called)) return getRelativeSize(context, argument) && "smaller";
  if (called.tag !== "local" || !isUnit(argument)) return undefined;
  const type = context.checked.exprTypes.get(fn);
  return isThunk(type) ? context.sizes.get(called.id) && "smaller" : undefined;
}

export function isUnit(expr: Expr): boolean {
  const value = withoutTypes(expr);
  return value.tag === "constructor" && value.ref.package === predef && value.ref.name === "Unit";
}

function isThunk(type: Type | undefined): boolean {
  const fn = type === undefined ? undefined : asFunction(type);
  return fn !== undefined && isThunkOf(fn.params);
}

export function isThunkOf(params: readonly Type[]): boolean {
  const [only] = params;
  if (only?.tag !== "constant" || params.length !== 1) return false;
  return only.package === predef && only.name === "Unit";
}

/**
 * Returns the size of `K(args)` where the target is known to be made with `C`: equal when both are the
 * same constructor without fields; smaller when `K` stands before `C`, each field of the target's own
 * type gets something smaller, and no other field can hold anything of that type.
 */
function sizeOfConstructed(
  context: SizeContext,
  ref: ConstructorRef,
  args: readonly Expr[],
): Size | undefined {
  const { declared, targetCase, targetType } = context;
  if (targetCase === undefined || targetType === undefined) return undefined;
  const declaration = declared.constructor(ref);
  const target = declared.constructor(targetCase);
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
  const fields = fieldTypes(data, declaration.variant);
  const fits = fields.every((field, at) => {
    if (!mayContain(field, targetType)) return true;
    const arg = args[at];
    if (arg === undefined || typeKey(field) !== key) return false;
    const value = withoutTypes(arg);
    return value.tag === "local" && context.sizes.get(value.id) === "smaller";
  });
  return fits ? "smaller" : undefined;
}

/** Returns whether a value of `type` may contain a value of `inside`. */
function mayContain(type: Type, inside: Type): boolean {
  const { head } = unapply(inside);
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

/** Returns the sizes of a pattern's names, for a value of this size. */
export function getPatternSizes(pattern: CorePattern, size: Size): ReadonlyMap<LocalId, Size> {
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
      return commonSizes(pattern.alternatives.map((it) => getPatternSizes(it, size)));
    case "list":
      return listSizes(pattern, size);
    case "string":
      return stringSizes(pattern, size);
  }
}

function mergeSizes(parts: readonly ReadonlyMap<LocalId, Size>[]): ReadonlyMap<LocalId, Size> {
  return new Map(parts.flatMap((part) => [...part]));
}

/** Returns the sizes that hold in every alternative. A mix of smaller and equal counts as equal. */
export function commonSizes(
  alternatives: readonly ReadonlyMap<LocalId, Size>[],
): ReadonlyMap<LocalId, Size> {
  const [first, ...others] = alternatives;
  const common = new Map<LocalId, Size>();
  for (const [id, size] of first ?? []) {
    const sizes = [size, ...others.map((other) => other.get(id))];
    if (sizes.includes(undefined)) continue;
    common.set(id, sizes.every((it) => it === "smaller") ? "smaller" : "equal");
  }
  return common;
}

type PatternOf<Tag extends CorePattern["tag"]> = Extract<CorePattern, { readonly tag: Tag }>;

/** A lone glob is the whole list. */
function listSizes({ items }: PatternOf<"list">, size: Size): ReadonlyMap<LocalId, Size> {
  const inside = items.length === 1 ? size : "smaller";
  return mergeSizes(
    items.map((item) => {
      if (item.tag === "item") return getPatternSizes(item.pattern, "smaller");
      return item.local === undefined ? new Map() : new Map([[item.local.id, inside]]);
    }),
  );
}

/** A lone glob is the whole string; a character is no part of it of the same type. */
function stringSizes({ parts }: PatternOf<"string">, size: Size): ReadonlyMap<LocalId, Size> {
  const fixed = parts.filter((part) => part.tag !== "text" || part.text !== "");
  const inside = fixed.length === 1 ? size : "smaller";
  const sizes = new Map<LocalId, Size>();
  for (const part of parts) {
    if (part.tag === "glob" && part.local !== undefined) sizes.set(part.local.id, inside);
  }
  return sizes;
}

/** Returns the constructor that a pattern matches, if all its alternatives agree. */
export function matchedConstructor(pattern: CorePattern): ConstructorRef | undefined {
  switch (pattern.tag) {
    case "as":
    case "annotated":
      return matchedConstructor(pattern.pattern);
    case "constructor":
      return pattern.ref;
    case "list":
      return listCase(pattern);
    case "union":
      return commonCase(pattern.alternatives.map(matchedConstructor));
    default:
      return undefined;
  }
}

function listCase({ items }: PatternOf<"list">): ConstructorRef | undefined {
  if (items.length === 0) return emptyList;
  const some = items.some(({ tag }) => tag === "item");
  return some ? { package: predef, name: "NonEmptyList" } : undefined;
}

export function commonCase(
  refs: readonly (ConstructorRef | undefined)[],
): ConstructorRef | undefined {
  const [first] = refs;
  const same = refs.every((it) => it?.package === first?.package && it?.name === first?.name);
  return same ? first : undefined;
}
