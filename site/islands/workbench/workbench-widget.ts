import { defineWidget } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";
import { updateRecipeFields } from "./recipe-fields.ts";

/**
 * `<admission-workbench data-plan="…">` holds the controls of the admission demo. Their code loads when they
 * scroll into view, so that the solver has started by the first press.
 */
defineWidget("admission-workbench", (host) => {
  const untilLoaded = new AbortController();
  const load = lazy(async () => {
    observer.disconnect();
    const { mountWorkbench } = await import("./workbench.ts");
    untilLoaded.abort();
    mountWorkbench(host);
  });
  const observer = new IntersectionObserver((entries) => {
    if (entries.some(({ isIntersecting }) => isIntersecting)) void load();
  });
  observer.observe(host);
  preload(host, load);
  const { signal } = untilLoaded;
  for (const type of ["input", "change", "click"]) {
    host.addEventListener(type, (event) => void load().then(() => redispatch(event)), { signal });
  }
  // The next Tab must reach the fields even if the workbench has not loaded yet.
  host.addEventListener("change", () => updateRecipeFields(host), { signal });
  if (/^#w\d+:/.test(location.hash)) void load();
});

/** Sends an event again that arrived before the workbench was listening. */
function redispatch({ type, target }: Event): void {
  if (type !== "click") target?.dispatchEvent(new Event(type, { bubbles: true }));
  else if (target instanceof HTMLButtonElement) target.click();
}
