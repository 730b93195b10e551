import {
  type Dirent,
  readdirSync,
  readFileSync,
  realpathSync,
  type Stats,
  statSync,
} from "node:fs";
import { isAbsolute, join, resolve } from "node:path";

/** Where servers keep their sockets, with the depth to search. A container may have some mounted from outside. */
const usualFolders: readonly (readonly [string, number])[] = [
  ["/run", 2],
  ["/var/run", 2],
  ["/var/lib/mysql", 1],
  ["/cloudsql", 2],
  ["/tmp", 1],
];

const skipped = new Set([".git", "node_modules"]);

/** Returns the real paths of this machine's Unix sockets, which a network namespace does not hide. */
export function hostSockets(): readonly string[] {
  const configured = (process.env["PGHOST"] ?? "").split(",").filter(isAbsolute);
  const paths = [
    ...boundSockets(),
    ...usualFolders.flatMap(([folder, depth]) => filesIn(folder, depth)),
    ...configured.flatMap((folder) => filesIn(folder, 1)),
  ];
  // The servers of other races hold no real data, and come and go.
  const real = paths
    .flatMap((path) => realPathIf(path, (stats) => stats.isSocket()))
    .filter((path) => !/\/yichus-race-\w+\/[^/]+$/.test(path));
  return [...new Set(real)].sort();
}

/**
 * Returns the SQLite files near the top of a directory. They are the usual database of a new Django, Rails or
 * Prisma project that does not read DATABASE_URL.
 */
export function sqliteFiles(directory: string): readonly string[] {
  return filesIn(resolve(directory), 3)
    .filter((path) => /\.(?:sqlite3?|db)$/i.test(path))
    .flatMap((path) => realPathIf(path, (stats) => stats.isFile()));
}

/** The last column of this table is the path. See proc_net(5). */
function boundSockets(): readonly string[] {
  try {
    return [...readFileSync("/proc/net/unix", "utf8").matchAll(/^(?:\S+ +){7}(\/.*)$/gm)].map(
      ([, path = ""]) => path,
    );
  } catch {
    return [];
  }
}

function filesIn(folder: string, depth: number): readonly string[] {
  return entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory())
      return depth > 1 && !skipped.has(entry.name) ? filesIn(path, depth - 1) : [];
    return [path];
  });
}

function entriesOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** A path that this user cannot reach needs no protection. */
function realPathIf(path: string, isWanted: (stats: Stats) => boolean): readonly string[] {
  try {
    return isWanted(statSync(path)) ? [realpathSync(path)] : [];
  } catch {
    return [];
  }
}
