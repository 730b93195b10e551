import {
  type ClientCapabilities,
  CompletionItemKind,
  type Connection,
  ErrorCodes,
  type Location,
  ResponseError,
} from "vscode-languageserver/node";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { completionsIn, definitionIn, formatted, hoverAt } from "./answers.ts";
import { libraryText } from "./library-files.ts";
import { offsetAt, pathOf, rangeOf, uriOf } from "./places.ts";
import { programOf, textOf } from "./project.ts";
import { renameInProject, workspaceEditOf } from "./rename-edit.ts";
import { referencesTo } from "./uses.ts";
import type { Workspace } from "./workspace.ts";

type At = {
  readonly textDocument: { readonly uri: string };
  readonly position: { readonly line: number; readonly character: number };
};
type Asked = {
  readonly path: string;
  readonly text: string;
  readonly offset: number;
  readonly program: readonly Source[];
};

/** Registers the handlers for hover, definition, references, rename, completion and formatting. */
export function answerQuestions(
  connection: Connection,
  { project, library, files, current, reread }: Workspace,
  capabilities: ClientCapabilities,
): void {
  const load = (uri: string) => {
    const file = pathOf(uri);
    if (file === undefined) return undefined;
    const [program = []] = current(() => [programOf(project, file)]);
    const text = textOf(project, file);
    return text === undefined ? undefined : { path: file, text, program };
  };
  const asked = ({ textDocument, position }: At): Asked | undefined => {
    const loaded = load(textDocument.uri);
    return loaded && { ...loaded, offset: offsetAt(loaded.text, position) };
  };
  const locationOf = ({ path: file, region }: SourceLocation): Location => {
    const text = textOf(project, file) ?? libraryText(file);
    const where = textOf(project, file) === undefined ? library.fileOf(file) : file;
    return { uri: uriOf(where), range: rangeOf(text, region) };
  };

  connection.onHover((params) => {
    const at = asked(params);
    const found = at && hoverAt(at.program, at.path, at.offset);
    if (at === undefined || found === undefined) return null;
    const value = `\`\`\`bosatsu\n${found.code}\n\`\`\`${found.text === "" ? "" : `\n\n${found.text}`}`;
    const isName = found.region.end > found.region.start;
    const contents = { kind: "markdown" as const, value };
    return isName ? { contents, range: rangeOf(at.text, found.region) } : { contents };
  });
  connection.onDefinition((params) => {
    const at = asked(params);
    const place = at && definitionIn(at.program, at.path, at.offset);
    return place === undefined ? null : locationOf(place);
  });
  // Any file may have gained a use, so references and rename reread them all, even with a watcher.
  connection.onReferences((params) => {
    reread();
    const at = asked(params);
    const place = at && definitionIn(at.program, at.path, at.offset);
    if (at === undefined || place === undefined) return [];
    const isDefinition = (use: SourceLocation) =>
      use.path === place.path && use.region.start === place.region.start;
    return referencesTo(project, place, at.path)
      .filter((use) => params.context.includeDeclaration || !isDefinition(use))
      .map(locationOf);
  });
  connection.onRenameRequest((params) => {
    reread();
    const at = asked(params);
    if (at === undefined) return null;
    const renamed = renameInProject(project, { ...at, name: params.newName }, files);
    if (!renamed.ok) return new ResponseError(ErrorCodes.InvalidRequest, renamed.why);
    const hasVersions = capabilities.workspace?.workspaceEdit?.documentChanges === true;
    return workspaceEditOf(project, renamed.edits, hasVersions);
  });
  connection.onCompletion((params) => {
    const at = asked(params);
    return at === undefined ? [] : completions(at);
  });
  connection.onDocumentFormatting(({ textDocument }) => {
    const source = load(textDocument.uri);
    const newText = source && formatted(source);
    if (source === undefined || newText === undefined || newText === source.text) return [];
    return [{ range: rangeOf(source.text, { start: 0, end: source.text.length }), newText }];
  });
}

const itemKinds = {
  value: CompletionItemKind.Function,
  constructor: CompletionItemKind.Constructor,
  type: CompletionItemKind.Struct,
  local: CompletionItemKind.Variable,
  keyword: CompletionItemKind.Keyword,
} as const;

function completions(at: Asked) {
  const { replaces, items } = completionsIn(at.program, at.path, at.offset);
  const range = rangeOf(at.text, replaces);
  return items.map(({ name, kind, type, from, importing: edit }, order) => {
    const place = edit && rangeOf(at.text, { start: edit.at, end: edit.at });
    return {
      label: name,
      kind: itemKinds[kind],
      detail: type,
      labelDetails: from === null ? {} : { description: from },
      sortText: String(order).padStart(5, "0"),
      textEdit: { range, newText: name },
      additionalTextEdits: edit && place ? [{ range: place, newText: edit.text }] : [],
    };
  });
}
