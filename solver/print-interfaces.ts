import { getLibraryPackageNames, isReservedPackage } from "./bosatsu/library-selection.ts";
import { encodeInterface, encodeValues, getValuesKey } from "./bosatsu/package-interface.ts";
import { loadLibraryPackage } from "./bosatsu/shipped-library.ts";

/**
 * Prints the interfaces of the library's packages as JSON, for the bundler. For the packages that every program needs,
 * it also prints their value definitions, because decoding those is faster than parsing the source.
 */
const texts = getLibraryPackageNames().flatMap((name) => {
  const libraryPackage = loadLibraryPackage(name);
  const interfaceEntry = [name, encodeInterface(libraryPackage)] as const;
  return isReservedPackage(name)
    ? [interfaceEntry, [getValuesKey(name), encodeValues(libraryPackage.resolved)] as const]
    : [interfaceEntry];
});

process.stdout.write(JSON.stringify(Object.fromEntries(texts)));
