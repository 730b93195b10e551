import {
  findDefinition,
  findLibraryName,
  formatSource,
  getCompletions,
  type RenameResult,
  renameSymbol,
} from "yichus/editor.ts";
import type {
  DefinitionLocation,
  EditorProtocol,
  LanguageCall,
  RenameResponse,
} from "./editor-messages.ts";

/** Handles an editor's definition, completion, rename and format requests, as `yichus lsp` does. */
export function handleLanguageRequest(
  call: LanguageCall,
): EditorProtocol["responses"][LanguageCall["tag"]] {
  switch (call.tag) {
    case "definition":
      return locateDefinition(call);
    case "complete":
      return getCompletions(call.sources, call.path, call.offset);
    case "rename":
      return renameInPrograms(call);
    case "format":
      return formatSource(call.source);
  }
}

function locateDefinition({
  sources,
  path,
  offset,
}: Extract<LanguageCall, { tag: "definition" }>): DefinitionLocation | undefined {
  const location = findDefinition(sources, path, offset);
  if (location === undefined) return undefined;
  const library = findLibraryName(location);
  return library === undefined ? { tag: "source", ...location } : { tag: "library", ...library };
}

/** Renames a symbol in all programs. A file that several programs share is edited only once. */
function renameInPrograms({
  programs,
  ...request
}: Extract<LanguageCall, { tag: "rename" }>): RenameResponse {
  const edits = new Map<string, Extract<RenameResult, { ok: true }>["value"][number]>();
  for (const sources of programs) {
    const result = renameSymbol(sources, request);
    if (!result.ok) return result;
    for (const edit of result.value) edits.set(`${edit.region.start} ${edit.path}`, edit);
  }
  return { ok: true, value: [...edits.values()] };
}
