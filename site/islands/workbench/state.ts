import type { ModelDrift } from "@receipts/formats/solver/admission.ts";
import { workbenchMessages } from "../../i18n/en/workbench.ts";
import type { AdmissionView } from "../../workers/admission-view.ts";
import {
  createEditorPanel,
  type EditorPanel,
  type PanelDiagnostics,
} from "../editing/editor-panel.ts";
import { createEditorWorker, type EditorWorker } from "../editing/editor-worker.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { lazy } from "../widget/load.ts";
import type { StateSlot } from "../widget/saved-state.ts";
import { bindControls, type WorkbenchControls } from "./controls.ts";
import type { WorkbenchPlan } from "./plan.ts";
import { type WorkbenchTab, workbenchTabs } from "./settings.ts";
import {
  buildInputs,
  fetchTexts,
  findPreparedEdit,
  findTabForPath,
  getOriginalText,
  type TabTexts,
} from "./texts.ts";
import { createEditorVerdict } from "./verdict.ts";

export type WorkbenchState = {
  readonly host: HTMLElement;
  readonly slot: StateSlot;
  readonly plan: WorkbenchPlan;
  readonly controls: WorkbenchControls;
  readonly panel: EditorPanel<WorkbenchTab>;
  readonly status: HTMLElement;
  readonly results: HTMLElement;
  /** The worker that runs batch admission. Stopping a run terminates it. */
  readonly runner: EditorWorker;
  readonly editedTexts: Map<WorkbenchTab, string>;
  /** The result that the picture shows, with the text of its batch. Undefined while it shows the recorded run. */
  shown: { readonly view: AdmissionView; readonly batch: string } | undefined;
  /** The diagnostics of the last run, for an editor that opens later. */
  diagnostics: PanelDiagnostics | undefined;
  /** The id of the operation that the reader selected, if any. */
  chosenId: string | undefined;
  /** Returns a tab's current text. The published texts must have loaded. */
  readonly getText: (tab: WorkbenchTab) => string;
  readonly setText: (tab: WorkbenchTab, text: string) => void;
  /** Returns whether the handlers are those of a preset. */
  readonly hasPreparedEdit: () => boolean;
  /** Returns the handler line at which the shown result found model drift. */
  readonly findDriftLine: () => DriftLine | undefined;
  readonly loadPublishedTexts: () => Promise<TabTexts>;
  readonly getButton: (name: string) => HTMLButtonElement;
};

type DriftLine = {
  readonly tab: WorkbenchTab;
  readonly position: NonNullable<ModelDrift["position"]>;
};

/** Creates the state of the workbench in `host`. Calls `onEdit` when the reader types in the editor. */
export function createWorkbenchState(
  host: HTMLElement,
  slot: StateSlot,
  onEdit: () => void,
): WorkbenchState {
  const plan: WorkbenchPlan = JSON.parse(host.dataset["plan"] ?? "");
  const titles = workbenchMessages[pageLanguage].tabs;
  const controls = bindControls(host);
  const editedTexts = new Map<WorkbenchTab, string>();
  let texts: TabTexts | undefined;
  const readSettings = () =>
    controls.read() ?? { generatorParams: undefined, parity: false, searchBound: 0 };
  const getUneditedText = (tab: WorkbenchTab) =>
    texts && getOriginalText(tab, readSettings(), texts);
  const getText = (tab: WorkbenchTab) => editedTexts.get(tab) ?? getUneditedText(tab) ?? "";
  const setText = (tab: WorkbenchTab, text: string): void => {
    if (text === getUneditedText(tab)) editedTexts.delete(tab);
    else editedTexts.set(tab, text);
  };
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
    getText,
    onEdit: (tab, text) => {
      setText(tab, text);
      controls.showBatchSource(editedTexts.has("batch"));
      onEdit();
    },
    // The editor has its own worker, so that a long run does not delay completion.
    sources: { worker: createEditorWorker(), getPrograms },
    findFile: (path) => findTabForPath(path, plan),
    verdict: createEditorVerdict(),
  });
  const state: WorkbenchState = {
    host,
    slot,
    plan,
    controls,
    panel,
    status: queryRequired(host, ".said"),
    results: queryRequired(host, ".results"),
    runner: createEditorWorker(),
    editedTexts,
    shown: undefined,
    diagnostics: undefined,
    chosenId: undefined,
    getText,
    setText,
    hasPreparedEdit: () =>
      texts !== undefined && findPreparedEdit(editedTexts.get("handlers"), texts) !== undefined,
    findDriftLine: () => {
      const position = state.shown?.view.admission.replay.drift?.position ?? undefined;
      const tab = position && findTabForPath(position.path, plan);
      return position && tab && { tab, position };
    },
    loadPublishedTexts: lazy(async () => {
      texts = await fetchTexts(plan);
      return texts;
    }),
    getButton: (name) => queryRequired(host, `button[data-does="${name}"]`),
  };
  return state;
}
