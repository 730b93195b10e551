import { declaredName, importsIn } from "../bosatsu/library-selection.ts";
import { plainSource, type Source } from "../bosatsu/tree/source.ts";

/** A file's text, from the editor or from the disk. */
export type Document = {
  /** Normalized by `plainSource`. All offsets refer to this text. */
  readonly text: string;
  /** The text as it was received or read. */
  readonly raw: string;
  /** The editor's version number; null for a closed file. */
  readonly version: number | null;
};

/** The sources that an editor works with: those that it has open, and those in its folders. */
export type Project = {
  /** The documents in the editor, by path. */
  readonly open: Map<string, Document>;
  /** The other files, as last read from the disk. */
  readonly closed: Map<string, Document>;
  /** Closed files that exist but cannot be read, with the reason. */
  readonly unreadable: Map<string, string>;
  /** Returns whether a file is a copy of a library source, which no import may resolve to. */
  readonly isLibraryCopy: (file: string) => boolean;
};

export function createProject(isLibraryCopy: Project["isLibraryCopy"]): Project {
  return { open: new Map(), closed: new Map(), unreadable: new Map(), isLibraryCopy };
}

export function createDocument(raw: string, version: number | null): Document {
  return { text: plainSource({ path: "", text: raw }).text, raw, version };
}

/**
 * Returns a file with its transitive imports. If several files declare a package, the one nearest to
 * the importer wins.
 */
export function programOf(
  project: Project,
  file: string,
  declared = filesByPackage(project),
): readonly Source[] {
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
  add(declaredName(sourceOf(project, file)) ?? file, file);
  return [...found.values()].map((it) => sourceOf(project, it));
}

/**
 * Returns programs that together cover a file, its imports and every file that depends on it. There is
 * more than one where files declare the same package, since those cannot be compiled together.
 */
export function programsAround(project: Project, file: string): readonly (readonly Source[])[] {
  const declared = filesByPackage(project);
  const nameOf = (source: Source) => declaredName(source) ?? source.path;
  const programs: Map<string, Source>[] = [];
  for (const other of new Set([file, ...ownFiles(project)])) {
    const sources = programOf(project, other, declared);
    if (!sources.some((it) => it.path === file)) continue;
    const fits = (program: ReadonlyMap<string, Source>) =>
      sources.every((it) => (program.get(nameOf(it)) ?? it).path === it.path);
    const program = programs.find(fits) ?? new Map<string, Source>();
    if (program.size === 0) programs.push(program);
    for (const it of sources) program.set(nameOf(it), it);
  }
  return programs.map((program) => [...program.values()]);
}

/** Returns the programs of the files that the user has open. */
export function openPrograms(project: Project): readonly (readonly Source[])[] {
  const declared = filesByPackage(project);
  return openFiles(project).map((file) => programOf(project, file, declared));
}

/** Returns the open files, except copies of library sources. */
export function openFiles({ open, isLibraryCopy }: Project): readonly string[] {
  return [...open.keys()].filter((file) => !isLibraryCopy(file));
}

export function documentOf({ open, closed }: Project, file: string): Document | undefined {
  return open.get(file) ?? closed.get(file);
}

export function textOf(project: Project, file: string): string | undefined {
  return documentOf(project, file)?.text;
}

function sourceOf(project: Project, file: string): Source {
  return { path: file, text: textOf(project, file) ?? "" };
}

function ownFiles(project: Project): readonly string[] {
  return [...new Set([...openFiles(project), ...project.closed.keys()])].sort();
}

function filesByPackage(project: Project): ReadonlyMap<string, readonly string[]> {
  const files = new Map<string, string[]>();
  for (const file of ownFiles(project)) {
    const name = declaredName(sourceOf(project, file));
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
