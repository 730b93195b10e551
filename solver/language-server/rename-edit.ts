import path from "node:path";
import type { FileReader } from "@receipts/command-line/context.ts";
import type { Position, TextEdit, WorkspaceEdit } from "vscode-languageserver";
import { compileCached } from "../bosatsu/inspect/inspect-sources.ts";
import { scanImports, scanPackageName } from "../bosatsu/library-selection.ts";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { diagnose, findDefinition, type RenameResult, renameSymbol } from "./language-features.ts";
import { pathToUri, regionToRange } from "./positions.ts";
import { type EditorProject, getDocument, getText, resolveProgram } from "./project.ts";
import { dedupeLocations, findProgramsUsing } from "./references.ts";

type Edit = SourceLocation & { readonly text: string };

/** Returns the edits that rename a symbol in the whole project. Fails if a use could be missed or edited incorrectly. */
export function renameInProject(
  project: EditorProject,
  request: { readonly path: string; readonly offset: number; readonly name: string },
  files: FileReader,
): RenameResult {
  const definition = findDefinition(
    resolveProgram(project, request.path),
    request.path,
    request.offset,
  );
  const text = definition && getText(project, definition.path);
  if (definition === undefined || text === undefined || project.isLibraryCopy(definition.path)) {
    return { ok: false, error: "Only names defined in this project can be renamed." };
  }
  const { start, end } = definition.region;
  const edits: Edit[] = [];
  const possibleBlockers: RenameBlocker[] = findUnreadableFiles(project, files);
  for (const sources of findProgramsUsing(project, definition, request.path)) {
    const renameResult = renameSymbol(sources, {
      path: definition.path,
      offset: start,
      name: request.name,
    });
    if (!renameResult.ok) return renameResult;
    edits.push(...renameResult.value);
    possibleBlockers.push(...findUncompiledFiles(sources));
  }
  const editedPaths = [...new Set(edits.map((it) => it.path))];
  const packages = editedPaths.map((it) =>
    scanPackageName({ path: it, text: getText(project, it) ?? "" }),
  );
  const allEdits = dedupeLocations(edits);
  const mayMissUse = ({ path: file, text: blockerText }: RenameBlocker) => {
    if (blockerText === undefined) return true;
    const fileEdits = allEdits.filter((it) => it.path === file);
    const canSeeName =
      fileEdits.length > 0 || scanImports(blockerText).some((it) => packages.includes(it));
    const mentions = blockerText.split(/\W+/).filter((word) => word === text.slice(start, end));
    return canSeeName && mentions.length > fileEdits.length;
  };
  const blocker = possibleBlockers.find(mayMissUse) ?? findAmbiguousFiles(project, editedPaths)[0];
  if (blocker === undefined) return { ok: true, value: allEdits };
  return { ok: false, error: `Cannot rename: ${path.basename(blocker.path)}: ${blocker.reason}.` };
}

/**
 * Converts edits to a protocol `WorkspaceEdit`. If `hasVersions` is true, it includes document versions, so that the
 * editor rejects edits to a document that has changed since.
 */
export function toWorkspaceEdit(
  project: EditorProject,
  edits: readonly Edit[],
  hasVersions: boolean,
): WorkspaceEdit {
  const documentChanges = [...new Set(edits.map((it) => it.path))].map((file) => {
    const { text = "", raw = "", version = null } = getDocument(project, file) ?? {};
    // Editors strip a byte order mark when they load a file. An editor that does send the mark also counts it in
    // positions.
    const bomLength = project.open.has(file) && raw.startsWith("\uFEFF") ? 1 : 0;
    const shiftForBom = (position: Position) =>
      position.line > 0 ? position : { ...position, character: position.character + bomLength };
    const toTextEdit = ({ region, text: newText }: Edit): TextEdit => {
      const { start, end } = regionToRange(text, region);
      return { range: { start: shiftForBom(start), end: shiftForBom(end) }, newText };
    };
    const fileEdits = edits.filter((it) => it.path === file).map(toTextEdit);
    return { textDocument: { uri: pathToUri(file), version }, edits: fileEdits };
  });
  if (hasVersions) return { documentChanges };
  const changes = documentChanges.map((it) => [it.textDocument.uri, it.edits] as const);
  return { changes: Object.fromEntries(changes) };
}

/** A file that prevents a rename if it uses the name. `text` holds as much of its contents as could be read. */
type RenameBlocker = { readonly path: string; readonly reason: string; readonly text?: string };

function findUnreadableFiles({ unreadable }: EditorProject, files: FileReader): RenameBlocker[] {
  return [...unreadable].map(([file, reason]) => {
    const blocker = { path: file, reason: `may use this name but cannot be read: ${reason}` };
    const read = files.readBytes(file);
    if (!read.ok) return blocker;
    // Names are ASCII, so this finds them in single-byte encodings and in UTF-16.
    const ascii = read.value.filter((byte) => byte > 0 && byte < 0x80);
    return { ...blocker, text: new TextDecoder().decode(ascii) };
  });
}

/** Returns the files that do not compile, in which some uses of the name may not have been found. */
function findUncompiledFiles(sources: readonly Source[]): readonly RenameBlocker[] {
  const { typedFiles } = compileCached(sources);
  const errors = diagnose(sources).filter((it) => it.severity !== "lint");
  const isBroken = (file: string) => !typedFiles.has(file) || errors.some((it) => it.file === file);
  const reason = "may use this name but does not compile. Fix its errors first";
  return sources.filter((it) => isBroken(it.path)).map((it) => ({ ...it, reason }));
}

/**
 * Returns the files that contain a lone carriage return. Their line numbers depend on the editor, because Neovim does
 * not end a line there.
 */
function findAmbiguousFiles(
  project: EditorProject,
  files: readonly string[],
): readonly RenameBlocker[] {
  const reason = "has a carriage return without a line feed. Save it with LF or CR LF line endings";
  return files
    .filter((file) => /\r(?!\n)/.test(getDocument(project, file)?.raw ?? ""))
    .map((file) => ({ path: file, reason }));
}
