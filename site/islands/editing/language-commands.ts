import type { LanguageCommands } from "../../editor/language-features.ts";
import type { CodeEditor, TextChange } from "../../editor/open-editor.ts";
import type { EditingMessages } from "../../i18n/en/editing.ts";
import { pageLink } from "../../i18n/links.ts";
import { getEntryAnchor, getPackagePath } from "../../views/package-reference.ts";
import type { SourceText, TypeAtOffset } from "../../workers/editor-messages.ts";
import { pageLanguage } from "../widget/define.ts";
import { diffLines } from "./changed-lines.ts";
import type { EditorWorker } from "./editor-worker.ts";

/** An editor's sources, and the worker that analyses them. */
export type EditedSources = {
  readonly worker: EditorWorker;
  /**
   * Returns the source files of each program that can be built from the editor's files, starting with the selected
   * program.
   */
  readonly getPrograms: () => readonly (readonly SourceText[])[];
};

type PanelAccess = {
  readonly sources: EditedSources;
  readonly getPath: (name: string) => string;
  /** Returns the editor's name for the file at a path. */
  readonly getFileName: (path: string) => string | undefined;
  readonly goTo: (target: { readonly path: string; readonly region: TextChange["region"] }) => void;
};

/** Loads completion, renaming and go-to-definition into an open editor. */
export async function loadLanguageFeatures(
  editor: CodeEditor,
  panel: PanelAccess,
  messages: EditingMessages["symbols"],
): Promise<void> {
  const { createLanguageFeatures } = await import("../../editor/language-features.ts");
  editor.extend((name) =>
    createLanguageFeatures(
      createLanguageCommands(panel.getPath(name), editor, panel, messages),
      messages,
    ),
  );
}

/** Returns the type of the name at an offset of a file. */
export async function fetchTypeAt(
  sources: EditedSources,
  path: string,
  offset: number,
): Promise<TypeAtOffset | undefined> {
  const [program] = findProgramsWithFile(sources, path);
  return program && sources.worker.send<"type">({ tag: "type", sources: program, path, offset });
}

/** Returns the programs that include this file. */
function findProgramsWithFile({ getPrograms }: EditedSources, path: string) {
  return getPrograms().filter((sources) => sources.some((item) => item.path === path));
}

/** Creates the editor's commands for one file. Each calls the solver and applies its response. */
function createLanguageCommands(
  path: string,
  { edit }: CodeEditor,
  { sources, goTo, getFileName }: PanelAccess,
  messages: EditingMessages["symbols"],
): LanguageCommands {
  const { worker } = sources;
  const getProgram = (): readonly SourceText[] => findProgramsWithFile(sources, path)[0] ?? [];
  const applyEdits = (edits: readonly (TextChange & { readonly path: string })[]): void => {
    const files = Map.groupBy(edits, (item) => getFileName(item.path) ?? "");
    files.delete("");
    edit(files);
  };
  return {
    complete: (offset) =>
      worker.send<"complete">({ tag: "complete", sources: getProgram(), path, offset }),
    goToDefinition: async (offset) => {
      const request = { tag: "definition", sources: getProgram(), path, offset } as const;
      const definition = await worker.send<"definition">(request);
      if (definition === undefined) return messages.noName;
      if (definition.tag === "source") goTo(definition);
      else showInLibrary(definition);
      return undefined;
    },
    rename: async (offset, name) => {
      const request = { programs: findProgramsWithFile(sources, path), path, offset, name };
      const response = await worker.send<"rename">({ tag: "rename", ...request });
      if (!response.ok) return response.error;
      applyEdits(response.value);
      return undefined;
    },
    format: async () => {
      const source = getProgram().find((item) => item.path === path);
      if (source === undefined) return undefined;
      const text = await worker.send<"format">({ tag: "format", source });
      if (text === undefined) return messages.notParsed;
      applyEdits(diffLines(source.text, text).map((item) => ({ ...item, path })));
      return undefined;
    },
  };
}

/** Opens the library reference in a new tab, because leaving this page would lose the reader's edits. */
function showInLibrary(definition: { readonly package: string; readonly name: string }): void {
  const page = pageLink(pageLanguage, getPackagePath(definition.package));
  open(`${page}#${getEntryAnchor(definition.name)}`, "_blank", "noopener");
}
