import { isReservedPackage, libraryNames } from "./bosatsu/library-selection.ts";
import { encodeInterface, encodeValues, valuesKey } from "./bosatsu/package-interface.ts";
import { loadLibraryPackage } from "./bosatsu/shipped-library.ts";

/**
 * Prints the interfaces of the library's packages as JSON, for the bundler. Packages that every program
 * needs include their values, which are faster to decode than to parse.
 */
const texts = libraryNames().flatMap((name) => {
  const libraryPackage = loadLibraryPackage(name);
  const interfaceEntry = [name, encodeInterface(libraryPackage)] as const;
  return isReservedPackage(name)
    ? [interfaceEntry, [valuesKey(name), encodeValues(libraryPackage.resolved)] as const]
    : [interfaceEntry];
});

process.stdout.write(JSON.stringify(Object.fromEntries(texts)));
