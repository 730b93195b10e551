/**
 * Shows a dotted number's line of output when the reader presses the number. Follows its link instead if that
 * fails.
 */
document.addEventListener("click", async (event) => {
  const target = event.target instanceof Element ? event.target : undefined;
  const figure = target?.closest<HTMLAnchorElement>("a.figure");
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (!figure || !isPlain || !("popover" in figure)) return;
  event.preventDefault();
  try {
    const { showLine } = await import("./figure-line.ts");
    await showLine(figure);
  } catch {
    location.href = figure.href;
  }
});
