import type { ArgValues, Command, Flag, Operand } from "./command-table.ts";
import type { DirectoryEntry, FileReader } from "./context.ts";

/** The files that a command line names, as typed. */
export type FileUse = {
  readonly reads: readonly string[];
  /** Includes files that the command reads and then overwrites. */
  readonly writes: readonly string[];
};

/** Returns the files that a command will read and write. */
export function getFileUse<Extra extends object>(
  { operands, flags }: Pick<Command<Extra>, "operands" | "flags">,
  args: ArgValues,
  files: FileReader,
): FileUse {
  const namedPaths = Object.entries({ ...operands, ...flags }).flatMap(([name, role]) => {
    const value = args[name];
    const paths = (Array.isArray(value) ? value : [value]).filter((it) => typeof it === "string");
    return paths.map((path) => ({ path, role }));
  });
  return {
    reads: namedPaths.flatMap(({ path, role }) =>
      isOnlyRead(role) ? listInputFiles(path, role, files) : [],
    ),
    writes: namedPaths.flatMap(({ path, role }) => (role.writes === true ? [path] : [])),
  };
}

function isOnlyRead({ reads, writes }: Operand | Flag): boolean {
  return reads === true && writes !== true;
}

function listInputFiles(
  path: string,
  { ending }: Operand | Flag,
  files: FileReader,
): readonly string[] {
  if (files.kind(path) !== "folder") return [path];
  // The command itself reports a directory that was given in place of a file.
  return ending === undefined ? [] : listFilesUnder(path, ending, files);
}

/**
 * Lists the files below a directory whose names end in `ending`, in code-unit order. Skips `node_modules` and names
 * that begin with a dot.
 */
export function listFilesUnder(
  directory: string,
  ending: string,
  files: FileReader,
): readonly string[] {
  const prefix = directory.replace(/(?<=.)\/+$/, "");
  const entries = files
    .list(prefix)
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules");
  return [...entries].sort(byName).flatMap((entry) => {
    const path = prefix.endsWith("/") ? `${prefix}${entry.name}` : `${prefix}/${entry.name}`;
    if (entry.kind === "folder") return listFilesUnder(path, ending, files);
    return entry.name.endsWith(ending) ? [path] : [];
  });
}

function byName(left: DirectoryEntry, right: DirectoryEntry): number {
  if (left.name === right.name) return 0;
  return left.name < right.name ? -1 : 1;
}

/** Normalizes a path: removes `.` segments and doubled slashes, and resolves `..` after a directory. */
export function normalizePath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "" || part === ".") continue;
    const isParentSegment = part === ".." && parts.length > 0 && parts.at(-1) !== "..";
    if (isParentSegment) parts.pop();
    else if (part !== ".." || !path.startsWith("/")) parts.push(part);
  }
  const joined = parts.join("/");
  return path.startsWith("/") ? `/${joined}` : joined || ".";
}
