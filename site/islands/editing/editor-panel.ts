import type { CodeEditor, EditorDiagnostic } from "../../editor/open-editor.ts";
import { editingMessages } from "../../i18n/en/editing.ts";
import type { CheckDiagnostics, SourceDiagnostic } from "../../workers/editor-messages.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, type Content, element, line, setContent } from "../widget/elements.ts";
import { lazy } from "../widget/load.ts";
import { createFileTabs, type TabFile } from "./file-tabs.ts";
import { type EditedSources, fetchTypeAt, loadLanguageFeatures } from "./language-commands.ts";

const messages = editingMessages[pageLanguage];

export type EditorPanelOptions<Name extends string> = {
  readonly files: readonly TabFile<Name>[];
  readonly getText: (name: Name) => string;
  readonly onEdit: (name: Name, text: string) => void;
  readonly sources: EditedSources;
  /** Returns the file that a path in a message refers to. */
  readonly findFile: (path: string) => Name | undefined;
  /** Shown directly below the editor. */
  readonly verdict?: Content;
};

export type PanelDiagnostics = CheckDiagnostics & {
  /** If false, the diagnostics are only underlined, and the list below the editor is empty. */
  readonly isListed?: boolean;
};

export type EditorPanel<Name extends string> = ReturnType<typeof createEditorPanel<Name>>;

/**
 * Fills `host`, which must have an id, with file tabs, an editor and a list of diagnostics. The editor's code is
 * loaded on the first call to `open`.
 */
export function createEditorPanel<Name extends string>(
  host: HTMLElement,
  options: EditorPanelOptions<Name>,
) {
  const { files, findFile, getText, sources, verdict } = options;
  let editor: CodeEditor | undefined;
  const tabPanel = element("div", {
    class: "editor-place",
    id: `${host.id}-file`,
    role: "tabpanel",
  });
  const list = element("div", "flaws");
  const tabs = createFileTabs(files, tabPanel, (name) => editor?.show(name));
  setContent(host, tabs.host, tabPanel, verdict, element("p", "keys", messages.shortcuts), list);
  const findByName = (name: string) => files.find((file) => file.name === name);
  const getPath = (name: string) => findByName(name)?.path ?? "";
  const goTo = ({ path, region }: Pick<SourceDiagnostic, "path" | "region">): void => {
    const name = findFile(path);
    if (name === undefined) return;
    tabs.select(name);
    editor?.goTo(name, region);
  };
  const locate = ({ path, region }: SourceDiagnostic): string => {
    const name = findFile(path);
    if (name === undefined) return path;
    const lines = getText(name).slice(0, region.start).split("\n");
    return `${path}:${lines.length}:${[...(lines.at(-1) ?? "")].length + 1}`;
  };
  const load = lazy(async () => {
    const { openEditor } = await import("../../editor/open-editor.ts");
    host.hidden = false;
    editor = openEditor(tabPanel, {
      files: files.map(({ name, path, title }) => ({
        name,
        language: path.endsWith(".json") ? "json" : "bosatsu",
        label: title ?? path,
        text: getText(name),
      })),
      onChange: (name, text) => {
        const file = findByName(name);
        if (file !== undefined) options.onEdit(file.name, text);
      },
      getTypeAt: (name, offset) => fetchTypeAt(sources, getPath(name), offset),
      messages,
    });
    const panel = { sources, getPath, getFileName: findFile, goTo };
    void loadLanguageFeatures(editor, panel, messages.symbols).catch(() => undefined);
  });
  return {
    open: async () => {
      await load();
      host.hidden = false;
      tabs.select();
    },
    close: () => {
      host.hidden = true;
    },
    isOpen: () => editor !== undefined && !host.hidden,
    select: tabs.select,
    swap: tabs.swap,
    /** Reloads files from `getText`, after the caller has changed them outside the editor. */
    refresh: (names: Iterable<Name>) => {
      for (const name of names) editor?.replace(name, getText(name));
    },
    showDiagnostics: ({ isListed = true, ...checkResult }: PanelDiagnostics) => {
      const diagnostics = checkResult.located.flatMap((item): EditorDiagnostic[] => {
        const name = findFile(item.path);
        return name === undefined ? [] : [{ ...item, name }];
      });
      editor?.setDiagnostics(diagnostics);
      replaceDiagnosticList(
        list,
        isListed ? createDiagnosticList(checkResult, goTo, locate) : undefined,
      );
    },
    mark: (name: Name, position: { readonly line: number; readonly column: number }) => {
      tabs.select(name);
      editor?.markPosition(name, position);
    },
    unmark: () => editor?.unmark(),
    focus: () => editor?.focus(),
  };
}

/**
 * Replaces the list of diagnostics. If a diagnostic had the focus, the focus moves to the one at the same position in
 * the new list.
 */
function replaceDiagnosticList(list: HTMLElement, content: Content): void {
  const buttons = () => [...list.querySelectorAll("button")];
  const focused = buttons().findIndex((item) => item.matches(":focus"));
  setContent(list, content);
  if (focused !== -1) (buttons()[focused] ?? buttons().at(-1))?.focus({ preventScroll: true });
}

function createDiagnosticList(
  { located, printed }: CheckDiagnostics,
  goTo: (diagnostic: SourceDiagnostic) => void,
  locate: (diagnostic: SourceDiagnostic) => string,
): Content {
  if (located.length === 0) return line(printed === "" ? messages.noProblems : printed.trim());
  const items = located.map((diagnostic) => {
    const hint = diagnostic.hint && element("span", "soft", ` ${diagnostic.hint}`);
    const label = [element("code", "", locate(diagnostic)), ` ${diagnostic.message}`, hint];
    return element(
      "li",
      "",
      button(label, "", () => goTo(diagnostic)),
    );
  });
  return [line(messages.problemCount(located.length)), element("ol", { lang: "en" }, items)];
}
