/**
 * The variance of a type parameter. `phantom` means that the parameter is unused, so it is compatible with both `co`
 * and `contra`.
 */
export type Variance = "phantom" | "co" | "contra" | "invariant";

/**
 * A kind: either `*`, the kind of value types, or the arrow kind of a type constructor, with the variance of its
 * argument.
 */
export type Kind =
  | { readonly tag: "star" }
  | {
      readonly tag: "arrow";
      readonly variance: Variance;
      readonly argument: Kind;
      readonly result: Kind;
    };

export type BoundVariable = { readonly name: string; readonly kind: Kind };

/**
 * A type of any rank. A function `(a, b) -> c` is `apply(apply(apply(Fn2, a), b), c)`, where `Fn2` is a constant of
 * `Bosatsu/Predef`. As in the literature, a "rho" type has no outer `forall`, and a "tau" type has no quantifier at
 * all.
 */
export type Type =
  | { readonly tag: "forall"; readonly vars: readonly BoundVariable[]; readonly body: Type }
  | { readonly tag: "exists"; readonly vars: readonly BoundVariable[]; readonly body: Type }
  | { readonly tag: "apply"; readonly fn: Type; readonly argument: Type }
  | { readonly tag: "constant"; readonly package: string; readonly name: string }
  /** A variable that is bound by a `forall`, an `exists`, a `generic` node of the core tree, or a type declaration. */
  | { readonly tag: "variable"; readonly name: string }
  | {
      readonly tag: "skolem";
      readonly name: string;
      readonly kind: Kind;
      readonly existential: boolean;
      readonly id: number;
    }
  | { readonly tag: "meta"; readonly meta: Meta };

/**
 * A unification variable: a type that is not known yet. It exists only while one package is inferred, and is never
 * solved to a type that contains a `forall`.
 */
export type Meta = {
  readonly id: number;
  readonly kind: Kind;
  level: number;
  solution: Type | undefined;
};

/** The name of the standard library package that every package imports implicitly. */
export const predef = "Bosatsu/Predef";

/** The maximum number of function parameters, constructor fields or tuple items. */
export const arityMax = 32;

export const star: Kind = { tag: "star" };

export function constant(name: string, packageName: string = predef): Type {
  return { tag: "constant", package: packageName, name };
}

export function applyType(fn: Type, ...args: readonly Type[]): Type {
  return args.reduce<Type>((head, argument) => ({ tag: "apply", fn: head, argument }), fn);
}

export function functionType(params: readonly Type[], result: Type): Type {
  return applyType(constant(`Fn${params.length}`), ...params, result);
}

export function tupleType(items: readonly Type[]): Type {
  if (items.length === 0) return unitType;
  return applyType(constant(`Tuple${items.length}`), ...items);
}

export const unitType: Type = constant("Unit");
export const intType: Type = constant("Int");
export const boolType: Type = constant("Bool");
export const stringType: Type = constant("String");
export const charType: Type = constant("Char");
export const floatType: Type = constant("Float64");

export type Quantified = Extract<Type, { readonly vars: readonly BoundVariable[] }>;

/** Follows solved metas at the root of a type, and returns the first type that is not one. */
export function prune(type: Type): Type {
  let pruned = type;
  while (pruned.tag === "meta" && pruned.meta.solution !== undefined) pruned = pruned.meta.solution;
  return pruned;
}

/** Returns the head and arguments of a chain of applications. */
export function unapply(type: Type): { readonly head: Type; readonly args: readonly Type[] } {
  const args: Type[] = [];
  let head = prune(type);
  while (head.tag === "apply") {
    args.push(head.argument);
    head = prune(head.fn);
  }
  return { head, args: args.reverse() };
}

export type FunctionParts = { readonly params: readonly Type[]; readonly result: Type };

/** Returns the parameters and result of a type that is known to be a function. */
export function asFunction(type: Type): FunctionParts | undefined {
  const { head, args } = unapply(type);
  const result = args.at(-1);
  if (result === undefined || getFunctionArity(head) !== args.length - 1) return undefined;
  return { params: args.slice(0, -1), result };
}

/** Returns the number of parameters when the type is one of the constants `Fn1`, `Fn2`, ... */
export function getFunctionArity(type: Type): number | undefined {
  if (type.tag !== "constant" || type.package !== predef) return undefined;
  const digits = /^Fn(\d+)$/.exec(type.name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Quantifies `body` over `vars`, merging with an outer quantifier of the same kind. Returns `body` if `vars` is empty. */
export function quantify(tag: Quantified["tag"], vars: readonly BoundVariable[], body: Type): Type {
  if (vars.length === 0) return body;
  if (body.tag === tag) return { tag, vars: [...vars, ...body.vars], body: body.body };
  return { tag, vars, body };
}

type QualifiedName = { readonly package: string; readonly name: string };

/** Returns whether two types, constructors or values have the same package and name. */
export function isSameQualifiedName(one: QualifiedName, other: QualifiedName): boolean {
  return one.package === other.package && one.name === other.name;
}

export function isSameConstant(one: Type, other: Type): boolean {
  return one.tag === "constant" && other.tag === "constant" && isSameQualifiedName(one, other);
}

/** Maps type parameter names to their arguments. Parameters without an argument are omitted. */
export function mapArgumentsByName(
  params: readonly { readonly name: string }[],
  args: readonly Type[],
): ReadonlyMap<string, Type> {
  return new Map(params.flatMap(({ name }, index) => (args[index] ? [[name, args[index]]] : [])));
}
