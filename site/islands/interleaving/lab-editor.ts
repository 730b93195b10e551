import type { Text } from "../../workers/editor-messages.ts";
import { debounced } from "../editing/debounced.ts";
import { type EditorPanel, editorPanel } from "../editing/editor-panel.ts";
import type { EditorWorker } from "../editing/editor-worker.ts";
import { element } from "../widget/elements.ts";
import { type Drafts, isScenario, textOf } from "./demo.ts";

/**
 * Creates an editor of a demo's files, with a tab for each. What is typed is kept in the drafts, and checked
 * when the reader pauses.
 */
export function labEditor(
  drafts: Drafts,
  helper: EditorWorker,
): { readonly host: HTMLElement; readonly panel: EditorPanel<string> } {
  const names = [...drafts.deployed.keys()];
  const host = element("div", { class: "editor-panel", id: "lab" });
  const texts = (wanted: (name: string) => boolean): readonly Text[] =>
    names.filter(wanted).map((path) => ({ path, text: textOf(drafts, path) }));
  const sources = () => texts((name) => !isScenario(name));
  const check = debounced(async () => {
    const [scenario] = texts(isScenario);
    if (scenario === undefined) return;
    panel.showFindings(
      await helper.ask<"check scenario">({ tag: "check scenario", sources: sources(), scenario }),
    );
  });
  const panel = editorPanel<string>(host, {
    files: names.map((name) => ({ name, path: name })),
    textOf: (name) => textOf(drafts, name),
    onEdit: (name, text) => {
      if (text === drafts.deployed.get(name)) drafts.edited.delete(name);
      else drafts.edited.set(name, text);
      check();
    },
    sources: { helper, programs: () => [sources()] },
    fileOf: (path) => names.find((name) => name === path),
  });
  check();
  return { host, panel };
}
