import { createMarkdownProcessor, type MarkdownHeading } from "@astrojs/markdown-remark";
import remarkCjkFriendly from "remark-cjk-friendly";
import { codeLanguages, codeTheme, codeTransformers } from "../highlight/code.ts";
import { scrollableTables } from "../markdown/scrollable-tables.ts";
import { getText, type TreeNode, walk } from "../markdown/tree.ts";
import { unbrokenFlags } from "../markdown/unbroken-flags.ts";
import { renderHtml } from "../markup/html.ts";
import { renderFlowchart } from "./flowchart.ts";
import { diffLines, traceColumns } from "./line-classes.ts";
import { parseFlowchart } from "./parse-flowchart.ts";

export type RenderedMarkdown = {
  /** The HTML of everything below the title. */
  readonly html: string;
  readonly headings: readonly MarkdownHeading[];
  /** The first sentence of the first paragraph, as plain text. */
  readonly description: string;
};

/** Only these languages are highlighted, because loading another grammar for a single block would slow down the build. */
const highlightedLanguages = new Set(["sh", "ts", "json", "sql", "bosatsu"]);

// Unlike posts, documentation may contain hard-coded numbers, so they are not checked. Smartypants is off, because it
// would turn the hyphens of `--flag` into a dash.
const processor = createMarkdownProcessor({
  smartypants: false,
  remarkPlugins: [remarkCjkFriendly, () => prepareTree],
  rehypePlugins: [scrollableTables, unbrokenFlags],
  shikiConfig: {
    langs: codeLanguages,
    theme: codeTheme,
    transformers: [...codeTransformers, diffLines, traceColumns],
    wrap: null,
  },
});

/** Renders GitHub Markdown. The layout shows the title, so the first heading is left out. */
export async function renderMarkdown(markdown: string): Promise<RenderedMarkdown> {
  const frontmatter = { description: "" };
  const { code, metadata } = await (await processor).render(markdown, { frontmatter });
  return { html: code, headings: metadata.headings, description: frontmatter.description };
}

function prepareTree(
  tree: TreeNode,
  file: { readonly data: { astro?: { frontmatter?: Record<string, unknown> } } },
): void {
  const [title, ...blocks] = tree.children ?? [];
  const body = title?.type === "heading" ? blocks : (tree.children ?? []);
  tree.children = body
    .filter((node) => !isComment(node))
    .map(markOutput)
    .map(drawDiagram);
  walk(tree, (node) => {
    if (node.type !== "code") return undefined;
    if (node.lang === "diff") node.meta = "diff";
    const language = node.lang === "js" ? "ts" : node.lang;
    node.lang = highlightedLanguages.has(language ?? "") ? language : "plaintext";
    return false;
  });
  const paragraph = tree.children.find(({ type }) => type === "paragraph");
  const text = paragraph === undefined ? "" : getText(paragraph).replaceAll(/\s+/g, " ");
  const description = /^.*?(?:\.(?= |$)|。)/.exec(text)?.[0] ?? text;
  Object.assign(file.data.astro?.frontmatter ?? {}, { description });
}

function isComment({ type, value }: TreeNode): boolean {
  return type === "html" && value?.startsWith("<!--") === true;
}

/** Wraps a `text output` block in `<div class="output">`, so that readers do not mistake it for a command. */
function markOutput(node: TreeNode): TreeNode {
  if (node.type !== "code" || !node.meta?.startsWith("output")) return node;
  const data = { hName: "div", hProperties: { className: ["output"] } };
  return { type: "output", data, children: [node] };
}

function drawDiagram(node: TreeNode): TreeNode {
  if (node.type !== "code" || node.lang !== "mermaid") return node;
  const svg = renderHtml(renderFlowchart(parseFlowchart(node.value ?? "")));
  return { type: "html", value: `<div class="scroll" tabindex="0">${svg}</div>` };
}
