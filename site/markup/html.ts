import { attributesOf, type Markup } from "./markup.ts";

const voidTags: ReadonlySet<string> = new Set(["br", "hr", "input"]);

/** Renders markup as HTML and escapes every text in it. */
export function htmlOf(markup: Markup): string {
  if (markup === undefined) return "";
  if (typeof markup === "string") return escaped(markup);
  if (!("tag" in markup)) return markup.reduce<string>((html, piece) => html + htmlOf(piece), "");
  const { tag, children } = markup;
  const attributes = attributesOf(markup.attributes).map(([name, value]) =>
    value === "" ? ` ${name}` : ` ${name}="${escaped(value)}"`,
  );
  const opening = `<${tag}${attributes.join("")}>`;
  return voidTags.has(tag) ? opening : `${opening}${htmlOf(children)}</${tag}>`;
}

function escaped(text: string): string {
  if (!/[&<>"]/.test(text)) return text;
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
