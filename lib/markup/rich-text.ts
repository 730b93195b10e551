import { element, type Markup } from "./markup.ts";

/** A sentence as a list of plain and emphasised pieces. */
export type RichText = readonly (string | { readonly strong: string })[];

export const strong = (text: string): { readonly strong: string } => ({ strong: text });

/** Emphasises the given substrings of a text. If two of them overlap, the one listed first takes precedence. */
export function emphasise(text: string, parts: readonly string[]): RichText {
  const [part, ...others] = parts;
  if (part === undefined) return [text];
  const index = text.indexOf(part);
  if (index === -1 || part === "") return emphasise(text, others);
  const before = text.slice(0, index);
  const after = text.slice(index + part.length);
  return [
    ...(before === "" ? [] : emphasise(before, others)),
    strong(part),
    ...(after === "" ? [] : emphasise(after, others)),
  ];
}

/** Renders a sentence with its emphasised parts in bold. */
export function renderRichText(parts: RichText): Markup {
  return parts.map((part) => (typeof part === "string" ? part : element("b", {}, part.strong)));
}
