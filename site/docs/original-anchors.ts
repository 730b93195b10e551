import type { MarkdownOutline } from "@receipts/formats/site/markdown-outline.ts";
import type { RenderedMarkdown } from "./render.ts";

/**
 * Adds the anchor of each English section to the heading of its translation, because untranslated pages link to the
 * English anchors. If the headings no longer correspond, the anchors lead to the top of the page.
 */
export function addOriginalAnchors(
  { html, headings }: RenderedMarkdown,
  original: MarkdownOutline,
): string {
  const ids = new Set(listIds(html));
  // The first heading is the title, which has no anchor on the site.
  const anchors = original.headings
    .slice(1)
    .map(({ anchor }) => (ids.has(anchor) ? "" : `<span class="formerly" id="${anchor}"></span>`));
  if (anchors.length !== headings.length) return `${anchors.join("")}${html}`;
  return html.replaceAll(/<h[2-6] id="/g, (tag) => `${anchors.shift()}${tag}`);
}

/** Lists the ids of the headings and anchors in rendered Markdown. */
export function listIds(html: string): readonly string[] {
  return [...html.matchAll(/<(?:h\d|span)\b[^>]* id="([^"]+)"/g)].map(([, id = ""]) => id);
}
