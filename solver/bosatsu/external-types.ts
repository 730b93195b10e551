import { isSameType } from "./check/types/same-type.ts";
import { getLibraryPackageNames } from "./library-selection.ts";
import { loadLibraryPackage } from "./shipped-library.ts";
import type { CheckedPackage } from "./tree/checked.ts";

/**
 * Finds externals (values implemented in JavaScript) whose declared type differs from the type of their
 * implementation. This can happen when a user's package replaces a library package. Returns their names as
 * `Package::name`.
 */
export function findMismatchedExternals(packages: readonly CheckedPackage[]): readonly string[] {
  const library = new Set(getLibraryPackageNames());
  return packages
    .filter(({ resolved }) => library.has(resolved.name))
    .filter((each) => each.resolved.path !== loadLibraryPackage(each.resolved.name).resolved.path)
    .flatMap(findMismatchesInPackage);
}

function findMismatchesInPackage({ resolved, valueTypes }: CheckedPackage): readonly string[] {
  const expected = loadLibraryPackage(resolved.name).valueTypes;
  return resolved.values.flatMap(({ tag, name }) => {
    const [nativeType, actual] = [expected.get(name), valueTypes.get(name)];
    const isMismatch =
      tag === "external" && nativeType && actual && !isSameType(nativeType, actual);
    return isMismatch ? [`${resolved.name}::${name}`] : [];
  });
}
