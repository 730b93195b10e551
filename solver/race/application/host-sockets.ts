import { type Dirent, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, join } from "node:path";

/** Where servers keep their sockets, with the depth to search. A container may have some mounted from outside. */
const usualFolders: readonly (readonly [string, number])[] = [
  ["/run", 2],
  ["/var/run", 2],
  ["/var/lib/mysql", 1],
  ["/cloudsql", 2],
  ["/tmp", 1],
];

/** Returns the real paths of this machine's Unix sockets, which a network namespace does not hide. */
export function hostSockets(): readonly string[] {
  const configured = (process.env["PGHOST"] ?? "").split(",").filter(isAbsolute);
  const paths = [
    ...boundSockets(),
    ...usualFolders.flatMap(([folder, depth]) => socketsIn(folder, depth)),
    ...configured.flatMap((folder) => socketsIn(folder, 1)),
  ];
  // The servers of other races hold no real data, and come and go.
  const real = paths.flatMap(realSocket).filter((path) => !/\/yichus-race-\w+\/[^/]+$/.test(path));
  return [...new Set(real)].sort();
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

function socketsIn(folder: string, depth: number): readonly string[] {
  return entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return depth > 1 ? socketsIn(path, depth - 1) : [];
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

/** A socket that this user cannot reach needs no hiding. */
function realSocket(path: string): readonly string[] {
  try {
    return statSync(path).isSocket() ? [realpathSync(path)] : [];
  } catch {
    return [];
  }
}
