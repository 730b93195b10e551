import { element, type Markup } from "../markup/markup.ts";

/** Renders the parts between backticks as code. */
export function renderInlineCode(text: string): Markup {
  return text.split("`").map((part, index) => (index % 2 === 1 ? element("code", {}, part) : part));
}
