import type { CheckedPackage } from "../tree/checked.ts";
import type { ConstructorRef } from "../tree/core.ts";
import { predef } from "../tree/type.ts";

/** The run-time representation of a constructor. */
export type RuntimeConstructor = {
  readonly index: number;
  readonly arity: number;
  /** How many constructors its type has. */
  readonly constructorCount: number;
  /** True for the constructors of Bool, which is represented as a JavaScript boolean instead of an array. */
  readonly isBool: boolean;
};

/** All constructors, keyed by package name and then by constructor name. */
export type ConstructorTable = ReadonlyMap<string, ReadonlyMap<string, RuntimeConstructor>>;

export function indexConstructors(packages: readonly CheckedPackage[]): ConstructorTable {
  return new Map(
    packages.map(({ resolved }) => [resolved.name, indexPackageConstructors(resolved)]),
  );
}

function indexPackageConstructors({
  name,
  types,
}: CheckedPackage["resolved"]): ReadonlyMap<string, RuntimeConstructor> {
  const constructorsByName = new Map<string, RuntimeConstructor>();
  for (const type of types) {
    if (type.body.tag !== "data") continue;
    const isBool = name === predef && type.name === "Bool";
    const constructorCount = type.body.constructors.length;
    for (const declared of type.body.constructors) {
      const { index, fields } = declared;
      constructorsByName.set(declared.name, {
        index,
        arity: fields.length,
        constructorCount,
        isBool,
      });
    }
  }
  return constructorsByName;
}

export function getConstructor(
  constructors: ConstructorTable,
  ref: ConstructorRef,
): RuntimeConstructor {
  const entry = constructors.get(ref.package)?.get(ref.name);
  if (entry === undefined) throw new Error(`no constructor ${ref.name} in ${ref.package}`);
  return entry;
}
