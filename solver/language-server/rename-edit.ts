import path from "node:path";
import type { Files } from "@receipts/command-line/world.ts";
import type { Position, TextEdit, WorkspaceEdit } from "vscode-languageserver";
import { compiled } from "../bosatsu/inspect/inspect-sources.ts";
import { declaredName, importsIn } from "../bosatsu/library-selection.ts";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { definitionIn, diagnose, type Renaming, rename } from "./answers.ts";
import { rangeOf, uriOf } from "./places.ts";
import { documentOf, type Project, programOf, textOf } from "./project.ts";
import { distinct, programsUsing } from "./uses.ts";

type Edit = SourceLocation & { readonly text: string };

/** Returns the edits that rename a name in the whole project. Refuses if a use could be missed or damaged. */
export function renameInProject(
  project: Project,
  at: { readonly path: string; readonly offset: number; readonly name: string },
  files: Files,
): Renaming {
  const definition = definitionIn(programOf(project, at.path), at.path, at.offset);
  const text = definition && textOf(project, definition.path);
  if (definition === undefined || text === undefined || project.isLibraryCopy(definition.path)) {
    return { ok: false, why: "Only names defined in this project can be renamed." };
  }
  const { start, end } = definition.region;
  const edits: Edit[] = [];
  const unchecked: Obstacle[] = unreadableFiles(project, files);
  for (const sources of programsUsing(project, definition, at.path)) {
    const renamed = rename(sources, { path: definition.path, offset: start, name: at.name });
    if (!renamed.ok) return renamed;
    edits.push(...renamed.edits);
    unchecked.push(...uncompiledFiles(sources));
  }
  const edited = [...new Set(edits.map((it) => it.path))];
  const packages = edited.map((it) => declaredName({ path: it, text: textOf(project, it) ?? "" }));
  const allEdits = distinct(edits);
  const mayMissUse = ({ path: file, text: other }: Obstacle) => {
    if (other === undefined) return true;
    const own = allEdits.filter((it) => it.path === file);
    const canSeeName = own.length > 0 || importsIn(other).some((it) => packages.includes(it));
    const mentions = other.split(/\W+/).filter((word) => word === text.slice(start, end));
    return canSeeName && mentions.length > own.length;
  };
  const obstacle = unchecked.find(mayMissUse) ?? ambiguousFiles(project, edited)[0];
  if (obstacle === undefined) return { ok: true, edits: allEdits };
  return { ok: false, why: `Cannot rename: ${path.basename(obstacle.path)}: ${obstacle.why}.` };
}

/** Converts edits to the protocol's form. With versions, the editor rejects edits to a newer text. */
export function workspaceEditOf(
  project: Project,
  edits: readonly Edit[],
  hasVersions: boolean,
): WorkspaceEdit {
  const documentChanges = [...new Set(edits.map((it) => it.path))].map((file) => {
    const { text = "", raw = "", version = null } = documentOf(project, file) ?? {};
    // Editors strip a byte order mark when they load a file. One that sends the mark also counts it.
    const mark = project.open.has(file) && raw.startsWith("\uFEFF") ? 1 : 0;
    const shifted = (it: Position) =>
      it.line > 0 ? it : { ...it, character: it.character + mark };
    const textEdit = ({ region, text: newText }: Edit): TextEdit => {
      const { start, end } = rangeOf(text, region);
      return { range: { start: shifted(start), end: shifted(end) }, newText };
    };
    const own = edits.filter((it) => it.path === file).map(textEdit);
    return { textDocument: { uri: uriOf(file), version }, edits: own };
  });
  if (hasVersions) return { documentChanges };
  const changes = documentChanges.map((it) => [it.textDocument.uri, it.edits] as const);
  return { changes: Object.fromEntries(changes) };
}

/** A file that prevents a rename if it uses the name. `text` is as much of it as is known. */
type Obstacle = { readonly path: string; readonly why: string; readonly text?: string };

function unreadableFiles({ unreadable }: Project, files: Files): Obstacle[] {
  return [...unreadable].map(([file, reason]) => {
    const obstacle = { path: file, why: `may use this name but cannot be read: ${reason}` };
    const read = files.octets(file);
    if (!read.ok) return obstacle;
    // Names are ASCII, so this finds them in single-byte encodings and in UTF-16.
    const ascii = read.octets.filter((octet) => octet > 0 && octet < 0x80);
    return { ...obstacle, text: new TextDecoder().decode(ascii) };
  });
}

/** Returns the files whose uses may be incomplete because they do not compile. */
function uncompiledFiles(sources: readonly Source[]): readonly Obstacle[] {
  const { typed } = compiled(sources);
  const errors = diagnose(sources).filter((it) => it.severity !== "lint");
  const isBroken = (file: string) => !typed.has(file) || errors.some((it) => it.file === file);
  const why = "may use this name but does not compile. Fix its errors first";
  return sources.filter((it) => isBroken(it.path)).map((it) => ({ ...it, why }));
}

/** Returns the files whose line numbers depend on the editor: Neovim does not end a line at a lone CR. */
function ambiguousFiles(project: Project, files: readonly string[]): readonly Obstacle[] {
  const why = "has a carriage return without a line feed. Save it with LF or CR LF line endings";
  return files
    .filter((file) => /\r(?!\n)/.test(documentOf(project, file)?.raw ?? ""))
    .map((file) => ({ path: file, why }));
}
