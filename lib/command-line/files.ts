import type { ArgValues, Command, Flag, Operand } from "./command-table.ts";
import type { DirectoryEntry, FileReader } from "./context.ts";

/** The paths that a command reads and writes, spelled as they were on the command line. */
export type FileUse = {
  readonly reads: readonly string[];
  /** The output paths, including files that the command first reads and then overwrites. */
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
    const paths = (Array.isArray(value) ? value : [value]).filter(
      (item) => typeof item === "string",
    );
    return paths.map((path) => ({ path, role }));
  });
  return {
    reads: namedPaths.flatMap(({ path, role }) =>
      isReadOnly(role) ? listInputFiles(path, role, files) : [],
    ),
    writes: namedPaths.flatMap(({ path, role }) => (role.writes === true ? [path] : [])),
  };
}

function isReadOnly({ reads, writes }: Operand | Flag): boolean {
  return reads === true && writes !== true;
}

function listInputFiles(
  path: string,
  { fileSuffix }: Operand | Flag,
  files: FileReader,
): readonly string[] {
  if (files.kind(path) !== "folder") return [path];
  // If a directory was given where a file is expected, the command reports that error itself.
  return fileSuffix === undefined ? [] : listFilesUnder(path, fileSuffix, files);
}

/**
 * Recursively lists the files in a directory whose names end with the given suffix, sorted by UTF-16 code unit. Skips
 * `node_modules` and names that begin with a dot.
 */
export function listFilesUnder(
  directory: string,
  fileSuffix: string,
  files: FileReader,
): readonly string[] {
  const prefix = directory.replace(/(?<=.)\/+$/, "");
  const entries = files
    .list(prefix)
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules");
  return [...entries].sort(compareByName).flatMap((entry) => {
    const path = prefix.endsWith("/") ? `${prefix}${entry.name}` : `${prefix}/${entry.name}`;
    if (entry.kind === "folder") return listFilesUnder(path, fileSuffix, files);
    return entry.name.endsWith(fileSuffix) ? [path] : [];
  });
}

function compareByName(left: DirectoryEntry, right: DirectoryEntry): number {
  if (left.name === right.name) return 0;
  return left.name < right.name ? -1 : 1;
}

/** Normalizes a path: removes `.` segments and doubled slashes, and resolves `..` after a directory. */
export function normalizePath(path: string): string {
  const segments: string[] = [];
  for (const segment of path.split("/")) {
    if (segment === "" || segment === ".") continue;
    const isParentSegment = segment === ".." && segments.length > 0 && segments.at(-1) !== "..";
    if (isParentSegment) segments.pop();
    else if (segment !== ".." || !path.startsWith("/")) segments.push(segment);
  }
  const joined = segments.join("/");
  return path.startsWith("/") ? `/${joined}` : joined || ".";
}
