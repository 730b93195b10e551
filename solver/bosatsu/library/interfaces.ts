/**
 * The precompiled interfaces of the library by package name, in the format of `encodeInterface`. The object is empty
 * in this source file. The bundler fills it in, so that bundles start without compiling the library. It also stores
 * the code of commonly used packages, under the keys that `getValuesKey` returns.
 */
export const libraryInterfaces: Readonly<Record<string, string>> = {};
