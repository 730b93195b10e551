import {
  applyEdits,
  type MarkdownLink,
  parseOutline,
  resolveLinkTarget,
  type TextEdit,
} from "@receipts/formats/site/markdown-outline.ts";
import GithubSlugger from "github-slugger";

type Page = { readonly file: string; readonly text: string };

/** Maps each page's anchors to their anchors in the README. The empty anchor is the top of the page. */
type Anchors = ReadonlyMap<string, ReadonlyMap<string, string>>;

/**
 * Joins Markdown pages into one README under `title`. A single page keeps its own title.
 *
 * Links between the pages become anchors. Other relative links point into `repository`, or become plain text if
 * its URL is unknown.
 */
export function assembleReadme(
  title: string,
  pages: readonly Page[],
  repository: string | undefined,
): string {
  const addsTitle = pages.length > 1;
  const outlinedPages = pages.map((page) => ({ ...page, ...parseOutline(page.text) }));
  const slugger = new GithubSlugger();
  if (addsTitle) slugger.slug(title);
  const anchors = new Map(
    outlinedPages.map(({ file, headings }) => {
      const pairs = headings.map(({ anchor, text }) => [anchor, slugger.slug(text)] as const);
      return [file, new Map([["", pairs[0]?.[1] ?? ""], ...pairs])];
    }),
  );
  const sections = outlinedPages.map(({ file, text, headings, links }) => {
    const demotions = headings
      .filter(({ depth }) => addsTitle && depth < 6)
      .map(({ start }) => {
        if (text[start] !== "#") throw new Error(`${file}: start every heading with "#".`);
        return { start, end: start, text: "#" };
      });
    const linkEdits = links.flatMap((link) => rewriteLink(file, link, anchors, repository));
    return applyEdits(text, [...demotions, ...linkEdits]).trim();
  });
  return `${[...(addsTitle ? [`# ${title}`] : []), ...sections].join("\n\n")}\n`;
}

function rewriteLink(
  page: string,
  { kind, url, label, start, end }: MarkdownLink,
  anchors: Anchors,
  repository: string | undefined,
): readonly TextEdit[] {
  const target = resolveLinkTarget(page, url);
  if (target === undefined) return [];
  if (kind !== "link") {
    throw new Error(`${page}: a packaged page can refer to ${url} only with an inline link.`);
  }
  const targetAnchors = anchors.get(target.file);
  if (targetAnchors !== undefined) {
    const anchor = targetAnchors.get(target.anchor);
    if (anchor === undefined) throw new Error(`${page}: the link to ${url} matches no heading.`);
    return [{ start, end, text: `[${label}](#${anchor})` }];
  }
  if (repository === undefined) return [{ start, end, text: label }];
  const fragment = target.anchor === "" ? "" : `#${target.anchor}`;
  // GitHub redirects blob/ to tree/ for a directory.
  const location = encodeURI(`blob/HEAD/${target.file}${fragment}`);
  return [{ start, end, text: `[${label}](${repository}/${location})` }];
}
