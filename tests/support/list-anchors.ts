import type { MarkdownOutline } from "@receipts/formats/site/markdown-outline.ts";

/** Lists every anchor that a link to the page can name. */
export function listAnchors({ headings, htmlAnchors }: MarkdownOutline): readonly string[] {
  return [...headings, ...htmlAnchors].map(({ anchor }) => anchor);
}
