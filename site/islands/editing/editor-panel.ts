import type { CodeEditor, Flaw } from "../../editor/open-editor.ts";
import { editingWords } from "../../i18n/editing-words.ts";
import type { Finding, Findings } from "../../workers/editor-messages.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, type Content, element, fill, line } from "../widget/elements.ts";
import { lazy } from "../widget/load.ts";
import { fileTabs, type TabFile } from "./file-tabs.ts";
import { type EditedSources, loadNames, typeAt } from "./name-questions.ts";

const words = editingWords[pageLanguage];

export type PanelOptions<Name extends string> = {
  readonly files: readonly TabFile<Name>[];
  readonly textOf: (name: Name) => string;
  readonly onEdit: (name: Name, text: string) => void;
  readonly sources: EditedSources;
  /** Returns the file that a path in a message refers to. */
  readonly fileOf: (path: string) => Name | undefined;
};

export type EditorPanel<Name extends string> = ReturnType<typeof editorPanel<Name>>;

/** Fills `host`, which needs an id, with tabs, an editor and a list of problems. The first `open` loads the editor. */
export function editorPanel<Name extends string>(host: HTMLElement, options: PanelOptions<Name>) {
  const { files, fileOf, textOf, sources } = options;
  let editor: CodeEditor | undefined;
  const place = element("div", { class: "editor-place", id: `${host.id}-file`, role: "tabpanel" });
  const list = element("div", "flaws");
  const tabs = fileTabs(files, place, (name) => editor?.show(name));
  fill(host, tabs.host, place, element("p", "keys", words.keys), list);
  const named = (name: string) => files.find((file) => file.name === name);
  const pathNamed = (name: string) => named(name)?.path ?? "";
  const goTo = ({ path, region }: Pick<Finding, "path" | "region">): void => {
    const name = fileOf(path);
    if (name === undefined) return;
    tabs.select(name);
    editor?.goTo(name, region);
  };
  const load = lazy(async () => {
    const { openEditor } = await import("../../editor/open-editor.ts");
    host.hidden = false;
    editor = openEditor(place, {
      files: files.map(({ name, path, title }) => ({
        name,
        language: path.endsWith(".json") ? "json" : "bosatsu",
        label: title ?? path,
        text: textOf(name),
      })),
      onChange: (name, text) => {
        const file = named(name);
        if (file !== undefined) options.onEdit(file.name, text);
      },
      typeAt: (name, offset) => typeAt(sources, pathNamed(name), offset),
      words,
    });
    const panel = { sources, pathNamed, nameOf: fileOf, goTo };
    void loadNames(editor, panel, words.names).catch(() => undefined);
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
    /** Reloads files from `textOf`, after the caller has changed them outside the editor. */
    refresh: (names: Iterable<Name>) => {
      for (const name of names) editor?.replace(name, textOf(name));
    },
    showFindings: (findings: Findings) => {
      const flaws = findings.placed.flatMap((it): Flaw[] => {
        const name = fileOf(it.path);
        return name === undefined ? [] : [{ ...it, name }];
      });
      editor?.setFlaws(flaws);
      refill(list, findingList(findings, goTo));
    },
    mark: (name: Name, at: { readonly line: number; readonly column: number }) => {
      tabs.select(name);
      editor?.markPlace(name, at);
    },
    unmark: () => editor?.unmark(),
    focus: () => editor?.focus(),
  };
}

/** Replaces the list of problems. If a problem has the focus, the one that takes its place gets it. */
function refill(list: HTMLElement, content: Content): void {
  const buttons = () => [...list.querySelectorAll("button")];
  const focused = buttons().findIndex((it) => it.matches(":focus"));
  fill(list, content);
  if (focused !== -1) (buttons()[focused] ?? buttons().at(-1))?.focus({ preventScroll: true });
}

function findingList({ placed, printed }: Findings, goTo: (finding: Finding) => void): Content {
  if (placed.length === 0) return line(printed === "" ? words.noFlaws : printed.trim());
  const items = placed.map((finding) => {
    const hint = finding.hint && element("span", "soft", ` ${finding.hint}`);
    const label = [element("code", "", finding.path), ` ${finding.message}`, hint];
    return element(
      "li",
      "",
      button(label, "", () => goTo(finding)),
    );
  });
  return [line(words.flaws(placed.length)), element("ol", { lang: "en" }, items)];
}
