import type { DirectoryEntry, FileReader } from "./context.ts";
import { normalizePath } from "./files.ts";

/** A file in memory, named by its path relative to the command's working directory. */
export type NamedText = { readonly name: string; readonly text: string };

/** Returns an in-memory file system that holds these files. Paths are normalized before lookup. */
export function createMemoryFiles(files: readonly NamedText[]): FileReader {
  const texts = new Map(files.map(({ name, text }) => [normalizePath(name), text]));
  const read: FileReader["read"] = (path) => {
    const text = texts.get(normalizePath(path));
    if (text === undefined) return { ok: false, error: "no such file was provided" };
    return { ok: true, value: text };
  };
  return {
    kind: (path) => {
      const normalizedPath = normalizePath(path);
      if (texts.has(normalizedPath)) return "file";
      return listEntries(normalizedPath, texts).length > 0 ? "folder" : undefined;
    },
    list: (directory) => listEntries(normalizePath(directory), texts),
    read,
    readBytes: (path) => {
      const result = read(path);
      return result.ok ? { ok: true, value: new TextEncoder().encode(result.value) } : result;
    },
  };
}

function listEntries(
  directory: string,
  texts: ReadonlyMap<string, string>,
): readonly DirectoryEntry[] {
  const prefix = directory === "." ? "" : `${directory}/`;
  const entries = new Map<string, DirectoryEntry>();
  for (const path of texts.keys()) {
    if (!path.startsWith(prefix) || path.startsWith("../", prefix.length)) continue;
    const [name = "", ...deeper] = path.slice(prefix.length).split("/");
    entries.set(name, { name, kind: deeper.length > 0 ? "folder" : "file" });
  }
  return [...entries.values()];
}
