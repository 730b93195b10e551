import { scanImports, scanPackageName } from "../bosatsu/library-selection.ts";
import { normalizeSource, type Source } from "../bosatsu/tree/source.ts";

/** A file's text, from the editor or from the disk. */
export type SourceDocument = {
  /** The text after `normalizeSource`. All offsets refer to this text. */
  readonly text: string;
  /** The text as it was received or read. */
  readonly raw: string;
  /** The editor's version number; null for a closed file. */
  readonly version: number | null;
};

/** The sources that an editor works with: its open documents and the files in its workspace folders. */
export type EditorProject = {
  /** The documents in the editor, by path. */
  readonly open: Map<string, SourceDocument>;
  /** The other files, as last read from the disk. */
  readonly closed: Map<string, SourceDocument>;
  /** Closed files that exist but cannot be read, with the reason. */
  readonly unreadable: Map<string, string>;
  /** Returns whether a file is a copy of a library source, which no import may resolve to. */
  readonly isLibraryCopy: (file: string) => boolean;
};

export function createProject(isLibraryCopy: EditorProject["isLibraryCopy"]): EditorProject {
  return { open: new Map(), closed: new Map(), unreadable: new Map(), isLibraryCopy };
}

export function createDocument(raw: string, version: number | null): SourceDocument {
  return { text: normalizeSource({ path: "", text: raw }).text, raw, version };
}

/**
 * Returns a file with its transitive imports. If several files declare the same package, the one that is nearest to
 * the importing file is used.
 */
export function resolveProgram(
  project: EditorProject,
  file: string,
  filesByPackage = groupFilesByPackage(project),
): readonly Source[] {
  const pathsByPackage = new Map<string, string>();
  const add = (name: string, from: string): void => {
    const text = getText(project, from);
    if (text === undefined || pathsByPackage.has(name)) return;
    pathsByPackage.set(name, from);
    for (const imported of scanImports(text)) {
      const nearest = findNearest(from, filesByPackage.get(imported) ?? []);
      if (nearest !== undefined) add(imported, nearest);
    }
  };
  add(scanPackageName(getSource(project, file)) ?? file, file);
  return [...pathsByPackage.values()].map((it) => getSource(project, it));
}

/**
 * Returns programs that together cover a file, its imports and every file that depends on it. There is
 * more than one where files declare the same package, since those cannot be compiled together.
 */
export function findRelatedPrograms(
  project: EditorProject,
  file: string,
): readonly (readonly Source[])[] {
  const filesByPackage = groupFilesByPackage(project);
  const getPackageName = (source: Source) => scanPackageName(source) ?? source.path;
  const programs: Map<string, Source>[] = [];
  for (const rootFile of new Set([file, ...listProjectFiles(project)])) {
    const sources = resolveProgram(project, rootFile, filesByPackage);
    if (!sources.some((it) => it.path === file)) continue;
    const isCompatible = (program: ReadonlyMap<string, Source>) =>
      sources.every((it) => (program.get(getPackageName(it)) ?? it).path === it.path);
    const program = programs.find(isCompatible) ?? new Map<string, Source>();
    if (program.size === 0) programs.push(program);
    for (const it of sources) program.set(getPackageName(it), it);
  }
  return programs.map((program) => [...program.values()]);
}

/** Returns the programs of the files that the user has open. */
export function getOpenPrograms(project: EditorProject): readonly (readonly Source[])[] {
  const filesByPackage = groupFilesByPackage(project);
  return getOpenFiles(project).map((file) => resolveProgram(project, file, filesByPackage));
}

/** Returns the open files, except copies of library sources. */
export function getOpenFiles({ open, isLibraryCopy }: EditorProject): readonly string[] {
  return [...open.keys()].filter((file) => !isLibraryCopy(file));
}

export function getDocument(
  { open, closed }: EditorProject,
  file: string,
): SourceDocument | undefined {
  return open.get(file) ?? closed.get(file);
}

export function getText(project: EditorProject, file: string): string | undefined {
  return getDocument(project, file)?.text;
}

function getSource(project: EditorProject, file: string): Source {
  return { path: file, text: getText(project, file) ?? "" };
}

function listProjectFiles(project: EditorProject): readonly string[] {
  return [...new Set([...getOpenFiles(project), ...project.closed.keys()])].sort();
}

function groupFilesByPackage(project: EditorProject): ReadonlyMap<string, readonly string[]> {
  const files = new Map<string, string[]>();
  for (const file of listProjectFiles(project)) {
    const name = scanPackageName(getSource(project, file));
    if (name !== undefined) files.set(name, [...(files.get(name) ?? []), file]);
  }
  return files;
}

/** Returns the candidate that shares the most directories with `from`; the shorter path breaks ties. */
function findNearest(from: string, candidates: readonly string[]): string | undefined {
  const countSharedSegments = (file: string): number => {
    const [fromSegments, fileSegments] = [from.split("/"), file.split("/")];
    const firstDifference = fromSegments.findIndex((part, index) => part !== fileSegments[index]);
    return firstDifference === -1 ? fromSegments.length : firstDifference;
  };
  return candidates.toSorted(
    (one, other) =>
      countSharedSegments(other) - countSharedSegments(one) || one.length - other.length,
  )[0];
}
