import { element, type Markup } from "../markup/markup.ts";

/** Renders the parts between backticks as code. */
export function codeInText(text: string): Markup {
  return text.split("`").map((part, at) => (at % 2 === 1 ? element("code", {}, part) : part));
}
