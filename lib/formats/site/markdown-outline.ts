import GithubSlugger from "github-slugger";
import { fromMarkdown } from "mdast-util-from-markdown";

type Root = ReturnType<typeof fromMarkdown>;
type Node = Root | Root["children"][number];

/** A range of offsets in a Markdown text. */
type Span = { readonly start: number; readonly end: number };

export type Edit = Span & { readonly text: string };

type Heading = Span & {
  readonly depth: number;
  /** The heading without its markup. */
  readonly text: string;
  /** The anchor that GitHub gives the heading. */
  readonly anchor: string;
};

export type Link = Span & {
  readonly kind: "link" | "image" | "definition";
  readonly url: string;
  /** The Markdown between the square brackets. */
  readonly label: string;
};

export type Outline = { readonly headings: readonly Heading[]; readonly links: readonly Link[] };

/** Finds the headings and links of a Markdown text. Anything inside code is ignored. */
export function outlineOf(markdown: string): Outline {
  const slugger = new GithubSlugger();
  const headings: Heading[] = [];
  const links: Link[] = [];
  for (const node of descendants(fromMarkdown(markdown))) {
    if (node.type === "heading") {
      const text = [...descendants(node)]
        .map((part) => (part.type === "text" || part.type === "inlineCode" ? part.value : ""))
        .join("");
      headings.push({ ...spanOf(node), depth: node.depth, text, anchor: slugger.slug(text) });
    } else if (node.type === "link") {
      const label = markdown.slice(
        spanOf(node.children[0]).start,
        spanOf(node.children.at(-1)).end,
      );
      links.push({ ...spanOf(node), kind: "link", url: node.url, label });
    } else if (node.type === "image" || node.type === "definition") {
      const label = (node.type === "image" ? node.alt : node.label) ?? "";
      links.push({ ...spanOf(node), kind: node.type, url: node.url, label });
    }
  }
  return { headings, links };
}

/**
 * Resolves a link on `page` to a repository-relative file and an anchor, which is empty if the link has none.
 * Returns undefined for an absolute URL.
 */
export function linkTarget(
  page: string,
  url: string,
): { readonly file: string; readonly anchor: string } | undefined {
  if (URL.canParse(url) || url.startsWith("//")) return undefined;
  const { pathname, hash } = new URL(url, `file:///${page}`);
  return { file: decodeURIComponent(pathname.slice(1)), anchor: decodeURIComponent(hash.slice(1)) };
}

/** Replaces ranges of a text. The ranges must not overlap. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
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

function spanOf(node: Node | undefined): Span {
  return { start: node?.position?.start.offset ?? 0, end: node?.position?.end.offset ?? 0 };
}
