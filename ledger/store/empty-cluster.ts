/**
 * Loads an empty PGlite cluster as a tar, which starts four times faster than initdb. The bundler supplies it;
 * when run from source, each process runs initdb.
 */
export const emptyCluster: (() => Promise<Blob>) | undefined = undefined;
