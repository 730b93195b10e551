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
  const titled = pages.length > 1;
  const outlined = pages.map((page) => ({ ...page, ...parseOutline(page.text) }));
  const slugger = new GithubSlugger();
  if (titled) slugger.slug(title);
  const anchors: Anchors = new Map(
    outlined.map(({ file, headings }) => {
      const pairs = headings.map(({ anchor, text }) => [anchor, slugger.slug(text)] as const);
      return [file, new Map([["", pairs[0]?.[1] ?? ""], ...pairs])];
    }),
  );
  const sections = outlined.map(({ file, text, headings, links }) => {
    const demotions = headings
      .filter(({ depth }) => titled && depth < 6)
      .map(({ start }) => {
        if (text[start] !== "#") throw new Error(`${file}: start every heading with "#".`);
        return { start, end: start, text: "#" };
      });
    const relinks = links.flatMap((link) => relink(file, link, anchors, repository));
    return applyEdits(text, [...demotions, ...relinks]).trim();
  });
  return `${[...(titled ? [`# ${title}`] : []), ...sections].join("\n\n")}\n`;
}

function relink(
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
  const included = anchors.get(target.file);
  if (included !== undefined) {
    const anchor = included.get(target.anchor);
    if (anchor === undefined) throw new Error(`${page}: the link to ${url} matches no heading.`);
    return [{ start, end, text: `[${label}](#${anchor})` }];
  }
  if (repository === undefined) return [{ start, end, text: label }];
  const fragment = target.anchor === "" ? "" : `#${target.anchor}`;
  // GitHub redirects blob/ to tree/ for a directory.
  const location = encodeURI(`blob/HEAD/${target.file}${fragment}`);
  return [{ start, end, text: `[${label}](${repository}/${location})` }];
}
