import type { KindedType } from "../../tree/checked.ts";
import type { ConstructorDeclaration, ConstructorRef } from "../../tree/core.ts";
import { memoizeByObject } from "../../tree/memoize.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { applyType, constant, functionType, quantify, star, unitType } from "../../tree/type.ts";
import type { ConstructorSignature } from "./inference.ts";

type TypeLookup = (packageName: string) => ReadonlyMap<string, KindedType> | undefined;

/**
 * Returns a cached lookup of constructor signatures. An unknown constructor can occur only in a value that failed name
 * resolution.
 */
export function createSignatureLookup(
  getTypes: TypeLookup,
): (ref: ConstructorRef) => ConstructorSignature {
  return (ref) => {
    const types = getTypes(ref.package);
    return (types && getCachedSignatures(types).get(ref.name)) ?? unknownSignature;
  };
}

const getCachedSignatures = memoizeByObject(buildSignatures);

const unknownSignature: ConstructorSignature = {
  type: { tag: "forall", vars: [{ name: "a", kind: star }], body: { tag: "variable", name: "a" } },
  owner: unitType,
  params: [],
  existentials: [],
  fields: [],
};

function buildSignatures(
  types: ReadonlyMap<string, KindedType>,
): ReadonlyMap<string, ConstructorSignature> {
  const signatures = new Map<string, ConstructorSignature>();
  for (const kinded of types.values()) {
    const { body } = kinded.declaration;
    if (body.tag !== "data") continue;
    for (const declared of body.constructors) {
      signatures.set(declared.name, buildSignature(kinded, declared));
    }
  }
  return signatures;
}

export function buildSignature(
  kinded: KindedType,
  declared: ConstructorDeclaration,
): ConstructorSignature {
  const owner = constant(declared.typeName, declared.package);
  const params = kinded.params.map(({ name, kind }): BoundVariable => ({ name, kind }));
  const existentials = kinded.existentials.get(declared.name) ?? [];
  const fields = declared.fields.map(({ type }) => type);
  const result = applyType(owner, ...params.map(({ name }): Type => ({ tag: "variable", name })));
  const value = fields.length === 0 ? result : functionType(fields, result);
  const type = quantify("forall", [...params, ...existentials], value);
  return { type, owner, params, existentials, fields };
}
