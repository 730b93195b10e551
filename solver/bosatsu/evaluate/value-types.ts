import type { CheckedPackage } from "../tree/checked.ts";
import type { ConstructorDeclaration, GlobalRef, TypeDeclaration } from "../tree/core.ts";
import { substitute } from "../tree/substitute.ts";
import { applyType, mapArgumentsByName, predef, type Type, unapply } from "../tree/type.ts";
import type { Value } from "../tree/value.ts";
import { asFn } from "./code.ts";
import { asData, getField, listToArray } from "./data.ts";
import type { Evaluation } from "./evaluate.ts";
import { createDictBuilder } from "./native-dict.ts";

/**
 * The structure of a type. Values carry no type information at run time, so formatting and decoding are driven by this
 * shape.
 */
export type TypeShape =
  | { readonly tag: "Int" | "Float64" | "String" | "Char" | "Bool" }
  | { readonly tag: "List" | "Option"; readonly item: Type }
  /** A tuple with no items is Unit. */
  | { readonly tag: "tuple"; readonly items: readonly Type[] }
  | { readonly tag: "Dict"; readonly key: Type; readonly value: Type }
  | { readonly tag: "data"; readonly name: string; readonly constructors: readonly Variant[] }
  | { readonly tag: "function" }
  /** An opaque type that is implemented in JavaScript, identified by its name. */
  | { readonly tag: "external"; readonly name: string }
  /** A type variable, whose values have no known structure. */
  | { readonly tag: "variable"; readonly name: string };

export type Variant = {
  readonly name: string;
  readonly fields: readonly {
    readonly name: string;
    readonly type: Type;
    readonly default: GlobalRef | undefined;
  }[];
};

/** The types of a program, and the helpers for decoding and formatting dictionaries. */
export type ValueTypes = {
  readonly getDeclaration: (packageName: string, name: string) => TypeDeclaration | undefined;
  /** Returns the key and value of each entry, in key order. */
  readonly getEntries: (dict: Value) => readonly (readonly [Value, Value])[];
  /** Builds a dictionary with String keys. For duplicate keys, the last entry wins. */
  readonly createDict: (entries: Iterable<readonly [string, Value]>) => Value;
  /** Returns a builder for a large dictionary, which rejects duplicate keys. */
  readonly createDictBuilder: () => ReturnType<typeof createDictBuilder>;
  /** Returns a field's default value, if it has one. */
  readonly getDefault: (field: Variant["fields"][number]) => Value | undefined;
  readonly shapes: WeakMap<Type, TypeShape>;
};

export function createValueTypes(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
): ValueTypes {
  const declarations = new Map(
    packages.map(({ resolved }) => [
      resolved.name,
      new Map(resolved.types.map((type) => [type.name, type])),
    ]),
  );
  const call = (name: string, ...args: readonly Value[]) =>
    evaluation.call(asFn(evaluation.value(predef, name)), ...args);
  return {
    getDeclaration: (packageName, name) => declarations.get(packageName)?.get(name),
    getEntries: (dict) => listToArray(call("items", dict)).map(toEntry),
    createDict: (entries) => {
      let dict = call("empty_Dict", evaluation.value(predef, "string_Order"));
      for (const [key, value] of entries) dict = call("add_key", dict, key, value);
      return dict;
    },
    createDictBuilder: () =>
      createDictBuilder(call("empty_Dict", evaluation.value(predef, "string_Order"))),
    getDefault: ({ default: from }) => from && evaluation.value(from.package, from.name),
    shapes: new WeakMap(),
  };
}

function toEntry(pair: Value): readonly [Value, Value] {
  const data = asData(pair);
  return [getField(data, 1), getField(data, 2)];
}

export function getTypeShape(type: Type, types: ValueTypes): TypeShape {
  const cached = types.shapes.get(type);
  if (cached !== undefined) return cached;
  const shape = computeShape(type, types);
  types.shapes.set(type, shape);
  return shape;
}

function computeShape(type: Type, types: ValueTypes): TypeShape {
  if (type.tag === "forall" || type.tag === "exists") return getTypeShape(type.body, types);
  if (type.tag === "meta" && type.meta.solution !== undefined) {
    return getTypeShape(type.meta.solution, types);
  }
  const { head, args } = unapply(type);
  if (head.tag !== "constant") {
    return { tag: "variable", name: "name" in head ? head.name : "?" };
  }
  if (head.package === predef) {
    const shape = getPredefShape(head.name, args);
    if (shape !== undefined) return shape;
  }
  const declaration = types.getDeclaration(head.package, head.name);
  return declaration === undefined
    ? { tag: "external", name: head.name }
    : getDeclaredShape(declaration, args, types);
}

function getPredefShape(name: string, args: readonly Type[]): TypeShape | undefined {
  const [first, second] = args;
  switch (name) {
    case "Int":
    case "Float64":
    case "String":
    case "Char":
    case "Bool":
      return { tag: name };
    case "Unit":
      return { tag: "tuple", items: [] };
    case "List":
    case "Option":
      return first && { tag: name, item: first };
    case "Dict":
      return first && second && { tag: name, key: first, value: second };
    default:
      if (/^Tuple\d+$/.test(name)) return { tag: "tuple", items: args };
      return /^Fn\d+$/.test(name) ? { tag: "function" } : undefined;
  }
}

function getDeclaredShape(
  { name, params, body }: TypeDeclaration,
  args: readonly Type[],
  types: ValueTypes,
): TypeShape {
  const typeArguments = mapArgumentsByName(params, args);
  switch (body.tag) {
    case "external":
      return { tag: "external", name };
    case "alias":
      return getTypeShape(
        applyType(substitute(body.type, typeArguments), ...args.slice(params.length)),
        types,
      );
    case "data":
      return {
        tag: "data",
        name,
        constructors: body.constructors.map((each) => instantiateVariant(each, typeArguments)),
      };
  }
}

/**
 * Substitutes type arguments into a constructor's fields. Its existential variables have distinct names, so they are
 * left unchanged.
 */
function instantiateVariant(
  { name, fields }: ConstructorDeclaration,
  typeArguments: ReadonlyMap<string, Type>,
): Variant {
  return {
    name,
    fields: fields.map((field) => ({
      name: field.name,
      type: substitute(field.type, typeArguments),
      default: field.default,
    })),
  };
}
