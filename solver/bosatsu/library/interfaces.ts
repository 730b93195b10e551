/**
 * Precompiled interfaces of the library by package name, as `encodeInterface` writes them. Empty here:
 * the bundler fills them in, so that bundles start without compiling the library. The code of common
 * packages is stored too, under `valuesKey`.
 */
export const libraryInterfaces: Readonly<Record<string, string>> = {};
