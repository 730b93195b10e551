import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { debounce } from "../editing/debounce.ts";
import type { EditorWorker } from "../editing/editor-worker.ts";
import { copyShareLink, saveToUrl } from "../editing/share-link.ts";
import { pageLanguage } from "../widget/define.ts";
import { showStatus } from "../widget/elements.ts";
import { formatFailure, toTaskFailure } from "../widget/failure.ts";
import { bindTask } from "../widget/task.ts";
import { decodeFragment, encodeFragment } from "./fragment.ts";
import { applyPreparedEdit, preparedEdits } from "./prepared-edits.ts";
import { runAdmission } from "./run.ts";
import type { SharedWorkbenchState, WorkbenchTab } from "./settings.ts";
import { createWorkbenchState, type WorkbenchState } from "./state.ts";
import { buildInputs, findPreparedEdit } from "./texts.ts";

const messages = workbenchMessages[pageLanguage];

/** How often the solver runs before the first press. Browsers optimise code that they have seen run. */
const warmUpRuns = 4;

/** Connects the controls of the admission workbench, then restores the state from the URL. */
export function mountWorkbench(host: HTMLElement): void {
  const check = debounce(async () => {
    const findings = panel.isOpen() ? await checkInputs(state, state.checker) : undefined;
    if (findings !== undefined) panel.showFindings(findings);
  });
  const state = createWorkbenchState(host, check);
  const { controls, panel, status, button, edited } = state;
  const reportFailure = (error: unknown) =>
    showStatus(status, formatFailure(toTaskFailure(error), messages));
  const onPress = (name: string, work: () => Promise<void>) =>
    button(name).addEventListener("click", () => void work().catch(reportFailure));
  const { run } = bindTask(button("run"), button("cancel"), async (signal) => {
    const settings = controls.read();
    if (settings === undefined) showStatus(status, controls.explainInvalid());
    else if (await runAdmission(state, settings, signal)) void encodeLink(state).then(saveToUrl);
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
    showStatus(
      status,
      controls.read() ? await copyShareLink(await encodeLink(state)) : controls.explainInvalid(),
    );
  });
  for (const edit of preparedEdits) {
    onPress(edit, async () => {
      edited.set("handlers", applyPreparedEdit((await state.published()).handlers, edit));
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
    if (decoded.tag === "refused") return showStatus(status, messages.fragment[decoded.error]);
    await restore(state, decoded.shared);
    host.scrollIntoView({ block: "start" });
    await run();
  };
  const handleHashChange = () => followLink().catch(reportFailure);
  addEventListener("hashchange", handleHashChange);
  refresh(state, []);
  // A failure of the warm-up happens again in the first run, which reports it.
  void handleHashChange().then(() => warmUp(state).catch(() => undefined));
}

/** Starts the solver ahead of time. A press in between waits for one call at most. */
async function warmUp(state: WorkbenchState): Promise<void> {
  const settings = state.controls.read();
  for (let round = 0; round < warmUpRuns; round += 1)
    await checkInputs(state, state.runner, settings);
}

async function checkInputs(
  state: WorkbenchState,
  worker: EditorWorker,
  settings = state.controls.read(),
) {
  if (settings === undefined) return undefined;
  const { sources, batch } = buildInputs(
    state.plan,
    await state.published(),
    settings,
    state.edited,
  );
  return worker.ask<"check">({ tag: "check", sources, batch });
}

async function encodeLink({ controls, edited, published }: WorkbenchState) {
  const settings = controls.read();
  const texts = new Map(edited);
  const edit = findPreparedEdit(texts.get("handlers"), await published());
  if (edit !== undefined) texts.delete("handlers");
  return settings && encodeFragment({ settings, edit, texts });
}

async function restore(
  state: WorkbenchState,
  { settings, edit, texts }: SharedWorkbenchState,
): Promise<void> {
  const { controls, edited, published } = state;
  const previouslyEdited = [...edited.keys()];
  controls.write(settings);
  edited.clear();
  for (const [tab, text] of texts) edited.set(tab, text);
  if (edit !== undefined)
    edited.set("handlers", applyPreparedEdit((await published()).handlers, edit));
  refresh(state, ["batch", ...previouslyEdited, ...edited.keys()]);
}

/** Shows the tab of the selected specification, and reloads the text of the tabs that have changed. */
function refresh(
  { panel, controls, edited }: WorkbenchState,
  changed: readonly WorkbenchTab[],
): void {
  const settings = controls.read();
  controls.showOwnBatch(edited.has("batch"));
  // A batch cannot be generated while a number is incomplete.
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
    button("editor").textContent = isShown ? messages.closeEditor : messages.openEditor;
    // The buttons, the verdict and the editor share this element, and fit on one screen.
    if (isShown) status.parentElement?.scrollIntoView({ block: "start" });
  } catch (error) {
    showStatus(status, messages.editorBroken(getErrorMessage(error)));
  }
}
