import type { MarkdownOutline } from "@receipts/formats/site/markdown-outline.ts";
import type { RenderedMarkdown } from "./render.ts";

/**
 * Adds the anchors of each English section to the heading of its translation, because untranslated pages link to the
 * English anchors. If the headings no longer correspond, the anchors lead to the top of the page.
 */
export function addOriginalAnchors(
  { html, headings }: RenderedMarkdown,
  original: MarkdownOutline,
): string {
  const ids = new Set(listIds(html));
  const [introduction = "", ...sections] = groupAnchorsBySection(original).map((anchors) =>
    anchors
      .filter((anchor) => !ids.has(anchor))
      .map((anchor) => `<span class="formerly" id="${anchor}"></span>`)
      .join(""),
  );
  if (sections.length !== headings.length) return `${introduction}${sections.join("")}${html}`;
  return introduction + html.replaceAll(/<h[2-6] id="/g, (tag) => `${sections.shift()}${tag}`);
}

/** Lists the ids of the headings and anchors in rendered Markdown. */
export function listIds(html: string): readonly string[] {
  return [...html.matchAll(/<(?:h\d|a|span)\b[^>]* id="([^"]+)"/g)].map(([, id = ""]) => id);
}

/** Returns the anchors below each heading. The first heading is the title, which has no anchor on the site. */
function groupAnchorsBySection({ headings, htmlAnchors }: MarkdownOutline): readonly string[][] {
  return headings.map((heading, index) => {
    const end = headings[index + 1]?.start ?? Number.POSITIVE_INFINITY;
    const inside = htmlAnchors.filter(({ start }) => start >= heading.start && start < end);
    return (index === 0 ? inside : [heading, ...inside]).map(({ anchor }) => anchor);
  });
}
