import { checkTypes } from "./check/check.ts";
import { libraryInterfaces } from "./library/interfaces.ts";
import { getLibraryImports, parseLibraryPackage } from "./library-selection.ts";
import { decodeInterface, decodeValues, getValuesKey } from "./package-interface.ts";
import { resolve } from "./resolve/resolve.ts";
import type { CheckedPackage } from "./tree/checked.ts";
import type { ResolvedPackage } from "./tree/core.ts";

// Loads the standard library. Its packages are known to be correct, so they go through only name resolution and type
// inference. Each is loaded once, on demand.

const cache = new Map<string, CheckedPackage>();

/** Returns a library package. With a precompiled interface, its code is loaded lazily. */
export function loadLibraryPackage(name: string): CheckedPackage {
  const existing = cache.get(name);
  if (existing !== undefined) return existing;
  const loaded = buildPackage(name);
  cache.set(name, loaded);
  return loaded;
}

function buildPackage(name: string): CheckedPackage {
  const encodedInterface = libraryInterfaces[name];
  if (encodedInterface === undefined) return typeCheckLibraryPackage(resolveLibraryPackage(name));
  const values = libraryInterfaces[getValuesKey(name)];
  return decodeInterface(encodedInterface, {
    values: once(() =>
      values === undefined ? resolveLibraryPackage(name).values : decodeValues(values),
    ),
    checked: once(() => typeCheckLibraryPackage(loadLibraryPackage(name).resolved)),
  });
}

function once<Result>(compute: () => Result): () => Result {
  let cached: { readonly result: Result } | undefined;
  return () => {
    cached ??= { result: compute() };
    return cached.result;
  };
}

function resolveLibraryPackage(name: string): ResolvedPackage {
  const imports = getTransitiveImports(name).map(
    (each) => [each, loadLibraryPackage(each).resolved] as const,
  );
  const phase = resolve(parseLibraryPackage(name), new Map(imports));
  if (!phase.ok) throw new Error(`the names of ${name} cannot be resolved`);
  return phase.output;
}

function typeCheckLibraryPackage(resolved: ResolvedPackage): CheckedPackage {
  const imports = getTransitiveImports(resolved.name).map(
    (each) => [each, loadLibraryPackage(each)] as const,
  );
  const phase = checkTypes(resolved, new Map(imports));
  if (!phase.ok) throw new Error(`${resolved.name} is not well typed`);
  return phase.output;
}

/** Returns a package's transitive imports. */
function getTransitiveImports(name: string): readonly string[] {
  const importNames = new Set(getLibraryImports(name));
  for (const each of importNames) {
    for (const imported of getLibraryImports(each)) importNames.add(imported);
  }
  return [...importNames];
}
