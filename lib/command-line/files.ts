import type { Command, Flag, GivenValues, Operand } from "./table.ts";
import type { Files, FolderEntry } from "./world.ts";

/** The files that a command line names, as typed. */
export type FileUse = {
  readonly reads: readonly string[];
  /** Includes files that the command reads and then overwrites. */
  readonly writes: readonly string[];
};

/** Returns the files that a command will read and write. */
export function fileUseOf<More extends object>(
  { operands, flags }: Pick<Command<More>, "operands" | "flags">,
  given: GivenValues,
  files: Files,
): FileUse {
  const named = Object.entries({ ...operands, ...flags }).flatMap(([name, role]) => {
    const value = given[name];
    const paths = (Array.isArray(value) ? value : [value]).filter((it) => typeof it === "string");
    return paths.map((path) => ({ path, role }));
  });
  return {
    reads: named.flatMap(({ path, role }) => (isOnlyRead(role) ? readAt(path, role, files) : [])),
    writes: named.flatMap(({ path, role }) => (role.writes === true ? [path] : [])),
  };
}

function isOnlyRead({ reads, writes }: Operand | Flag): boolean {
  return reads === true && writes !== true;
}

function readAt(path: string, { ending }: Operand | Flag, files: Files): readonly string[] {
  if (files.kind(path) !== "folder") return [path];
  // The command itself reports a folder that was given in place of a file.
  return ending === undefined ? [] : filesUnder(path, ending, files);
}

/**
 * Lists the files below a folder whose names end in `ending`, in code-unit order. Skips `node_modules`
 * and names that begin with a dot.
 */
export function filesUnder(folder: string, ending: string, files: Files): readonly string[] {
  const within = folder.replace(/(?<=.)\/+$/, "");
  const wanted = files
    .list(within)
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules");
  return [...wanted].sort(byName).flatMap((entry) => {
    const path = within.endsWith("/") ? `${within}${entry.name}` : `${within}/${entry.name}`;
    if (entry.kind === "folder") return filesUnder(path, ending, files);
    return entry.name.endsWith(ending) ? [path] : [];
  });
}

function byName(left: FolderEntry, right: FolderEntry): number {
  if (left.name === right.name) return 0;
  return left.name < right.name ? -1 : 1;
}

/** Returns a path without `.`, doubled slashes, and `..` after a folder. */
export function normalized(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === "" || part === ".") continue;
    const isBack = part === ".." && parts.length > 0 && parts.at(-1) !== "..";
    if (isBack) parts.pop();
    else if (part !== ".." || !path.startsWith("/")) parts.push(part);
  }
  const joined = parts.join("/");
  return path.startsWith("/") ? `/${joined}` : joined || ".";
}
