import { defineWidget } from "../widget/define.ts";
import { lazy, preload } from "../widget/load.ts";

/**
 * `<orders-here>` lets the reader browse the interleavings of a race between transactions. Its code and data load when
 * the reader first points at it.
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
