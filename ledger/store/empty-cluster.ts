/**
 * Loads a tar archive of an empty PGlite cluster, which starts four times faster than running initdb. The bundler
 * replaces this value. When evenly runs from source it is undefined, and each process runs initdb.
 */
export const emptyCluster: (() => Promise<Blob>) | undefined = undefined;
