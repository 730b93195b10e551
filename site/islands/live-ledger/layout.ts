import { scrollAttributes } from "@receipts/markup/table.ts";
import { type Content, element, verdictLine } from "../widget/elements.ts";
import { messages } from "./messages.ts";

/** Creates a collapsible section. */
export function createCollapsibleSection(
  title: string,
  ...content: readonly Content[]
): HTMLElement {
  return element("details", "part", element("summary", "", element("h3", "", title)), content);
}

/** Creates a form. If it has a text field, Enter presses its first button. */
export function createFormSection(title: string, ...content: readonly Content[]): HTMLElement {
  const form = element(
    "form",
    { class: "form", novalidate: true },
    element("h4", "", title),
    content,
  );
  if (form.querySelector("input[type=text]") !== null)
    form.querySelector("button")?.setAttribute("type", "submit");
  form.addEventListener("submit", (event) => event.preventDefault());
  // The second click of a double click would find the form cleared, and replace its confirmation with a rejection.
  const ignoreRepeat = (event: MouseEvent): void => {
    if (event.detail > 1 && event.target instanceof HTMLButtonElement) event.stopPropagation();
  };
  form.addEventListener("click", ignoreRepeat, { capture: true });
  return form;
}

export function createTableSection(title: string, ...content: readonly Content[]): HTMLElement {
  return element("section", "", element("h4", "", title), content);
}

export function createFieldRow(...fields: readonly Content[]): HTMLElement {
  return element("div", "fields", fields);
}

/** Creates a box of limited height that can also be scrolled with the keyboard. */
export function createScrollBox(label: string, className: string, content?: Content): HTMLElement {
  return element("div", scrollAttributes(label, `scroll bounded ${className}`), content);
}

/** Creates a block that quotes a message from the program or the database, untranslated. */
export function createQuotedMessage(text: string): HTMLElement {
  return element("pre", { class: "quoted", lang: "en" }, text);
}

/** Creates the line that says why a form's input was rejected. */
export function createRejectionLine(reason: string): HTMLElement {
  return verdictLine("bad", messages.refused, reason);
}
