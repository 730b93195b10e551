import {
  CompletionItemKind,
  type Connection,
  ErrorCodes,
  type Location,
  ResponseError,
  type TextEdit,
} from "vscode-languageserver/node";
import { compiled } from "../bosatsu/inspect/inspect-sources.ts";
import { definitionAt, usesOf } from "../bosatsu/inspect/uses.ts";
import type { Place, Source } from "../bosatsu/tree/source.ts";
import { completionsIn, definitionIn, formatted, hoverAt, rename } from "./answers.ts";
import { type Library, libraryText } from "./library-files.ts";
import { offsetAt, pathOf, rangeOf, uriOf } from "./places.ts";
import { type Project, programAround, programOf, textOf } from "./project.ts";

type At = {
  readonly textDocument: { readonly uri: string };
  readonly position: { readonly line: number; readonly character: number };
};
type Asked = { readonly path: string; readonly text: string; readonly offset: number };

/** Registers the handlers for hover, definition, references, rename, completion and formatting. */
export function answerQuestions(connection: Connection, project: Project, library: Library): void {
  const asked = ({ textDocument, position }: At): Asked | undefined => {
    const file = pathOf(textDocument.uri);
    const text = file === undefined ? undefined : textOf(project, file);
    if (file === undefined || text === undefined) return undefined;
    return { path: file, text, offset: offsetAt(text, position) };
  };
  const locationOf = ({ path: file, region }: Place): Location => {
    const text = textOf(project, file) ?? libraryText(file);
    const where = textOf(project, file) === undefined ? library.fileOf(file) : file;
    return { uri: uriOf(where), range: rangeOf(text, region) };
  };

  connection.onHover((params) => {
    const at = asked(params);
    const found = at && hoverAt(programOf(project, at.path), at.path, at.offset);
    if (at === undefined || found === undefined) return null;
    const value = `\`\`\`bosatsu\n${found.code}\n\`\`\`${found.text === "" ? "" : `\n\n${found.text}`}`;
    const isName = found.region.end > found.region.start;
    const contents = { kind: "markdown" as const, value };
    return isName ? { contents, range: rangeOf(at.text, found.region) } : { contents };
  });
  connection.onDefinition((params) => {
    const at = asked(params);
    const place = at && definitionIn(programOf(project, at.path), at.path, at.offset);
    return place === undefined ? null : locationOf(place);
  });
  connection.onReferences((params) => {
    const at = asked(params);
    if (at === undefined) return [];
    const compilation = compiled(programWithUses(project, at));
    const place = definitionAt(compilation, at.path, at.offset);
    if (place === undefined) return [];
    const isDefinition = (use: Place) =>
      use.path === place.path && use.region.start === place.region.start;
    return usesOf(compilation, place)
      .filter((use) => params.context.includeDeclaration || !isDefinition(use))
      .map(locationOf);
  });
  connection.onRenameRequest((params) => {
    const at = asked(params);
    if (at === undefined) return null;
    const renamed = rename(programWithUses(project, at), { ...at, name: params.newName });
    if (!renamed.ok) return new ResponseError(ErrorCodes.InvalidRequest, renamed.why);
    const changes: Record<string, TextEdit[]> = {};
    for (const { path: file, region, text: newText } of renamed.edits) {
      const edits = changes[uriOf(file)] ?? [];
      changes[uriOf(file)] = edits;
      edits.push({ range: rangeOf(textOf(project, file) ?? "", region), newText });
    }
    return { changes };
  });
  connection.onCompletion((params) => {
    const at = asked(params);
    return at === undefined ? [] : completions(project, at);
  });
  connection.onDocumentFormatting(({ textDocument }) => {
    const file = pathOf(textDocument.uri);
    const text = file === undefined ? undefined : textOf(project, file);
    const newText = text === undefined ? undefined : formatted({ path: file ?? "", text });
    if (text === undefined || newText === undefined || newText === text) return [];
    return [{ range: rangeOf(text, { start: 0, end: text.length }), newText }];
  });
}

/** Returns the program of the file that defines a name, with every file that may use it. */
function programWithUses(project: Project, { path: file, offset }: Asked): readonly Source[] {
  const place = definitionIn(programOf(project, file), file, offset);
  const around = programAround(project, place?.path ?? file);
  return around.some((it) => it.path === file) ? around : programOf(project, file);
}

const itemKinds = {
  value: CompletionItemKind.Function,
  constructor: CompletionItemKind.Constructor,
  type: CompletionItemKind.Struct,
  local: CompletionItemKind.Variable,
  keyword: CompletionItemKind.Keyword,
} as const;

function completions(project: Project, at: Asked) {
  const { replaces, items } = completionsIn(programOf(project, at.path), at.path, at.offset);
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
