import type { NameQuestions } from "../../editor/names.ts";
import type { CodeEditor, TextChange } from "../../editor/open-editor.ts";
import type { EditingWords } from "../../i18n/editing-words.ts";
import { pageLink } from "../../i18n/links.ts";
import { anchorOf, packagePath } from "../../views/described-package.ts";
import type { Text, TypeFound } from "../../workers/editor-messages.ts";
import { pageLanguage } from "../widget/define.ts";
import { changedLines } from "./changed-lines.ts";
import type { EditorWorker } from "./editor-worker.ts";

/** An editor's sources, and the worker that analyses them. */
export type EditedSources = {
  readonly helper: EditorWorker;
  /** Returns each program that the sources form, the selected one first. */
  readonly programs: () => readonly (readonly Text[])[];
};

type Panel = {
  readonly sources: EditedSources;
  readonly pathNamed: (name: string) => string;
  /** Returns the editor's name for the file at a path. */
  readonly nameOf: (path: string) => string | undefined;
  readonly goTo: (place: { readonly path: string; readonly region: TextChange["region"] }) => void;
};

/** Loads completion, renaming and go-to-definition into an open editor. */
export async function loadNames(
  editor: CodeEditor,
  panel: Panel,
  words: EditingWords["names"],
): Promise<void> {
  const { namesKnown } = await import("../../editor/names.ts");
  editor.extend((name) =>
    namesKnown(nameQuestions(panel.pathNamed(name), editor, panel, words), words),
  );
}

/** Returns the type of the name at an offset of a file. */
export async function typeAt(
  sources: EditedSources,
  path: string,
  offset: number,
): Promise<TypeFound | undefined> {
  const [program] = programsWith(sources, path);
  return program && sources.helper.ask<"type">({ tag: "type", sources: program, path, offset });
}

/** Returns the programs that have this file. */
function programsWith({ programs }: EditedSources, path: string) {
  return programs().filter((sources) => sources.some((it) => it.path === path));
}

/** Returns the editor's commands for one file. Each calls the solver and applies its answer. */
function nameQuestions(
  path: string,
  { edit }: CodeEditor,
  { sources, goTo, nameOf }: Panel,
  words: EditingWords["names"],
): NameQuestions {
  const { helper } = sources;
  const program = (): readonly Text[] => programsWith(sources, path)[0] ?? [];
  const changed = (edits: readonly (TextChange & { readonly path: string })[]): void => {
    const files = Map.groupBy(edits, (it) => nameOf(it.path) ?? "");
    files.delete("");
    edit(files);
  };
  return {
    complete: (offset) =>
      helper.ask<"complete">({ tag: "complete", sources: program(), path, offset }),
    goToDefinition: async (offset) => {
      const asked = { tag: "definition", sources: program(), path, offset } as const;
      const found = await helper.ask<"definition">(asked);
      if (found === undefined) return words.noName;
      if (found.tag === "here") goTo(found);
      else showInLibrary(found);
      return undefined;
    },
    rename: async (offset, name) => {
      const asked = { programs: programsWith(sources, path), path, offset, name };
      const answer = await helper.ask<"rename">({ tag: "rename", ...asked });
      if (!answer.ok) return answer.why;
      changed(answer.edits);
      return undefined;
    },
    format: async () => {
      const source = program().find((it) => it.path === path);
      if (source === undefined) return undefined;
      const text = await helper.ask<"format">({ tag: "format", source });
      if (text === undefined) return words.notParsed;
      changed(changedLines(source.text, text).map((it) => ({ ...it, path })));
      return undefined;
    },
  };
}

/** Opens the library reference in a new tab, because leaving this page would lose the reader's edits. */
function showInLibrary(found: { readonly package: string; readonly name: string }): void {
  const page = pageLink(pageLanguage, packagePath(found.package));
  open(`${page}#${anchorOf(found.name)}`, "_blank", "noopener");
}
