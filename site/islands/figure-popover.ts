import type { FigureMark } from "receipts/results/marks.ts";
import { outputLineMessages } from "../i18n/en/output-line.ts";
import { artifactLink } from "../i18n/links.ts";
import { findOutputLine, renderOutputLine } from "../views/output-line.ts";
import { pageLanguage } from "./widget/define.ts";
import { button, element } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

/**
 * Opens a popover with the line of output that a figure (a number in the text) comes from. Throws if the line cannot
 * be fetched or found.
 */
export async function showFigurePopover(figure: HTMLAnchorElement): Promise<void> {
  const origin = getFigureOrigin(figure);
  const [text, stdout] = await Promise.all([
    fetchText(artifactLink(origin.run, origin.file)),
    fetchText(artifactLink(origin.run, "stdout.txt")),
  ]);
  const line = findOutputLine({ name: origin.file, text, stdout }, origin.pointer);
  if (line === undefined) throw new Error(`nothing is at ${origin.pointer}`);
  const messages = outputLineMessages[pageLanguage];
  const isFromStdout = line.file === "stdout.txt";
  const close = button(messages.close, "quiet", () => popover.hidePopover());
  const popover: HTMLElement = element(
    "div",
    { class: "said-line", popover: "auto", role: "dialog", "aria-label": messages.title },
    element("p", "", isFromStdout ? messages.printed : messages.wrote(line.file)),
    element("pre", "", renderOutputLine(line)),
    line.value === "" ? element("p", "", messages.entries(figure.textContent)) : undefined,
    element(
      "p",
      "links",
      element("a", { href: origin.href }, messages.run),
      element("a", { href: artifactLink(origin.run, line.file) }, messages.raw(line.file)),
      close,
    ),
  );
  popover.tabIndex = -1;
  popover.autofocus = true;
  popover.addEventListener("toggle", ({ newState }) => {
    if (newState === "closed") popover.remove();
  });
  // Insert the popover directly after the figure, to preserve the tab order.
  figure.after(popover);
  figure.focus({ preventScroll: true });
  // Position the popover before it opens, because the browser scrolls to the focused element.
  const { left, bottom } = figure.getBoundingClientRect();
  popover.style.setProperty("--top", `${bottom + scrollY + 6}px`);
  popover.showPopover();
  const maxLeft = document.documentElement.clientWidth - popover.offsetWidth - 16;
  popover.style.setProperty("--left", `${Math.max(16, Math.min(left, maxLeft)) + scrollX}px`);
}

/** Returns the run, file and JSON pointer in a figure's mark, and its link to the run's page. */
function getFigureOrigin(figure: HTMLAnchorElement) {
  // A numbered figure links to its entry in the page's list of origins.
  const link = figure.getAttribute("href")?.startsWith("#")
    ? document.querySelector<HTMLAnchorElement>(`${figure.hash} a`)
    : figure;
  const { run, output, pointer }: FigureMark = JSON.parse(figure.dataset["receiptsMark"] ?? "");
  return { href: link?.href ?? "", run, file: output, pointer };
}
