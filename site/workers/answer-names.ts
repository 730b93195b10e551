import {
  completionsIn,
  definitionIn,
  formatted,
  libraryNameAt,
  type Renaming,
  rename,
} from "yichus/editor.ts";
import type { Definition, EditorProtocol, NameCall, Renamed } from "./editor-messages.ts";

/** Answers what an editor asks about names, as `yichus lsp` does. */
export function answerNames(call: NameCall): EditorProtocol["answers"][NameCall["tag"]] {
  switch (call.tag) {
    case "definition":
      return defined(call);
    case "complete":
      return completionsIn(call.sources, call.path, call.offset);
    case "rename":
      return renamed(call);
    case "format":
      return formatted(call.source);
  }
}

function defined({
  sources,
  path,
  offset,
}: Extract<NameCall, { tag: "definition" }>): Definition | undefined {
  const place = definitionIn(sources, path, offset);
  if (place === undefined) return undefined;
  const library = libraryNameAt(place);
  return library === undefined ? { tag: "here", ...place } : { tag: "library", ...library };
}

/** Renames in all programs. Edits a file once even if programs share it. */
function renamed({ programs, ...asked }: Extract<NameCall, { tag: "rename" }>): Renamed {
  const edits = new Map<string, Extract<Renaming, { ok: true }>["edits"][number]>();
  for (const sources of programs) {
    const one = rename(sources, asked);
    if (!one.ok) return one;
    for (const edit of one.edits) edits.set(`${edit.region.start} ${edit.path}`, edit);
  }
  return { ok: true, edits: [...edits.values()] };
}
