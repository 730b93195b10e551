import {
  type Dirent,
  readdirSync,
  readFileSync,
  realpathSync,
  type Stats,
  statSync,
} from "node:fs";
import { isAbsolute, join, resolve } from "node:path";

/**
 * The directories in which database servers keep their sockets, each with the depth to search. In a container, some of
 * them may be mounted from the host.
 */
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
    .flatMap((path) => resolveIfMatching(path, (stats) => stats.isSocket()))
    .filter((path) => !/\/yichus-race-\w+\/[^/]+$/.test(path));
  return [...new Set(realPaths)].sort();
}

/**
 * Returns the SQLite files in the top three levels of a directory. A new Django, Rails or Prisma project that does not
 * read DATABASE_URL usually keeps its data in such a file.
 */
export function findSqliteFiles(directory: string): readonly string[] {
  return listFiles(resolve(directory), 3)
    .filter((path) => /\.(?:sqlite3?|db)$/i.test(path))
    .flatMap((path) => resolveIfMatching(path, (stats) => stats.isFile()));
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

/**
 * Returns the real path in an array if the file's stats satisfy the predicate, and otherwise an empty array. A path
 * that this user cannot access is skipped, because the sandbox does not need to protect it.
 */
function resolveIfMatching(path: string, predicate: (stats: Stats) => boolean): readonly string[] {
  try {
    return predicate(statSync(path)) ? [realpathSync(path)] : [];
  } catch {
    return [];
  }
}
