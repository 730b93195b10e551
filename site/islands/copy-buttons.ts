import { copyMessages } from "../i18n/en/copy.ts";
import { pageLanguage } from "./widget/define.ts";
import { button, element } from "./widget/elements.ts";

// Adds a copy button to each command and code block of a page. Source files have their own button (see copy-file.ts).

const messages = copyMessages[pageLanguage];
/** The origin in absolute URLs when the build was not given RECEIPTS_SITE. */
const placeholderOrigin = "https://receipts.example/";

for (const block of document.querySelectorAll("main pre:is([tabindex], .command):not(.numbered)")) {
  if (isInWidget(block) || block.matches(".output > pre, :has(> .receipts-numbers)")) continue;
  replacePlaceholderOrigin(block);
  const wrapper = element("div", block.matches(".wide") ? "copyable wide" : "copyable");
  block.replaceWith(wrapper);
  // For a transcript, copy only the command.
  wrapper.append(block, createCopyControl(block.querySelector("kbd") ?? block, "icon"));
}

for (const receipt of document.querySelectorAll(".receipts-receipt details")) {
  const command = receipt.querySelector(".receipts-long");
  if (command !== null) receipt.append(createCopyControl(command, "label"));
}

function createCopyControl(source: Element, variant: "icon" | "label"): HTMLElement {
  const status = element("span", { role: "status", lang: pageLanguage });
  const copy = async () => {
    try {
      // Trim the trailing line break, so that a pasted command does not run until the reader presses Enter.
      await navigator.clipboard.writeText((source.textContent ?? "").trimEnd());
      status.textContent = messages.copied;
    } catch {
      getSelection()?.selectAllChildren(source);
      status.textContent = messages.copyBlocked;
    }
  };
  const control =
    variant === "icon"
      ? button("", { "aria-label": messages.copy, title: messages.copy, lang: pageLanguage }, copy)
      : button(messages.copyCommand, "", copy);
  control.addEventListener("blur", () => status.replaceChildren());
  return element("div", `copy ${variant}`, control, status);
}

/** Returns whether an element is inside a widget. Widgets redraw their own content. */
function isInWidget({ parentElement: parent }: Element): boolean {
  return parent !== null && (parent.localName.includes("-") || isInWidget(parent));
}

/**
 * Replaces the placeholder origin with the page's own, so that the download commands of a build without RECEIPTS_SITE
 * work wherever it is served.
 */
function replacePlaceholderOrigin(block: Element): void {
  if (!block.textContent?.includes(placeholderOrigin)) return;
  const texts = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    text.nodeValue = text.nodeValue?.replaceAll(placeholderOrigin, `${location.origin}/`) ?? "";
  }
}
