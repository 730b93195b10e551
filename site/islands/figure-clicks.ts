/**
 * Shows the line of output behind a figure (a number with a dotted underline) when the reader clicks it. Follows the
 * figure's link if that fails.
 */
document.addEventListener("click", async (event) => {
  const target = event.target instanceof Element ? event.target : undefined;
  const figure = target?.closest<HTMLAnchorElement>("a.receipts-figure");
  const isUnmodifiedClick =
    event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (!figure || !isUnmodifiedClick || !("popover" in figure)) return;
  event.preventDefault();
  try {
    const { showFigurePopover } = await import("./figure-popover.ts");
    await showFigurePopover(figure);
  } catch {
    location.href = figure.href;
  }
});
