import { defineWidget } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";

/**
 * `<orders-here>` makes the rendered interleavings of a race interactive. Its code and data load when the reader first
 * points at it.
 */
defineWidget("orders-here", (host) => {
  const load = lazy(async () =>
    (await import("./redraw-interleaving.ts")).createInterleavingRenderer(host),
  );
  preload(host, load);
  host.addEventListener("input", ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    load()
      .then((redraw) => redraw(target.type === "radio"))
      .catch(() => undefined);
  });
});
