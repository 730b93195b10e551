import { artifactLink } from "../i18n/links.ts";
import { saidLineWords } from "../i18n/said-line-words.ts";
import { saidLine, saidLineView } from "../views/said-line.ts";
import { pageLanguage } from "./widget/define.ts";
import { button, element } from "./widget/elements.ts";
import { fetchText } from "./widget/load.ts";

/** Opens a popover with the line of output that contains a number. Throws if it cannot get the line. */
export async function showLine(figure: HTMLAnchorElement): Promise<void> {
  const place = placeOf(figure);
  const [text, printed] = await Promise.all([
    fetchText(artifactLink(place.run, place.file)),
    fetchText(artifactLink(place.run, "stdout.txt")),
  ]);
  const line = saidLine({ name: place.file, text, printed }, place.pointer);
  if (line === undefined) throw new Error(`nothing is at ${place.pointer}`);
  const words = saidLineWords[pageLanguage];
  const isPrinted = line.file === "stdout.txt";
  const close = button(words.close, "quiet", () => sheet.hidePopover());
  const sheet: HTMLElement = element(
    "div",
    { class: "said-line", popover: "auto", role: "dialog", "aria-label": words.title },
    element("p", "", isPrinted ? words.printed : words.wrote(line.file)),
    element("pre", "", saidLineView(line)),
    line.said === "" ? element("p", "", words.entries(figure.textContent)) : undefined,
    element("p", "links", element("a", { href: place.href }, words.run), close),
  );
  sheet.tabIndex = -1;
  sheet.autofocus = true;
  sheet.addEventListener("toggle", ({ newState }) => {
    if (newState === "closed") sheet.remove();
  });
  // Insert it after the number, to keep the tab order.
  figure.after(sheet);
  figure.focus({ preventScroll: true });
  // Position it before it opens, because the browser scrolls to the focused element.
  const { left, bottom } = figure.getBoundingClientRect();
  sheet.style.setProperty("--top", `${bottom + scrollY + 6}px`);
  sheet.showPopover();
  const leftMost = document.documentElement.clientWidth - sheet.offsetWidth - 16;
  sheet.style.setProperty("--left", `${Math.max(16, Math.min(left, leftMost)) + scrollX}px`);
}

/** Returns a number's run, file and pointer from its link, which may go through the page's list of origins. */
function placeOf(figure: HTMLAnchorElement) {
  const link = figure.getAttribute("href")?.startsWith("#")
    ? document.querySelector<HTMLAnchorElement>(`${figure.hash} a`)
    : figure;
  const { href = "", pathname = "", hash = "" } = link ?? {};
  const run = /\/runs\/(.+?)\/?$/.exec(pathname)?.[1] ?? "";
  const [, file = "", pointer = ""] = /^#([^/]+)(.*)$/.exec(decodeURI(hash)) ?? [];
  return { href, run, file, pointer };
}
