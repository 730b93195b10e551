import type { ConstructorDeclaration, ResolvedPackage, TypeDeclaration } from "../tree/core.ts";
import { memoizeByObject } from "../tree/memoize.ts";

/** A package's exports, by name. */
export type PackageExports = {
  /** Maps each exported name to the value's unique name. */
  readonly values: ReadonlyMap<string, string>;
  readonly types: ReadonlyMap<string, TypeDeclaration>;
  readonly constructors: ReadonlyMap<
    string,
    { readonly variant: ConstructorDeclaration; readonly type: TypeDeclaration }
  >;
};

export const getPackageExports = memoizeByObject(collectExports);

function collectExports({ exports, types: declared }: ResolvedPackage): PackageExports {
  const byName = new Map(declared.map((type) => [type.name, type] as const));
  const values = new Map<string, string>();
  const types = new Map<string, TypeDeclaration>();
  const constructors: [string, ConstructorEntry][] = [];
  for (const item of exports) {
    if (item.tag === "value") {
      values.set(item.name, item.global);
      continue;
    }
    const type = byName.get(item.name);
    if (type === undefined) throw new Error(`${item.name} is exported and not declared`);
    types.set(item.name, type);
    if (item.constructors) constructors.push(...listConstructors(type));
  }
  return { values, types, constructors: new Map(constructors) };
}

type ConstructorEntry = {
  readonly variant: ConstructorDeclaration;
  readonly type: TypeDeclaration;
};

export function listConstructors(type: TypeDeclaration): readonly [string, ConstructorEntry][] {
  if (type.body.tag !== "data") return [];
  return type.body.constructors.map((variant) => [variant.name, { variant, type }]);
}
