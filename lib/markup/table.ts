import { element, type Markup, type MarkupElement } from "./markup.ts";

type TableOptions = {
  readonly class?: string;
  readonly caption?: string;
  /** A caption that is exposed only to screen readers. */
  readonly label?: string;
  readonly head: Markup;
  readonly rows: Markup;
  readonly foot?: Markup;
};

export function table({
  class: name,
  caption,
  label,
  head,
  rows,
  foot,
}: TableOptions): MarkupElement {
  return element(
    "table",
    { class: name },
    caption && element("caption", {}, caption),
    label && element("caption", { class: "visually-hidden" }, label),
    element("thead", {}, row(head)),
    element("tbody", {}, rows),
    foot && element("tfoot", {}, foot),
  );
}

export const row = (...cells: readonly Markup[]) => element("tr", {}, cells);
export const cell = (content: Markup) => element("td", {}, content);
export const numberCell = (content: Markup) => element("td", { class: "number" }, content);
export const rowHead = (name: Markup) => element("th", { scope: "row" }, name);
export const columnHead = (name: Markup) => element("th", { scope: "col" }, name);
export const numberHead = (name: Markup) => element("th", { scope: "col", class: "number" }, name);

/**
 * Wraps wide content in a box that can be scrolled with the mouse or the keyboard, so that the page itself does not
 * scroll sideways.
 */
export function scrollable(label: string, content: Markup, className = "scroll"): MarkupElement {
  return element("div", scrollAttributes(label, className), content);
}

export function scrollAttributes(label: string, className: string) {
  return { class: className, tabindex: 0, role: "group", "aria-label": label };
}
