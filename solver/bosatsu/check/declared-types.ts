import type {
  ConstructorDeclaration,
  ConstructorRef,
  ResolvedPackage,
  TypeDeclaration,
} from "../tree/core.ts";
import { memoizeByObject } from "../tree/memoize.ts";
import { substitute } from "../tree/substitute.ts";
import type { BoundVariable, Type } from "../tree/type.ts";
import { mapArgumentsByName, unapply } from "../tree/type.ts";
import { freeVariables } from "../tree/type-leaves.ts";

/** Looks up the types and constructors that a package can see. */
export type DeclaredTypes = {
  readonly type: (packageName: string, name: string) => TypeDeclaration | undefined;
  readonly constructor: (ref: ConstructorRef) => DeclaredConstructor | undefined;
};

type DeclaredConstructor = {
  readonly type: TypeDeclaration;
  readonly variant: ConstructorDeclaration;
};

/** Indexes the type declarations of the given packages. Types of other packages are not found. */
export function collectDeclaredTypes(packages: Iterable<ResolvedPackage>): DeclaredTypes {
  const declared = new Map([...packages].map(({ name, types }) => [name, indexByName(types)]));
  return {
    type: (packageName, name) => declared.get(packageName)?.types.get(name),
    constructor: (ref) => declared.get(ref.package)?.constructors.get(ref.name),
  };
}

/** Returns the declarations of one package by their names. */
const indexByName = memoizeByObject((declared: readonly TypeDeclaration[]) => {
  const types = new Map<string, TypeDeclaration>();
  const constructors = new Map<string, DeclaredConstructor>();
  for (const type of declared) {
    types.set(type.name, type);
    for (const variant of getConstructors(type) ?? []) {
      constructors.set(variant.name, { type, variant });
    }
  }
  return { types, constructors };
});

export function getConstructors(
  type: TypeDeclaration | undefined,
): readonly ConstructorDeclaration[] | undefined {
  return type?.body.tag === "data" ? type.body.constructors : undefined;
}

export function qualifyName(packageName: string, name: string): string {
  return `${packageName}::${name}`;
}

/** A declared type with its arguments. Every field inherits the quantifiers in `foralls`. */
export type DataType = {
  readonly declaration: TypeDeclaration;
  readonly args: readonly Type[];
  readonly foralls: readonly BoundVariable[];
};

/**
 * Returns the declaration of a type, looking through outer quantifiers. The variables of an outer `exists` stay free,
 * because their types are unknown.
 */
export function asDataType(declared: DeclaredTypes, type: Type): DataType | undefined {
  const foralls: BoundVariable[] = [];
  let rest = type;
  while (rest.tag === "forall" || rest.tag === "exists") {
    if (rest.tag === "forall") foralls.push(...rest.vars);
    rest = rest.body;
  }
  const { head, args } = unapply(rest);
  if (head.tag !== "constant") return undefined;
  const declaration = declared.type(head.package, head.name);
  return declaration === undefined ? undefined : { declaration, args, foralls };
}

/**
 * Returns the types of a constructor's fields for the given type arguments. An outer `forall` is pushed into each
 * field that mentions its variables: the field of `forall a. Option[a]` has type `forall a. a`.
 */
export function getFieldTypes(data: DataType, variant: ConstructorDeclaration): readonly Type[] {
  const typeArguments = mapArgumentsByName(data.declaration.params, data.args);
  return variant.fields.map(({ type }) => {
    const instantiated = substitute(type, typeArguments);
    const free = freeVariables(instantiated);
    const vars = data.foralls.filter(({ name }) => free.has(name));
    return vars.length === 0 ? instantiated : { tag: "forall", vars, body: instantiated };
  });
}

/**
 * Returns a map key for a type. Equal keys mean equal types; renaming a bound variable changes the key.
 */
export function typeKey(type: Type): string {
  switch (type.tag) {
    case "variable":
      return type.name;
    case "constant":
      return qualifyName(type.package, type.name);
    case "skolem":
      return `!${type.id}`;
    case "meta":
      return type.meta.solution === undefined ? `?${type.meta.id}` : typeKey(type.meta.solution);
    case "forall":
    case "exists":
      return `(${type.tag} ${type.vars.map(({ name }) => name).join(" ")}. ${typeKey(type.body)})`;
    case "apply": {
      const { head, args } = unapply(type);
      return `${typeKey(head)}[${args.map(typeKey).join(", ")}]`;
    }
  }
}
