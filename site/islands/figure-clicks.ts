import { showLoading } from "./widget/show-loading.ts";

/**
 * Shows the line of output behind a figure (a number with a dotted underline) when the reader clicks it. Follows the
 * figure's link if no line has the value.
 */
document.addEventListener("click", async (event) => {
  const target = event.target instanceof Element ? event.target : undefined;
  const figure = target?.closest<HTMLAnchorElement>("a.receipts-figure");
  const isUnmodifiedClick =
    event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (!figure || !isUnmodifiedClick || !("popover" in figure)) return;
  event.preventDefault();
  document.querySelector(".figure-status")?.remove();
  const status = document.createElement("span");
  figure.after(Object.assign(status, { className: "figure-status", role: "status" }));
  const loading = import("./figure-popover.ts").then((module) => module.loadFigurePopover(figure));
  const show = await showLoading(status, loading);
  // The reader may have clicked another figure meanwhile.
  if (show === undefined || !status.isConnected) return;
  status.remove();
  show();
});
