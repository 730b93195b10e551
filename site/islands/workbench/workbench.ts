import { workbenchWords } from "../../i18n/workbench-words.ts";
import { debounced } from "../editing/debounced.ts";
import type { EditorWorker } from "../editing/editor-worker.ts";
import { keepInAddress, shareLink } from "../editing/share-link.ts";
import { pageLanguage } from "../widget/define.ts";
import { say } from "../widget/elements.ts";
import { failureOf, failureText, messageOf } from "../widget/failure.ts";
import { bindTask } from "../widget/task.ts";
import { decodeFragment, encodeFragment } from "./fragment.ts";
import { editedHandlers, preparedEdits } from "./prepared-edits.ts";
import { runOnce } from "./run.ts";
import type { Shared, Tab } from "./settings.ts";
import { type WorkbenchState, workbenchState } from "./state.ts";
import { editBehind, inputsOf } from "./texts.ts";

const words = workbenchWords[pageLanguage];

/** How often the solver runs before the first press. Browsers optimise code that they have seen run. */
const warmUps = 4;

/** Connects the controls of the admission workbench, then restores the state in the address. */
export function mountWorkbench(host: HTMLElement): void {
  const check = debounced(async () => {
    const findings = panel.isOpen() ? await checkInputs(state, state.helper) : undefined;
    if (findings !== undefined) panel.showFindings(findings);
  });
  const state = workbenchState(host, check);
  const { controls, panel, status, button, edited } = state;
  const reportFailure = (problem: unknown) => say(status, failureText(failureOf(problem), words));
  const onPress = (name: string, work: () => Promise<void>) =>
    button(name).addEventListener("click", () => void work().catch(reportFailure));
  const { run } = bindTask(button("run"), button("cancel"), async (stopped) => {
    const settings = controls.read();
    if (settings === undefined) say(status, controls.explainInvalid());
    else if (await runOnce(state, settings, stopped)) void linkOf(state).then(keepInAddress);
  });
  controls.onBatchChange(() => {
    edited.delete("batch");
    refresh(state, ["batch"]);
    check();
  });
  host.addEventListener("change", () => {
    refresh(state, []);
    check();
  });
  onPress("editor", () => showEditor(state, !panel.isOpen()).then(check));
  onPress("copy", async () => {
    say(status, controls.read() ? await shareLink(await linkOf(state)) : controls.explainInvalid());
  });
  for (const edit of preparedEdits) {
    onPress(edit, async () => {
      edited.set("handlers", editedHandlers((await state.published()).handlers, edit));
      refresh(state, ["handlers"]);
      await showEditor(state, true);
      panel.select("handlers");
      await run();
    });
  }
  onPress("reset", async () => {
    const changed = [...edited.keys()];
    edited.clear();
    panel.unmark();
    refresh(state, changed);
    await run();
  });
  const followLink = async (): Promise<void> => {
    const decoded = await decodeFragment(location.hash.slice(1));
    if (decoded.tag === "none") return;
    if (decoded.tag === "refused") return say(status, words.fragment[decoded.why]);
    await restore(state, decoded.shared);
    host.scrollIntoView({ block: "start" });
    await run();
  };
  const follow = () => followLink().catch(reportFailure);
  addEventListener("hashchange", follow);
  refresh(state, []);
  // A failure of the warm-up happens again in the first run, which reports it.
  void follow().then(() => warmUp(state).catch(() => undefined));
}

/** Starts the solver ahead of time. A press in between waits for one call at most. */
async function warmUp(state: WorkbenchState): Promise<void> {
  const settings = state.controls.read();
  for (let turn = 0; turn < warmUps; turn += 1) await checkInputs(state, state.runner, settings);
}

async function checkInputs(
  state: WorkbenchState,
  worker: EditorWorker,
  settings = state.controls.read(),
) {
  if (settings === undefined) return undefined;
  const { sources, batch } = inputsOf(state.plan, await state.published(), settings, state.edited);
  return worker.ask<"check">({ tag: "check", sources, batch });
}

async function linkOf({ controls, edited, published }: WorkbenchState) {
  const settings = controls.read();
  const texts = new Map(edited);
  const edit = editBehind(texts.get("handlers"), await published());
  if (edit !== undefined) texts.delete("handlers");
  return settings && encodeFragment({ settings, edit, texts });
}

async function restore(state: WorkbenchState, { settings, edit, texts }: Shared): Promise<void> {
  const { controls, edited, published } = state;
  const before = [...edited.keys()];
  controls.write(settings);
  edited.clear();
  for (const [tab, text] of texts) edited.set(tab, text);
  if (edit !== undefined)
    edited.set("handlers", editedHandlers((await published()).handlers, edit));
  refresh(state, ["batch", ...before, ...edited.keys()]);
}

/** Shows the tab of the chosen specification, and the present text of the tabs that have changed. */
function refresh({ panel, controls, edited }: WorkbenchState, changed: readonly Tab[]): void {
  const settings = controls.read();
  controls.showOwnBatch(edited.has("batch"));
  // A half-typed number makes no batch.
  panel.refresh(new Set(changed.filter((tab) => tab !== "batch" || settings !== undefined)));
  if (settings === undefined) return;
  if (settings.parity) panel.swap("policy", "spec");
  else panel.swap("spec", "policy");
}

async function showEditor({ panel, status, button, published }: WorkbenchState, isShown: boolean) {
  try {
    if (isShown) await published().then(panel.open);
    else panel.close();
    button("editor").setAttribute("aria-expanded", String(isShown));
    button("editor").textContent = isShown ? words.closeEditor : words.openEditor;
    // The buttons, the verdict and the editor share this element, and fit on one screen.
    if (isShown) status.parentElement?.scrollIntoView({ block: "start" });
  } catch (problem) {
    say(status, words.editorBroken(messageOf(problem)));
  }
}
