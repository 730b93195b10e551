import type { RichText } from "../i18n/rich-text.ts";
import { element, type Markup } from "../markup/markup.ts";

/** Renders a sentence with its emphasised parts in bold. */
export function renderRichText(parts: RichText): Markup {
  return parts.map((part) => (typeof part === "string" ? part : element("b", {}, part.strong)));
}
