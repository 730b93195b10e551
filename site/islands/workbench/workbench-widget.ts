import { defineWidget } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";
import { updateGeneratorFields } from "./generator-fields.ts";

/**
 * `<admission-workbench data-plan="…">` contains the controls of the admission demo. Their code loads when they scroll
 * into view, so that the solver is ready by the time the reader first presses a button.
 */
defineWidget("admission-workbench", (host) => {
  const earlyListenerController = new AbortController();
  const load = lazy(async () => {
    observer.disconnect();
    const { mountWorkbench } = await import("./workbench.ts");
    earlyListenerController.abort();
    mountWorkbench(host);
  });
  const observer = new IntersectionObserver((entries) => {
    if (entries.some(({ isIntersecting }) => isIntersecting)) void load();
  });
  observer.observe(host);
  preload(host, load);
  const { signal } = earlyListenerController;
  for (const type of ["input", "change", "click"]) {
    host.addEventListener(type, (event) => void load().then(() => redispatch(event)), { signal });
  }
  // Enable the generator's fields immediately, so that the next Tab key press reaches them even if the workbench has
  // not loaded yet.
  host.addEventListener("change", () => updateGeneratorFields(host), { signal });
  const loadForShareLink = () => {
    if (/^#w\d+:/.test(location.hash)) void load();
  };
  addEventListener("hashchange", loadForShareLink, { signal });
  loadForShareLink();
});

/** Dispatches an event again if it arrived before the workbench had attached its listeners. */
function redispatch({ type, target }: Event): void {
  if (type !== "click") target?.dispatchEvent(new Event(type, { bubbles: true }));
  else if (target instanceof HTMLButtonElement) target.click();
}
