import { createMarkdownProcessor, type MarkdownHeading } from "@astrojs/markdown-remark";
import { defaultLanguage, type Language } from "@receipts/formats/site/languages.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import remarkCjkFriendly from "remark-cjk-friendly";
import { codeLanguages, codeTheme, codeTransformers } from "../highlight/code.ts";
import { scrollableTables } from "../markdown/scrollable-tables.ts";
import { getText, type TreeNode, walk } from "../markdown/tree.ts";
import { unbrokenFlags } from "../markdown/unbroken-flags.ts";
import { markCallout, markFileName, markOutput } from "./blocks.ts";
import { renderFlowchart } from "./flowchart.ts";
import { diffLines, traceColumns } from "./line-classes.ts";
import { linkedNames } from "./linked-names.ts";
import { parseFlowchart } from "./parse-flowchart.ts";

export type RenderedMarkdown = {
  /** The HTML of everything below the title. */
  readonly html: string;
  readonly headings: readonly MarkdownHeading[];
  /** The first sentence of the introduction as plain text, or nothing if the page begins with a section. */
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
    transformers: [...codeTransformers, diffLines, traceColumns, linkedNames],
    wrap: null,
  },
});

/** Renders GitHub Markdown that is written in `language`. The layout shows the title, so the first heading is left out. */
export async function renderMarkdown(
  markdown: string,
  language: Language = defaultLanguage,
): Promise<RenderedMarkdown> {
  const frontmatter = { description: "", language };
  const { code, metadata } = await (await processor).render(markdown, { frontmatter });
  return { html: code, headings: metadata.headings, description: frontmatter.description };
}

function prepareTree(
  tree: TreeNode,
  file: { readonly data: { astro?: { frontmatter?: { language?: Language } } } },
): void {
  const [title, ...blocks] = tree.children ?? [];
  const body = title?.type === "heading" ? blocks : (tree.children ?? []);
  const language = file.data.astro?.frontmatter?.language ?? defaultLanguage;
  tree.children = body.filter((node) => !isComment(node));
  replaceBlocks(tree, (node) => drawDiagram(markOutput(markFileName(markCallout(node, language)))));
  walk(tree, (node) => {
    if (node.type !== "code") return undefined;
    if (node.lang === "diff") node.meta = "diff";
    const grammar = node.lang === "js" ? "ts" : node.lang;
    node.lang = highlightedLanguages.has(grammar ?? "") ? grammar : "plaintext";
    return false;
  });
  Object.assign(file.data.astro?.frontmatter ?? {}, { description: getDescription(tree.children) });
}

/** Replaces each node, including those in lists and quotes, after its children. */
function replaceBlocks(parent: TreeNode, replace: (node: TreeNode) => TreeNode): void {
  if (parent.children === undefined) return;
  for (const child of parent.children) replaceBlocks(child, replace);
  parent.children = parent.children.map(replace);
}

function getDescription(blocks: readonly TreeNode[]): string {
  const first = blocks.find(({ type }) => type === "paragraph" || type === "heading");
  if (first?.type !== "paragraph") return "";
  const parts = (first.children ?? []).filter(({ type }) => type !== "html");
  const text = parts.map(getText).join("").replaceAll(/\s+/g, " ");
  return /^.*?(?:\.(?= |$)|。)/.exec(text)?.[0] ?? text.replace(/:$/, ".").replace(/：$/, "。");
}

function isComment({ type, value }: TreeNode): boolean {
  return type === "html" && value?.startsWith("<!--") === true;
}

function drawDiagram(node: TreeNode): TreeNode {
  if (node.type !== "code" || node.lang !== "mermaid") return node;
  const svg = renderHtml(renderFlowchart(parseFlowchart(node.value ?? "")));
  return { type: "html", value: `<div class="scroll" tabindex="0">${svg}</div>` };
}
