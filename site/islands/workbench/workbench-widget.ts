import { defineWidget, queryRequired } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";

/**
 * `<admission-workbench data-plan="…">` contains the controls of the admission demo and the picture of a recorded run.
 * Its code and the solver load when the reader approaches it. While the picture does not show the current inputs, the
 * element has `data-outdated`, and the style sheet shows a notice.
 */
defineWidget("admission-workbench", (host) => {
  const earlyListenerController = new AbortController();
  const load = lazy(async () => {
    const { mountWorkbench } = await import("./workbench.ts");
    earlyListenerController.abort();
    mountWorkbench(host);
  });
  const loadThen = (next?: () => void): void => {
    host.dataset["outdated"] = "running";
    load().then(next, () => {
      host.dataset["outdated"] = "failed";
    });
  };
  preload(host, load);
  const { signal } = earlyListenerController;
  // Repeat the events that arrive before the workbench has attached its listeners.
  const onInput = ({ target }: Event): void =>
    loadThen(() => target?.dispatchEvent(new Event("input", { bubbles: true })));
  const onClick = ({ target }: Event): void => {
    if (target instanceof HTMLButtonElement) loadThen(() => target.click());
  };
  const loadForShareLink = (): void => {
    if (/^#w\d+:/.test(location.hash)) loadThen();
  };
  host.addEventListener("input", onInput, { signal });
  host.addEventListener("click", onClick, { signal });
  addEventListener("hashchange", loadForShareLink, { signal });
  loadForShareLink();
  // A second click on a share link in the text does not change the address.
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="#w1:"]')) {
    link.addEventListener("click", () => {
      if (link.hash === location.hash) dispatchEvent(new HashChangeEvent("hashchange"));
    });
  }
  // A link in the text presses the button of its preset: `data-preset="parity"`.
  for (const link of document.querySelectorAll<HTMLElement>("a[data-preset]")) {
    const button = queryRequired(host, `button[data-does="${link.dataset["preset"]}"]`);
    link.addEventListener("click", () => button.click());
  }
});
