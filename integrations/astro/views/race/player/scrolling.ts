/** Runs `redraw`, and then scrolls by as much as it moved `part`, so that the control in use stays under the pointer. */
export function keepInPlace(part: Element | undefined, redraw: () => void): void {
  const getTop = () => part?.getBoundingClientRect().top ?? 0;
  const top = getTop();
  redraw();
  const shift = getTop() - top;
  if (shift !== 0) scrollBy({ top: shift, behavior: "instant" });
}

/** Scrolls no further than is needed to show the verdict. Does nothing if the reader has scrolled away from the player. */
export function scrollToVerdict(host: Element, verdict: Element): void {
  const { top, bottom } = host.getBoundingClientRect();
  if (bottom > 0 && top < innerHeight && verdict.getBoundingClientRect().top > 0)
    verdict.scrollIntoView({ block: "nearest" });
}
