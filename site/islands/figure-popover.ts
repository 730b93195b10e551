import type { RecordingSummary } from "receipts/presentation/runs.ts";
import type { FigureMark } from "receipts/results/marks.ts";
import { outputLineMessages } from "../i18n/en/output-line.ts";
import { artifactLink, runLink } from "../i18n/links.ts";
import { findOutputLine, type OutputLine, renderOutputLine } from "../views/output-line.ts";
import { formatRecordingNote } from "../views/recording-note.ts";
import { pageLanguage } from "./widget/define.ts";
import { button, element } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

/**
 * Fetches the line of output that a figure (a number in the text) comes from. Returns a function that opens a popover
 * with that line, or follows the figure's link if there is none.
 */
export async function loadFigurePopover(figure: HTMLAnchorElement): Promise<() => void> {
  const origin = getFigureOrigin(figure);
  // The popover reads only outputs in UTF-8.
  if (origin.isInput || origin.encoding) return () => location.assign(figure.href);
  const [text, stdout] = await Promise.all([
    fetchText(artifactLink(origin.run, origin.file)),
    // Standard output may be withheld.
    fetchText(artifactLink(origin.run, "stdout.txt")).catch(() => ""),
  ]);
  const line = findOutputLine({ name: origin.file, text, stdout }, origin.pointer);
  return () => (line === undefined ? location.assign(figure.href) : showPopover(figure, line));
}

function showPopover(figure: HTMLAnchorElement, line: OutputLine): void {
  const origin = getFigureOrigin(figure);
  const messages = outputLineMessages[pageLanguage];
  const isFromStdout = line.file === "stdout.txt";
  const close = button(messages.close, "quiet", () => popover.hidePopover());
  const popover: HTMLElement = element(
    "div",
    { class: "said-line", popover: "auto", role: "dialog", "aria-label": messages.title },
    origin.recordings.map((recording) =>
      element("p", "recording", formatRecordingNote(recording, messages)),
    ),
    element("p", "", isFromStdout ? messages.printed : messages.wrote(line.file)),
    element("pre", "", renderOutputLine(line)),
    line.value === "" ? element("p", "", messages.entries(figure.textContent)) : undefined,
    element(
      "p",
      "links",
      renderRunLinks(origin),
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

/** Links to the run's page. A figure that is derived from recordings links to those and their outputs instead. */
function renderRunLinks({ href, run, recordings }: ReturnType<typeof getFigureOrigin>) {
  const messages = outputLineMessages[pageLanguage];
  if (recordings.length === 0) return element("a", { href }, messages.run);
  return recordings.map(({ run: id, outputs }) => {
    if (id === run) return element("a", { href }, messages.measurement);
    return [
      element("a", { href: runLink(pageLanguage, id) }, messages.measurement),
      outputs.map((name) =>
        element("a", { href: artifactLink(id, name) }, messages.raw(name.replace(/.*\//, ""))),
      ),
    ];
  });
}

/** Returns the run, file and JSON pointer in a figure's mark, its link to the run's page, and its recordings. */
function getFigureOrigin(figure: HTMLAnchorElement) {
  // A numbered figure links to its entry in the page's list of origins.
  const link = figure.getAttribute("href")?.startsWith("#")
    ? document.querySelector<HTMLAnchorElement>(`${figure.hash} a`)
    : figure;
  const { run, output, pointer, isInput, encoding }: FigureMark = JSON.parse(
    figure.dataset["receiptsMark"] ?? "",
  );
  const recordings: readonly RecordingSummary[] = JSON.parse(figure.dataset["recordings"] ?? "[]");
  return { href: link?.href ?? "", run, file: output, pointer, isInput, encoding, recordings };
}
