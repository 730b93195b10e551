import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { type Markup, toAttributePairs } from "./markup.ts";

const voidTags: ReadonlySet<string> = new Set(["br", "hr", "input"]);

/** Renders markup as HTML and escapes every text in it. */
export function renderHtml(markup: Markup): string {
  if (markup === undefined) return "";
  if (typeof markup === "string") return escapeHtml(markup);
  if (!("tag" in markup))
    return markup.reduce<string>((html, piece) => html + renderHtml(piece), "");
  const { tag, children } = markup;
  const attributes = toAttributePairs(markup.attributes).map(([name, value]) =>
    value === "" ? ` ${name}` : ` ${name}="${escapeHtml(value)}"`,
  );
  const openingTag = `<${tag}${attributes.join("")}>`;
  return voidTags.has(tag) ? openingTag : `${openingTag}${renderHtml(children)}</${tag}>`;
}
