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
const socketDirectories: readonly (readonly [string, number])[] = [
  ["/run", 2],
  ["/var/run", 2],
  ["/var/lib/mysql", 1],
  ["/cloudsql", 2],
  ["/tmp", 1],
];

const skippedDirectories = new Set([".git", "node_modules"]);

/** Returns the real paths of this machine's Unix sockets, which a network namespace does not hide. */
export function findHostSockets(): readonly string[] {
  const configuredDirectories = (process.env["PGHOST"] ?? "").split(",").filter(isAbsolute);
  const paths = [
    ...listBoundSockets(),
    ...socketDirectories.flatMap(([directory, depth]) => listFiles(directory, depth)),
    ...configuredDirectories.flatMap((directory) => listFiles(directory, 1)),
  ];
  // Skip the servers of other races, which hold no real data and are short-lived.
  const realPaths = paths
    .flatMap((path) => getRealPathIf(path, (stats) => stats.isSocket()))
    .filter((path) => !/\/yichus-race-\w+\/[^/]+$/.test(path));
  return [...new Set(realPaths)].sort();
}

/**
 * Returns the SQLite files near the top of a directory. They are the usual database of a new Django, Rails or
 * Prisma project that does not read DATABASE_URL.
 */
export function findSqliteFiles(directory: string): readonly string[] {
  return listFiles(resolve(directory), 3)
    .filter((path) => /\.(?:sqlite3?|db)$/i.test(path))
    .flatMap((path) => getRealPathIf(path, (stats) => stats.isFile()));
}

/** Lists the bound sockets. The last column of `/proc/net/unix` is the path. See proc_net(5). */
function listBoundSockets(): readonly string[] {
  try {
    return [...readFileSync("/proc/net/unix", "utf8").matchAll(/^(?:\S+ +){7}(\/.*)$/gm)].map(
      ([, path = ""]) => path,
    );
  } catch {
    return [];
  }
}

function listFiles(directory: string, depth: number): readonly string[] {
  return readEntries(directory).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory())
      return depth > 1 && !skippedDirectories.has(entry.name) ? listFiles(path, depth - 1) : [];
    return [path];
  });
}

function readEntries(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Returns the real path if it passes the filter. A path that this user cannot reach needs no protection. */
function getRealPathIf(path: string, predicate: (stats: Stats) => boolean): readonly string[] {
  try {
    return predicate(statSync(path)) ? [realpathSync(path)] : [];
  } catch {
    return [];
  }
}
