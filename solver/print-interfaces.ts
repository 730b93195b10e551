import { isFixed, libraryNames } from "./bosatsu/library-selection.ts";
import { encodeInterface, encodeValues, valuesKey } from "./bosatsu/package-interface.ts";
import { shippedPackage } from "./bosatsu/shipped-library.ts";

/**
 * Prints the interfaces of the library's packages as JSON, for the bundler. Packages that every program
 * needs include their values, which are faster to decode than to parse.
 */
const texts = libraryNames().flatMap((name) => {
  const shipped = shippedPackage(name);
  const seen = [name, encodeInterface(shipped)] as const;
  return isFixed(name)
    ? [seen, [valuesKey(name), encodeValues(shipped.resolved)] as const]
    : [seen];
});

process.stdout.write(JSON.stringify(Object.fromEntries(texts)));
