/** A published database file, which is gzipped. */
export type DatabaseFile = {
  /** The URL of the file. */
  readonly address: string;
  /** The gzipped size in bytes. */
  readonly bytes: number;
  /** The uncompressed size in bytes. */
  readonly inflated: number;
};

/** The PostgreSQL engine compiled to WebAssembly, its support files, and a cluster as initdb creates it. */
export type DatabaseFiles = {
  readonly engine: DatabaseFile;
  readonly bundle: DatabaseFile;
  readonly image: DatabaseFile;
};

/**
 * The decompressed files, which one worker passes to the next through the page. The engine stays uncompiled, because
 * the page's content security policy forbids WebAssembly, and Firefox does not even let such a page forward a compiled
 * module.
 */
export type LoadedFiles = Readonly<Record<keyof DatabaseFiles, Blob>>;

/** Returns the size of the download in bytes. */
export function getDownloadSize({ engine, bundle, image }: DatabaseFiles): number {
  return engine.bytes + bundle.bytes + image.bytes;
}

/** Formats a byte count as decimal megabytes, such as `6.3 MB`. */
export function formatMegabytes(bytes: number): string {
  return `${(bytes / 1_000_000).toFixed(1)} MB`;
}
