import type { DirectoryEntry, FileReader } from "./context.ts";
import { normalizePath } from "./files.ts";

/** An in-memory file. `name` is its path relative to the command's working directory. */
export type InMemoryFile = { readonly name: string; readonly text: string };

/** Returns an in-memory file system that holds these files. Paths are normalized before lookup. */
export function createMemoryFiles(files: readonly InMemoryFile[]): FileReader {
  const textsByPath = new Map(files.map(({ name, text }) => [normalizePath(name), text]));
  const read: FileReader["read"] = (path) => {
    const text = textsByPath.get(normalizePath(path));
    if (text === undefined) return { ok: false, error: "no such file was provided" };
    return { ok: true, value: text };
  };
  return {
    kind: (path) => {
      const normalizedPath = normalizePath(path);
      if (textsByPath.has(normalizedPath)) return "file";
      return listEntries(normalizedPath, textsByPath).length > 0 ? "folder" : undefined;
    },
    list: (directory) => listEntries(normalizePath(directory), textsByPath),
    read,
    readBytes: (path) => {
      const result = read(path);
      return result.ok ? { ok: true, value: new TextEncoder().encode(result.value) } : result;
    },
  };
}

function listEntries(
  directory: string,
  textsByPath: ReadonlyMap<string, string>,
): readonly DirectoryEntry[] {
  const prefix = directory === "." ? "" : `${directory}/`;
  const entries = new Map<string, DirectoryEntry>();
  for (const path of textsByPath.keys()) {
    if (!path.startsWith(prefix) || path.startsWith("../", prefix.length)) continue;
    const [name = "", ...remainingSegments] = path.slice(prefix.length).split("/");
    entries.set(name, { name, kind: remainingSegments.length > 0 ? "folder" : "file" });
  }
  return [...entries.values()];
}
