import type { KindedType } from "../../tree/checked.ts";
import type { ConstructorDeclaration, ConstructorRef } from "../../tree/core.ts";
import { onceFor } from "../../tree/once-for.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { applyType, constant, functionType, quantify, star, unitType } from "../../tree/type.ts";
import type { ConstructorSignature } from "./inference.ts";

type TypesOf = (packageName: string) => ReadonlyMap<string, KindedType> | undefined;

/**
 * Returns a cached lookup of constructor signatures. Only a broken value names an unknown constructor.
 */
export function constructorSignatures(
  typesOf: TypesOf,
): (ref: ConstructorRef) => ConstructorSignature {
  return (ref) => {
    const types = typesOf(ref.package);
    return (types && keptSignatures(types).get(ref.name)) ?? anything;
  };
}

const keptSignatures = onceFor(signaturesOf);

const anything: ConstructorSignature = {
  type: { tag: "forall", vars: [{ name: "a", kind: star }], body: { tag: "variable", name: "a" } },
  owner: unitType,
  params: [],
  existentials: [],
  fields: [],
};

function signaturesOf(
  types: ReadonlyMap<string, KindedType>,
): ReadonlyMap<string, ConstructorSignature> {
  const signatures = new Map<string, ConstructorSignature>();
  for (const kinded of types.values()) {
    const { body } = kinded.declaration;
    if (body.tag !== "data") continue;
    for (const declared of body.constructors) {
      signatures.set(declared.name, signatureOf(kinded, declared));
    }
  }
  return signatures;
}

export function signatureOf(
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
