import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { createEditorPanel, type EditorPanel } from "../editing/editor-panel.ts";
import { createEditorWorker, type EditorWorker } from "../editing/editor-worker.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { lazy } from "../widget/load.ts";
import { bindControls, type WorkbenchControls } from "./controls.ts";
import type { WorkbenchPlan } from "./plan.ts";
import { type WorkbenchTab, workbenchTabs } from "./settings.ts";
import {
  buildInputs,
  fetchTexts,
  findTabForPath,
  getOriginalText,
  type TabTexts,
} from "./texts.ts";

export type WorkbenchState = {
  readonly plan: WorkbenchPlan;
  readonly controls: WorkbenchControls;
  readonly panel: EditorPanel<WorkbenchTab>;
  readonly status: HTMLElement;
  readonly results: HTMLElement;
  /** The worker that runs batch admission. Stopping a run terminates it. */
  readonly runner: EditorWorker;
  /** The worker that checks what the reader types. */
  readonly checker: EditorWorker;
  readonly editedTexts: Map<WorkbenchTab, string>;
  /** A snapshot of the settings and edits with which the last run started. */
  readonly lastRun: { inputs: string };
  readonly loadPublishedTexts: () => Promise<TabTexts>;
  readonly getButton: (name: string) => HTMLButtonElement;
};

/** Creates the state of the workbench in `host`. Calls `onEdit` when the reader types in the editor. */
export function createWorkbenchState(host: HTMLElement, onEdit: () => void): WorkbenchState {
  const plan: WorkbenchPlan = JSON.parse(host.dataset["plan"] ?? "");
  const titles = workbenchMessages[pageLanguage].tabs;
  const controls = bindControls(host);
  const editedTexts = new Map<WorkbenchTab, string>();
  const checker = createEditorWorker();
  let texts: TabTexts | undefined;
  const readSettings = () =>
    controls.read() ?? { generatorParams: undefined, parity: false, searchBound: 0 };
  const getUneditedText = (tab: WorkbenchTab) =>
    texts && getOriginalText(tab, readSettings(), texts);
  /**
   * Returns the source files of two programs: first the one with the selected specification, then the one with the
   * other specification.
   */
  const getPrograms = () =>
    [readSettings().parity, !readSettings().parity].flatMap((parity) =>
      texts === undefined
        ? []
        : [buildInputs(plan, texts, { ...readSettings(), parity }, editedTexts).sources],
    );
  const panel = createEditorPanel<WorkbenchTab>(queryRequired(host, ".editor-panel"), {
    files: workbenchTabs.map((name) => ({
      name,
      path: plan.files[name].path,
      title: titles[name],
    })),
    getText: (tab) => editedTexts.get(tab) ?? getUneditedText(tab) ?? "",
    onEdit: (tab, text) => {
      if (text === getUneditedText(tab)) editedTexts.delete(tab);
      else editedTexts.set(tab, text);
      controls.showBatchEditedNote(editedTexts.has("batch"));
      onEdit();
    },
    sources: { worker: checker, getPrograms },
    findFile: (path) => findTabForPath(path, plan),
  });
  return {
    plan,
    controls,
    panel,
    status: queryRequired(host, ".said"),
    results: queryRequired(host, ".results"),
    runner: createEditorWorker(),
    checker,
    editedTexts,
    lastRun: { inputs: "" },
    loadPublishedTexts: lazy(async () => {
      texts = await fetchTexts(plan);
      return texts;
    }),
    getButton: (name) => queryRequired(host, `button[data-does="${name}"]`),
  };
}
