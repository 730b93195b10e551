import { defineWidget, queryRequired } from "../widget/define.ts";
import { followControls, listChangedControls } from "../widget/follow-controls.ts";
import { lazy, preload } from "../widget/load.ts";
import { createStateSlot } from "../widget/saved-state.ts";
import { showLoading } from "../widget/show-loading.ts";

/**
 * `<admission-workbench data-plan="…">` contains the controls of the admission demo and the picture of a recorded run.
 * Its code and the solver load when the reader approaches it. While the picture does not show the current inputs, the
 * element has `data-outdated`, and the style sheet shows a notice.
 */
defineWidget("admission-workbench", (host) => {
  const slot = createStateSlot((text) => /^w\d+:/.test(text));
  const earlyListenerController = new AbortController();
  const load = lazy(async () => {
    const { mountWorkbench } = await import("./workbench.ts");
    earlyListenerController.abort();
    // The workbench reads most controls, but keeps the selection and the amounts elsewhere.
    const changed = slot.read() ? [] : listChangedControls(host);
    mountWorkbench(host, slot);
    for (const control of changed) control.dispatchEvent(new Event("input", { bubbles: true }));
    return true;
  });
  const loadThen = async (next?: () => void): Promise<void> => {
    host.dataset["outdated"] = "running";
    if (await showLoading(queryRequired(host, ".said"), load())) next?.();
    else host.dataset["outdated"] = "failed";
  };
  preload(host, load);
  const { signal } = earlyListenerController;
  // Repeat a click that arrives before the workbench has attached its listeners.
  const onClick = ({ target }: Event): void => {
    if (target instanceof HTMLButtonElement) void loadThen(() => target.click());
  };
  const loadForShareLink = (): void => {
    if (slot.read() !== undefined && !signal.aborted) void loadThen();
  };
  followControls(host, () => {
    if (!signal.aborted) void loadThen();
  });
  host.addEventListener("click", onClick, { signal });
  slot.onArrival(({ isTarget }) => {
    // The page scrolls to the workbench, so the keyboard must continue there.
    if (isTarget) queryRequired(host, "button").focus({ preventScroll: true });
    loadForShareLink();
  });
  loadForShareLink();
});
