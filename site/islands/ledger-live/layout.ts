import { scrollAttributes } from "../../views/table.ts";
import { type Content, element } from "../widget/elements.ts";

/** Creates a section that the reader unfolds. */
export function foldedPart(title: string, ...content: readonly Content[]): HTMLElement {
  return element("details", "part", element("summary", "", element("h3", "", title)), content);
}

export function formPart(title: string, ...content: readonly Content[]): HTMLElement {
  return element("div", "form", element("h4", "", title), content);
}

export function tablePart(title: string, ...content: readonly Content[]): HTMLElement {
  return element("section", "", element("h4", "", title), content);
}

export function fieldRow(...fields: readonly Content[]): HTMLElement {
  return element("div", "fields", fields);
}

/** Creates a box of limited height that scrolls, by keyboard too. */
export function scroller(label: string, className: string, content?: Content): HTMLElement {
  return element("div", scrollAttributes(label, `scroll bounded ${className}`), content);
}

/** Shows a message of the program or the database, untranslated. */
export function quoted(text: string): HTMLElement {
  return element("pre", { class: "quoted", lang: "en" }, text);
}
