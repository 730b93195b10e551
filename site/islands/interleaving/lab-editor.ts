import type { SourceText } from "../../workers/editor-messages.ts";
import { debounce } from "../editing/debounce.ts";
import { createEditorPanel } from "../editing/editor-panel.ts";
import type { EditorWorker } from "../editing/editor-worker.ts";
import { element } from "../widget/elements.ts";
import {
  type DemoDrafts,
  fetchDrafts,
  getDraftText,
  type InterleavingDemo,
  isScenario,
} from "./demo.ts";

/** A demo whose files have been fetched, with their editor. */
export type OpenDemo = {
  readonly demo: InterleavingDemo;
  readonly drafts: DemoDrafts;
  readonly host: HTMLElement;
  /** Shows and checks the drafts, after they were changed outside the editor. */
  readonly refresh: () => void;
};

/**
 * Fetches a demo's files, and creates an editor with a tab for each. Edits are stored in the drafts, and checked when
 * the reader stops typing.
 */
export async function openLabEditor(
  demo: InterleavingDemo,
  edited: DemoDrafts["edited"],
  worker: EditorWorker,
  onEdit: () => void,
): Promise<OpenDemo> {
  const drafts = await fetchDrafts(demo, edited);
  const names = [...drafts.published.keys()];
  const host = element("div", { class: "editor-panel", id: "lab" });
  const getTexts = (predicate: (name: string) => boolean): readonly SourceText[] =>
    names.filter(predicate).map((path) => ({ path, text: getDraftText(drafts, path) }));
  const getSources = () => getTexts((name) => !isScenario(name));
  const check = debounce(async () => {
    const [scenario] = getTexts(isScenario);
    if (scenario === undefined) return;
    panel.showDiagnostics(
      await worker.send<"check scenario">({
        tag: "check scenario",
        sources: getSources(),
        scenario,
      }),
    );
  });
  const panel = createEditorPanel<string>(host, {
    files: names.map((name) => ({ name, path: name })),
    getText: (name) => getDraftText(drafts, name),
    onEdit: (name, text) => {
      if (text === drafts.published.get(name)) drafts.edited.delete(name);
      else drafts.edited.set(name, text);
      onEdit();
      check();
    },
    sources: { worker, getPrograms: () => [getSources()] },
    findFile: (path) => names.find((name) => name === path),
  });
  await panel.open();
  check();
  const refresh = (): void => {
    panel.refresh(names);
    check();
  };
  return { demo, drafts, host, refresh };
}
