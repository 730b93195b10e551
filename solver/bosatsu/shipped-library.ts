import { checkTypes } from "./check/check.ts";
import { libraryInterfaces } from "./library/interfaces.ts";
import { libraryImports, parsedLibrary } from "./library-selection.ts";
import { decodeInterface, decodeValues, valuesKey } from "./package-interface.ts";
import { resolve } from "./resolve/resolve.ts";
import type { CheckedPackage } from "./tree/checked.ts";
import type { ResolvedPackage } from "./tree/core.ts";

// Loads the standard library. Its packages are known to be correct, so each is only resolved and typed,
// once and on demand.

const kept = new Map<string, CheckedPackage>();

/** Returns a library package. With a precompiled interface, its code is loaded lazily. */
export function shippedPackage(name: string): CheckedPackage {
  const known = kept.get(name);
  if (known !== undefined) return known;
  const made = madeOf(name);
  kept.set(name, made);
  return made;
}

function madeOf(name: string): CheckedPackage {
  const seen = libraryInterfaces[name];
  if (seen === undefined) return typeShipped(resolveShipped(name));
  const values = libraryInterfaces[valuesKey(name)];
  return decodeInterface(seen, {
    values: once(() => (values === undefined ? resolveShipped(name).values : decodeValues(values))),
    checked: once(() => typeShipped(shippedPackage(name).resolved)),
  });
}

function once<Result>(make: () => Result): () => Result {
  let made: { readonly result: Result } | undefined;
  return () => {
    made ??= { result: make() };
    return made.result;
  };
}

function resolveShipped(name: string): ResolvedPackage {
  const imports = neededBy(name).map((each) => [each, shippedPackage(each).resolved] as const);
  const phase = resolve(parsedLibrary(name), new Map(imports));
  if (!phase.ok) throw new Error(`the names of ${name} cannot be resolved`);
  return phase.product;
}

function typeShipped(resolved: ResolvedPackage): CheckedPackage {
  const imports = neededBy(resolved.name).map((each) => [each, shippedPackage(each)] as const);
  const phase = checkTypes(resolved, new Map(imports));
  if (!phase.ok) throw new Error(`${resolved.name} is not well typed`);
  return phase.product;
}

/** Returns a package's transitive imports. */
function neededBy(name: string): readonly string[] {
  const found = new Set(libraryImports(name));
  for (const each of found) {
    for (const further of libraryImports(each)) found.add(further);
  }
  return [...found];
}
