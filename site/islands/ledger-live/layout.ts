import { scrollAttributes } from "../../views/table.ts";
import { type Content, element } from "../widget/elements.ts";

/** Creates a collapsible section. */
export function collapsibleSection(title: string, ...content: readonly Content[]): HTMLElement {
  return element("details", "part", element("summary", "", element("h3", "", title)), content);
}

export function formSection(title: string, ...content: readonly Content[]): HTMLElement {
  return element("div", "form", element("h4", "", title), content);
}

export function tableSection(title: string, ...content: readonly Content[]): HTMLElement {
  return element("section", "", element("h4", "", title), content);
}

export function fieldRow(...fields: readonly Content[]): HTMLElement {
  return element("div", "fields", fields);
}

/** Creates a box of limited height that can also be scrolled with the keyboard. */
export function scrollBox(label: string, className: string, content?: Content): HTMLElement {
  return element("div", scrollAttributes(label, `scroll bounded ${className}`), content);
}

/** Shows a message from the program or the database, untranslated. */
export function quotedMessage(text: string): HTMLElement {
  return element("pre", { class: "quoted", lang: "en" }, text);
}
