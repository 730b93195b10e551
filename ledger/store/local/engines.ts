import type { PGlite } from "@electric-sql/pglite";
import type { NodeFS } from "@electric-sql/pglite/nodefs";

/** The classes of one PGlite release that open a directory. */
export type Engine = { readonly PGlite: typeof PGlite; readonly NodeFS: typeof NodeFS };

/**
 * The embedded engines, by their major version of PostgreSQL. An engine opens only directories of its own version, so
 * every version that a release has written stays here. New ledgers use the release that has no alias.
 */
export const engines: ReadonlyMap<string, () => Promise<Engine>> = new Map([
  ["18", () => load(import("@electric-sql/pglite-18"), import("@electric-sql/pglite-18/nodefs"))],
  ["19", () => load(import("@electric-sql/pglite"), import("@electric-sql/pglite/nodefs"))],
]);

async function load(
  main: Promise<{ readonly PGlite: unknown }>,
  files: Promise<{ readonly NodeFS: unknown }>,
): Promise<Engine> {
  const [{ PGlite }, { NodeFS }] = await Promise.all([main, files]);
  // The releases have the same interface, but private members make their classes distinct types.
  return { PGlite, NodeFS } as Engine;
}
