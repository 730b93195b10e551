import { normalized } from "./files.ts";
import type { Files, FolderEntry } from "./world.ts";

/** A file in memory, named by its path from the command's folder. */
export type NamedText = { readonly name: string; readonly text: string };

/** Returns an in-memory file system that holds these files. Paths are normalized before lookup. */
export function memoryFiles(files: readonly NamedText[]): Files {
  const texts = new Map(files.map(({ name, text }) => [normalized(name), text]));
  const read: Files["read"] = (path) => {
    const text = texts.get(normalized(path));
    if (text === undefined) return { ok: false, why: "no such file was provided" };
    return { ok: true, text };
  };
  return {
    kind: (path) => {
      const place = normalized(path);
      if (texts.has(place)) return "file";
      return entriesOf(place, texts).length > 0 ? "folder" : undefined;
    },
    list: (folder) => entriesOf(normalized(folder), texts),
    read,
    octets: (path) => {
      const handed = read(path);
      return handed.ok ? { ok: true, octets: new TextEncoder().encode(handed.text) } : handed;
    },
  };
}

function entriesOf(folder: string, texts: ReadonlyMap<string, string>): readonly FolderEntry[] {
  const within = folder === "." ? "" : `${folder}/`;
  const entries = new Map<string, FolderEntry>();
  for (const path of texts.keys()) {
    if (!path.startsWith(within) || path.startsWith("../", within.length)) continue;
    const [name = "", ...deeper] = path.slice(within.length).split("/");
    entries.set(name, { name, kind: deeper.length > 0 ? "folder" : "file" });
  }
  return [...entries.values()];
}
