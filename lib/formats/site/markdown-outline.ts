import GithubSlugger from "github-slugger";
import { fromMarkdown } from "mdast-util-from-markdown";

type Root = ReturnType<typeof fromMarkdown>;
type Node = Root | Root["children"][number];

/** A range of offsets in a Markdown text. */
type Span = { readonly start: number; readonly end: number };

export type TextEdit = Span & { readonly text: string };

type Heading = Span & {
  readonly depth: number;
  /** The heading without its markup. */
  readonly text: string;
  /** The anchor that GitHub gives the heading. */
  readonly anchor: string;
};

export type MarkdownLink = Span & {
  readonly kind: "link" | "image" | "definition";
  readonly url: string;
  /** The Markdown between the square brackets. */
  readonly label: string;
};

export type MarkdownOutline = {
  readonly headings: readonly Heading[];
  readonly links: readonly MarkdownLink[];
};

/** Finds the headings and links of a Markdown text. Anything inside code is ignored. */
export function parseOutline(markdown: string): MarkdownOutline {
  const slugger = new GithubSlugger();
  const headings: Heading[] = [];
  const links: MarkdownLink[] = [];
  for (const node of descendants(fromMarkdown(markdown))) {
    if (node.type === "heading") {
      const text = [...descendants(node)]
        .map((part) => (part.type === "text" || part.type === "inlineCode" ? part.value : ""))
        .join("");
      headings.push({ ...getSpan(node), depth: node.depth, text, anchor: slugger.slug(text) });
    } else if (node.type === "link") {
      const label = markdown.slice(
        getSpan(node.children[0]).start,
        getSpan(node.children.at(-1)).end,
      );
      links.push({ ...getSpan(node), kind: "link", url: node.url, label });
    } else if (node.type === "image" || node.type === "definition") {
      const label = (node.type === "image" ? node.alt : node.label) ?? "";
      links.push({ ...getSpan(node), kind: node.type, url: node.url, label });
    }
  }
  return { headings, links };
}

/** Finds the code blocks and the inline code of a Markdown text. */
export function listCodeSpans(markdown: string): readonly Span[] {
  return [...descendants(fromMarkdown(markdown))]
    .filter(({ type }) => type === "code" || type === "inlineCode")
    .map(getSpan);
}

/**
 * Resolves a link on `page` to a repository-relative file and an anchor, which is empty if the link has none.
 * Returns undefined for an absolute URL.
 */
export function resolveLinkTarget(
  page: string,
  url: string,
): { readonly file: string; readonly anchor: string } | undefined {
  if (URL.canParse(url) || url.startsWith("//")) return undefined;
  const { pathname, hash } = new URL(url, `file:///${page}`);
  return { file: decodeURIComponent(pathname.slice(1)), anchor: decodeURIComponent(hash.slice(1)) };
}

/** Replaces ranges of a text. The ranges must not overlap. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  return edits
    .toSorted((a, b) => b.start - a.start)
    .reduce(
      (edited, edit) => edited.slice(0, edit.start) + edit.text + edited.slice(edit.end),
      text,
    );
}

function* descendants(node: Node): Generator<Node> {
  yield node;
  if ("children" in node) for (const child of node.children) yield* descendants(child);
}

function getSpan(node: Node | undefined): Span {
  return { start: node?.position?.start.offset ?? 0, end: node?.position?.end.offset ?? 0 };
}
