import type { CheckedPackage } from "../tree/checked.ts";
import type { ConstructorRef } from "../tree/core.ts";
import { predef } from "../tree/type.ts";

/** The run-time representation of a constructor. */
export type Constructor = {
  readonly index: number;
  readonly arity: number;
  /** How many constructors its type has. */
  readonly siblings: number;
  /** Bool is a JavaScript boolean, not data. */
  readonly isBool: boolean;
};

/** By package, then by name. */
export type Constructors = ReadonlyMap<string, ReadonlyMap<string, Constructor>>;

export function indexConstructors(packages: readonly CheckedPackage[]): Constructors {
  return new Map(
    packages.map(({ resolved }) => [resolved.name, indexPackageConstructors(resolved)]),
  );
}

function indexPackageConstructors({
  name,
  types,
}: CheckedPackage["resolved"]): ReadonlyMap<string, Constructor> {
  const constructorsByName = new Map<string, Constructor>();
  for (const type of types) {
    if (type.body.tag !== "data") continue;
    const isBool = name === predef && type.name === "Bool";
    const siblings = type.body.constructors.length;
    for (const declared of type.body.constructors) {
      const { index, fields } = declared;
      constructorsByName.set(declared.name, { index, arity: fields.length, siblings, isBool });
    }
  }
  return constructorsByName;
}

export function getConstructor(constructors: Constructors, ref: ConstructorRef): Constructor {
  const entry = constructors.get(ref.package)?.get(ref.name);
  if (entry === undefined) throw new Error(`no constructor ${ref.name} in ${ref.package}`);
  return entry;
}
