import { workbenchWords } from "../../i18n/workbench-words.ts";
import { type EditorPanel, editorPanel } from "../editing/editor-panel.ts";
import { type EditorWorker, editorWorker } from "../editing/editor-worker.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { lazy } from "../widget/load.ts";
import { type Controls, controlsIn } from "./controls.ts";
import type { WorkbenchPlan } from "./plan.ts";
import { type Tab, tabs } from "./settings.ts";
import { fetchTexts, inputsOf, type Texts, tabOf, unedited } from "./texts.ts";

export type WorkbenchState = {
  readonly plan: WorkbenchPlan;
  readonly controls: Controls;
  readonly panel: EditorPanel<Tab>;
  readonly status: HTMLElement;
  readonly results: HTMLElement;
  /** The worker that decides batches. Stopping a run ends it. */
  readonly runner: EditorWorker;
  /** The worker that checks what the reader types. */
  readonly helper: EditorWorker;
  readonly edited: Map<Tab, string>;
  readonly published: () => Promise<Texts>;
  readonly button: (name: string) => HTMLButtonElement;
};

/** Creates the state of the workbench in `host`. Calls `onEdit` when the reader types in the editor. */
export function workbenchState(host: HTMLElement, onEdit: () => void): WorkbenchState {
  const plan: WorkbenchPlan = JSON.parse(host.dataset["plan"] ?? "");
  const titles = workbenchWords[pageLanguage].tabs;
  const controls = controlsIn(host);
  const edited = new Map<Tab, string>();
  const helper = editorWorker();
  let texts: Texts | undefined;
  const settings = () => controls.read() ?? { recipe: undefined, parity: false, searchBound: 0 };
  const original = (tab: Tab) => texts && unedited(tab, settings(), texts);
  /** Returns the sources with the chosen specification, then those with the other one. */
  const programs = () =>
    [settings().parity, !settings().parity].flatMap((parity) =>
      texts === undefined ? [] : [inputsOf(plan, texts, { ...settings(), parity }, edited).sources],
    );
  const panel = editorPanel<Tab>(partOf(host, ".editor-panel"), {
    files: tabs.map((name) => ({ name, path: plan.files[name].path, title: titles[name] })),
    textOf: (tab) => edited.get(tab) ?? original(tab) ?? "",
    onEdit: (tab, text) => {
      if (text === original(tab)) edited.delete(tab);
      else edited.set(tab, text);
      controls.showOwnBatch(edited.has("batch"));
      onEdit();
    },
    sources: { helper, programs },
    fileOf: (path) => tabOf(path, plan),
  });
  return {
    plan,
    controls,
    panel,
    status: partOf(host, ".said"),
    results: partOf(host, ".results"),
    runner: editorWorker(),
    helper,
    edited,
    published: lazy(async () => {
      texts = await fetchTexts(plan);
      return texts;
    }),
    button: (name) => partOf(host, `button[data-does="${name}"]`),
  };
}
