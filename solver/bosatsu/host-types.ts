import { sameType } from "./check/types/same-type.ts";
import { libraryNames } from "./library-selection.ts";
import { loadLibraryPackage } from "./shipped-library.ts";
import type { CheckedPackage } from "./tree/checked.ts";

/**
 * Returns the externals, as `Package::name`, that a user's replacement of a library package declares
 * with another type than the native implementation has.
 */
export function findMismatchedExternals(packages: readonly CheckedPackage[]): readonly string[] {
  const library = new Set(libraryNames());
  return packages
    .filter(({ resolved }) => library.has(resolved.name))
    .filter((each) => each.resolved.path !== loadLibraryPackage(each.resolved.name).resolved.path)
    .flatMap(findMismatchesInPackage);
}

function findMismatchesInPackage({ resolved, valueTypes }: CheckedPackage): readonly string[] {
  const expected = loadLibraryPackage(resolved.name).valueTypes;
  return resolved.values.flatMap(({ tag, name }) => {
    const [nativeType, actual] = [expected.get(name), valueTypes.get(name)];
    const isMismatch = tag === "external" && nativeType && actual && !sameType(nativeType, actual);
    return isMismatch ? [`${resolved.name}::${name}`] : [];
  });
}
