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
import { markOutdatedResult, runAdmission } from "./run.ts";
import type { SharedWorkbenchState, WorkbenchTab } from "./settings.ts";
import { createWorkbenchState, type WorkbenchState } from "./state.ts";
import { buildInputs, findPreparedEdit } from "./texts.ts";

const messages = workbenchMessages[pageLanguage];

/** How many times the solver runs in advance, so that the browser's JIT has optimised it before the reader's first run. */
const warmUpRuns = 4;

/** Connects the controls of the admission workbench, then restores the state from the URL. */
export function mountWorkbench(host: HTMLElement): void {
  const check = debounce(async () => {
    const findings = panel.isOpen() ? await checkInputs(state, state.checker) : undefined;
    if (findings !== undefined) panel.showDiagnostics(findings);
  });
  const onEdit = (): void => {
    markOutdatedResult(state);
    check();
  };
  const state = createWorkbenchState(host, onEdit);
  const { controls, panel, status, getButton, editedTexts } = state;
  const reportFailure = (error: unknown) =>
    showStatus(status, formatFailure(toTaskFailure(error), messages));
  const onPress = (name: string, work: () => Promise<void>) =>
    getButton(name).addEventListener("click", () => void work().catch(reportFailure));
  const { run } = bindTask(getButton("run"), getButton("cancel"), async (signal) => {
    const settings = controls.read();
    if (settings === undefined) showStatus(status, controls.explainInvalid());
    else if (await runAdmission(state, settings, signal)) void encodeLink(state).then(saveToUrl);
  });
  controls.onBatchChange(() => {
    editedTexts.delete("batch");
    refresh(state, ["batch"]);
  });
  for (const type of ["input", "change"]) host.addEventListener(type, onEdit);
  host.addEventListener("change", () => refresh(state, []));
  onPress("editor", () => showEditor(state, !panel.isOpen()).then(check));
  onPress("copy", async () => {
    showStatus(
      status,
      controls.read() ? await copyShareLink(await encodeLink(state)) : controls.explainInvalid(),
    );
  });
  for (const edit of preparedEdits) {
    onPress(edit, async () => {
      editedTexts.set(
        "handlers",
        applyPreparedEdit((await state.loadPublishedTexts()).handlers, edit),
      );
      refresh(state, ["handlers"]);
      await showEditor(state, true);
      panel.select("handlers");
      await run();
    });
  }
  onPress("reset", async () => {
    const changedTabs = [...editedTexts.keys()];
    editedTexts.clear();
    panel.unmark();
    refresh(state, changedTabs);
    await run();
  });
  const handleHashChange = () => followLink(state, host, run).catch(reportFailure);
  addEventListener("hashchange", handleHashChange);
  refresh(state, []);
  // Ignore warm-up errors. The same error recurs in the first real run, which reports it.
  void handleHashChange().then(() => warmUp(state).catch(() => undefined));
}

/** Restores and runs the state in the URL, if it has one. */
async function followLink(state: WorkbenchState, host: HTMLElement, run: () => Promise<unknown>) {
  const decoded = await decodeFragment(location.hash.slice(1));
  if (decoded.tag === "none") return;
  if (decoded.tag === "rejected")
    return showStatus(state.status, messages.shareLinkErrors[decoded.error]);
  await restore(state, decoded.shared);
  host.scrollIntoView({ block: "start" });
  await run();
}

/** Warms up the solver. A run that the reader starts in the meantime waits for at most one warm-up call. */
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
    await state.loadPublishedTexts(),
    settings,
    state.editedTexts,
  );
  return worker.send<"check">({ tag: "check", sources, batch });
}

async function encodeLink({ controls, editedTexts, loadPublishedTexts }: WorkbenchState) {
  const settings = controls.read();
  const texts = new Map(editedTexts);
  const edit = findPreparedEdit(texts.get("handlers"), await loadPublishedTexts());
  if (edit !== undefined) texts.delete("handlers");
  return settings && encodeFragment({ settings, edit, texts });
}

async function restore(
  state: WorkbenchState,
  { settings, edit, texts }: SharedWorkbenchState,
): Promise<void> {
  const { controls, editedTexts, loadPublishedTexts } = state;
  const previouslyEdited = [...editedTexts.keys()];
  controls.write(settings);
  editedTexts.clear();
  for (const [tab, text] of texts) editedTexts.set(tab, text);
  if (edit !== undefined)
    editedTexts.set("handlers", applyPreparedEdit((await loadPublishedTexts()).handlers, edit));
  refresh(state, ["batch", ...previouslyEdited, ...editedTexts.keys()]);
}

/** Shows the tab of the selected specification, and reloads the text of the tabs that have changed. */
function refresh(
  { panel, controls, editedTexts }: WorkbenchState,
  changedTabs: readonly WorkbenchTab[],
): void {
  const settings = controls.read();
  controls.showBatchEditedNote(editedTexts.has("batch"));
  // Skip the batch tab while a number field is invalid, because the batch cannot be generated then.
  panel.refresh(new Set(changedTabs.filter((tab) => tab !== "batch" || settings !== undefined)));
  if (settings === undefined) return;
  if (settings.parity) panel.swap("policy", "spec");
  else panel.swap("spec", "policy");
}

async function showEditor(
  { panel, status, getButton, loadPublishedTexts }: WorkbenchState,
  isShown: boolean,
) {
  try {
    if (isShown) await loadPublishedTexts().then(panel.open);
    else panel.close();
    getButton("editor").setAttribute("aria-expanded", String(isShown));
    getButton("editor").textContent = isShown ? messages.closeEditor : messages.openEditor;
    // Scroll to the container of the buttons, the verdict and the editor, which fit on one screen together.
    if (isShown) status.parentElement?.scrollIntoView({ block: "start" });
  } catch (error) {
    showStatus(status, messages.editorLoadFailed(getErrorMessage(error)));
  }
}
