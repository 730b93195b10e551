import {
  type ClientCapabilities,
  CompletionItemKind,
  type Connection,
  ErrorCodes,
  type Location,
  ResponseError,
} from "vscode-languageserver/node";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { findDefinition, formatSource, getCompletions, getHover } from "./language-features.ts";
import { getLibraryText } from "./library-files.ts";
import { pathToUri, positionToOffset, regionToRange, uriToPath } from "./positions.ts";
import { getText, resolveProgram } from "./project.ts";
import { findReferences } from "./references.ts";
import { renameInProject, toWorkspaceEdit } from "./rename-edit.ts";
import type { EditorWorkspace } from "./workspace.ts";

type PositionParams = {
  readonly textDocument: { readonly uri: string };
  readonly position: { readonly line: number; readonly character: number };
};
type CursorContext = {
  readonly path: string;
  readonly text: string;
  readonly offset: number;
  readonly program: readonly Source[];
};

/** Registers the handlers for hover, definition, references, rename, completion and formatting. */
export function registerRequestHandlers(
  connection: Connection,
  { project, library, files, getFreshPrograms, reloadClosedFiles }: EditorWorkspace,
  capabilities: ClientCapabilities,
): void {
  const load = (uri: string) => {
    const file = uriToPath(uri);
    if (file === undefined) return undefined;
    const [program = []] = getFreshPrograms(() => [resolveProgram(project, file)]);
    const text = getText(project, file);
    return text === undefined ? undefined : { path: file, text, program };
  };
  const resolveCursor = ({ textDocument, position }: PositionParams): CursorContext | undefined => {
    const loaded = load(textDocument.uri);
    return loaded && { ...loaded, offset: positionToOffset(loaded.text, position) };
  };
  const toLspLocation = ({ path: file, region }: SourceLocation): Location => {
    const text = getText(project, file) ?? getLibraryText(file);
    const filePath = getText(project, file) === undefined ? library.writeCopy(file) : file;
    return { uri: pathToUri(filePath), range: regionToRange(text, region) };
  };

  connection.onHover((params) => {
    const cursor = resolveCursor(params);
    const hover = cursor && getHover(cursor.program, cursor.path, cursor.offset);
    if (cursor === undefined || hover === undefined) return null;
    const value = `\`\`\`bosatsu\n${hover.code}\n\`\`\`${hover.text === "" ? "" : `\n\n${hover.text}`}`;
    const isName = hover.region.end > hover.region.start;
    const contents = { kind: "markdown" as const, value };
    return isName ? { contents, range: regionToRange(cursor.text, hover.region) } : { contents };
  });
  connection.onDefinition((params) => {
    const cursor = resolveCursor(params);
    const definition = cursor && findDefinition(cursor.program, cursor.path, cursor.offset);
    return definition === undefined ? null : toLspLocation(definition);
  });
  // Any file may have gained a use, so references and rename reread all files, even with a file watcher.
  connection.onReferences((params) => {
    reloadClosedFiles();
    const cursor = resolveCursor(params);
    const definition = cursor && findDefinition(cursor.program, cursor.path, cursor.offset);
    if (cursor === undefined || definition === undefined) return [];
    const isDefinition = (use: SourceLocation) =>
      use.path === definition.path && use.region.start === definition.region.start;
    return findReferences(project, definition, cursor.path)
      .filter((use) => params.context.includeDeclaration || !isDefinition(use))
      .map(toLspLocation);
  });
  connection.onRenameRequest((params) => {
    reloadClosedFiles();
    const cursor = resolveCursor(params);
    if (cursor === undefined) return null;
    const renamed = renameInProject(project, { ...cursor, name: params.newName }, files);
    if (!renamed.ok) return new ResponseError(ErrorCodes.InvalidRequest, renamed.error);
    const hasVersions = capabilities.workspace?.workspaceEdit?.documentChanges === true;
    return toWorkspaceEdit(project, renamed.value, hasVersions);
  });
  connection.onCompletion((params) => {
    const cursor = resolveCursor(params);
    return cursor === undefined ? [] : buildCompletionItems(cursor);
  });
  connection.onDocumentFormatting(({ textDocument }) => {
    const source = load(textDocument.uri);
    const newText = source && formatSource(source);
    if (source === undefined || newText === undefined || newText === source.text) return [];
    return [{ range: regionToRange(source.text, { start: 0, end: source.text.length }), newText }];
  });
}

const itemKinds = {
  value: CompletionItemKind.Function,
  constructor: CompletionItemKind.Constructor,
  type: CompletionItemKind.Struct,
  local: CompletionItemKind.Variable,
  keyword: CompletionItemKind.Keyword,
} as const;

function buildCompletionItems(cursor: CursorContext) {
  const { replaces, items } = getCompletions(cursor.program, cursor.path, cursor.offset);
  const range = regionToRange(cursor.text, replaces);
  return items.map(({ name, kind, type, from, importEdit: edit }, rank) => {
    const importRange =
      edit && regionToRange(cursor.text, { start: edit.offset, end: edit.offset });
    return {
      label: name,
      kind: itemKinds[kind],
      detail: type,
      labelDetails: from === null ? {} : { description: from },
      sortText: String(rank).padStart(5, "0"),
      textEdit: { range, newText: name },
      additionalTextEdits: edit && importRange ? [{ range: importRange, newText: edit.text }] : [],
    };
  });
}
