import path from "node:path";
import type { Files } from "@receipts/command-line/world.ts";
import { declaredName, importsIn } from "../bosatsu/library-selection.ts";
import { plainSource, type Source } from "../bosatsu/tree/source.ts";

/** The server reads at most this many files of a workspace, and warns if there are more. */
export const projectFilesMax = 10_000;

/** The sources that an editor works with: those that it has open, and those in its folders. */
export type Project = {
  /** Texts as they stand in the editor, by path. */
  readonly open: Map<string, string>;
  /** The other files, with the text that was read last. */
  readonly closed: Map<string, string>;
};

export function createProject(): Project {
  return { open: new Map(), closed: new Map() };
}

/**
 * Rereads the folders, except hidden ones and `node_modules`. Returns false if it stopped at
 * `projectFilesMax`.
 */
export function readFolders(project: Project, folders: readonly string[], files: Files): boolean {
  project.closed.clear();
  for (const file of sourcesIn(folders, files)) {
    if (project.closed.size >= projectFilesMax) return false;
    readFile(project, file, files);
  }
  return true;
}

function* sourcesIn(folders: readonly string[], files: Files): Iterable<string> {
  const waiting = [...folders];
  for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
    for (const { name, kind } of listed(files, folder)) {
      const full = path.posix.join(folder, name);
      const isOurs = !name.startsWith(".") && name !== "node_modules";
      if (kind === "folder" && isOurs) waiting.push(full);
      if (kind === "file" && name.endsWith(".bosatsu")) yield full;
    }
  }
}

function listed(files: Files, folder: string): ReturnType<Files["list"]> {
  try {
    return files.list(folder);
  } catch {
    // A folder that went away or may not be read holds nothing for us.
    return [];
  }
}

/** Reads one file anew, or forgets it where it is gone. */
export function readFile(project: Project, file: string, files: Files): void {
  const read = files.kind(file) === "file" ? files.read(file) : undefined;
  if (read?.ok) project.closed.set(file, read.text);
  else project.closed.delete(file);
}

/**
 * Returns a file with its transitive imports. If several files declare a package, the one nearest to
 * the importer wins.
 */
export function programOf(project: Project, file: string): readonly Source[] {
  const declared = filesByPackage(project);
  const found = new Map<string, string>();
  const add = (name: string, from: string): void => {
    const text = textOf(project, from);
    if (text === undefined || found.has(name)) return;
    found.set(name, from);
    for (const imported of importsIn(text)) {
      const nearest = nearestTo(from, declared.get(imported) ?? []);
      if (nearest !== undefined) add(imported, nearest);
    }
  };
  add(declaredName({ path: file, text: textOf(project, file) ?? "" }) ?? file, file);
  return [...found.values()].map((it) => sourceOf(project, it));
}

/** Returns a file with its imports, plus every file that depends on it. */
export function programAround(project: Project, file: string): readonly Source[] {
  const sources = new Map(programOf(project, file).map((it) => [it.path, it]));
  const names = new Set([...sources.values()].map((it) => declaredName(it) ?? it.path));
  for (const other of allFiles(project)) {
    if (sources.has(other)) continue;
    const program = programOf(project, other);
    if (!program.some((it) => it.path === file)) continue;
    const added = program.filter((it) => !sources.has(it.path));
    // Two packages of one name cannot be compiled together.
    if (added.some((it) => names.has(declaredName(it) ?? it.path))) continue;
    for (const it of added) {
      sources.set(it.path, it);
      names.add(declaredName(it) ?? it.path);
    }
  }
  return [...sources.values()];
}

export function textOf({ open, closed }: Project, file: string): string | undefined {
  return open.get(file) ?? closed.get(file);
}

function sourceOf(project: Project, file: string): Source {
  return plainSource({ path: file, text: textOf(project, file) ?? "" });
}

function allFiles({ open, closed }: Project): readonly string[] {
  return [...new Set([...open.keys(), ...closed.keys()])].sort();
}

function filesByPackage(project: Project): ReadonlyMap<string, readonly string[]> {
  const files = new Map<string, string[]>();
  for (const file of allFiles(project)) {
    const name = declaredName({ path: file, text: textOf(project, file) ?? "" });
    if (name !== undefined) files.set(name, [...(files.get(name) ?? []), file]);
  }
  return files;
}

/** Returns the candidate that shares the most folders with `from`; the shorter path breaks ties. */
function nearestTo(from: string, candidates: readonly string[]): string | undefined {
  const shared = (file: string): number => {
    const [own, other] = [from.split("/"), file.split("/")];
    const apart = own.findIndex((part, at) => part !== other[at]);
    return apart === -1 ? own.length : apart;
  };
  return candidates.toSorted(
    (one, other) => shared(other) - shared(one) || one.length - other.length,
  )[0];
}
